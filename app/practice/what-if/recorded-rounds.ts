// What if as a page of the book, on the website and in the app's reader.
import type { RecordedRound, RecordedSituation } from '../../contracts/practice/index.ts';
import { withoutLabOnly } from '../../course/loader/lab-only.ts';
import { PLANNED_ROUNDS } from '../../shared/goals/what-if-rounds.ts';
import type { SituationLibrary } from './situation-library.ts';
import { shownLineOf } from './situation-play.ts';

const KIND_NODE = /[\w-]+-(?:control-plane|(worker)(\d?))\b( {2,})?/g;

/** kind names its nodes after the cluster. A table's columns stay where they are. */
function withPlainNodes(text: string): string {
  return text.replaceAll(KIND_NODE, (whole, worker?: string, number?: string, gap?: string) => {
    const name = worker ? `worker-${number || 1}` : 'control-plane';
    return gap ? name.padEnd(whole.length) : name;
  });
}

function recorded(id: string, library: SituationLibrary): RecordedSituation {
  const situation = library.read(id);
  const recording = library.recordingOf(id);
  if (!recording) throw new Error(`The situation ${id} has no recording.`);
  const lesson = library.lessonOf(situation);
  const { cluster, kubernetes } = recording;
  const observed = recording.observed.map(({ value, command, output }) => ({
    value,
    command: command && withPlainNodes(command),
    output: withPlainNodes(output),
  }));
  const lines = situation.spec.play.map((line) => ({
    ...shownLineOf(line),
    output: observed.find(({ command }) => command === line)?.output ?? '',
  }));
  const comparison =
    cluster === 'kind'
      ? `Recorded on a real cluster (kind, Kubernetes ${kubernetes}), with the nodes named as above.`
      : `Recorded on Orrery's simulator. ${lesson.comparison}`;
  const explanation = withoutLabOnly(lesson.explanation);
  return { ...situation.text, ...lesson, explanation, comparison, observed, lines };
}

/** The plan's rounds, and then the twins, which would be given away if each followed its first. */
export function recordedRounds(library: SituationLibrary): RecordedRound[] {
  const planned = PLANNED_ROUNDS.map(({ id, title, pairs }) => ({
    title,
    anchor: id,
    situations: library.pairs
      .filter((pair) => pairs.includes(pair.id))
      .map((pair) => recorded(pair.situations[0], library)),
  }));
  const twins = library.pairs.map((pair) => recorded(pair.situations[1], library));
  return [...planned, { title: 'What if one thing were different?', anchor: 'twins', situations: twins }];
}
