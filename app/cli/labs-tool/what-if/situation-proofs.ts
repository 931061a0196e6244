// What is proved of situations without a cluster.
import path from 'node:path';
import type { SituationSpec } from '../../../contracts/lab/situation.ts';
import type { Observed } from '../../../contracts/practice/index.ts';
import type { LoadedChapter } from '../../../course/index.ts';
import { hasHeading } from '../../../practice/reps/skills.ts';
import { markdownFilesIn } from '../../../practice/tasks/folder.ts';
import { fingerprintOf, type Situation } from '../../../practice/what-if/situation-file.ts';
import type { SituationLibrary } from '../../../practice/what-if/situation-library.ts';
import { itemsOf } from '../../../shared/goals/goal.ts';
import { GOALS } from '../../../shared/goals/goals.ts';
import { plannedRound } from '../../../shared/goals/what-if-rounds.ts';
import type { Job } from '../jobs.ts';

/** The share of situations in which every visitor gets an answer. */
const FINE_SHARE = { least: 1 / 3, most: 1 / 2 };
/** Always choosing the same place among the options may pass this share of them. */
const GUESSED_SHARE = 1 / 4;

export function* disagreements(spec: SituationSpec, observed: readonly Observed[], where: string): Iterable<string> {
  for (const [index, { label, is }] of spec.outcomes.entries()) {
    const { value = 'nothing', output = '' } = observed[index] ?? {};
    if (value !== is) yield `${label}: the file says ${is}, but ${where} it is ${value}\n${output}`;
  }
}

/** The simulator is held to the same `is`, so it cannot differ from the recording unnoticed. */
export function* recordingProblems(id: string, library: SituationLibrary): Iterable<string> {
  const situation = library.read(id);
  const recording = library.recordingOf(id);
  const cluster = situation.spec.whyNotCompared ? 'sim' : 'kind';
  if (recording?.fingerprint === fingerprintOf(situation) && recording.cluster === cluster)
    return yield* disagreements(situation.spec, recording.observed, 'in the recording');
  const flags = cluster === 'kind' ? ' --kind NAME' : '';
  yield `its recording is missing or stale. Run: npm run labs -- record ${id}${flags}`;
}

function* pairProblems(library: SituationLibrary, chapters: readonly LoadedChapter[]): Iterable<string> {
  for (const file of markdownFilesIn(library.folder))
    if (!library.has(path.basename(file, '.md'))) yield `${path.basename(file)} is in no pair`;
  const items = itemsOf(GOALS.architecture).map(({ id }) => id);
  for (const { id, chapter, section, situations } of library.pairs) {
    const [one, twin] = [library.read(situations[0]), library.read(situations[1])];
    if (!chapters.some((loaded) => loaded.chapter.id === chapter && hasHeading(loaded, section)))
      yield `${id}: ${chapter} has no heading "${section}"`;
    if (JSON.stringify(one.text.questions) !== JSON.stringify(twin.text.questions))
      yield `${id}: its situations must ask the same questions`;
    if (one.spec.outcomes.every(({ is }, index) => is === twin.spec.outcomes[index]?.is))
      yield `${id}: its situations must differ in an outcome`;
    const position = items.findIndex((item) => plannedRound(item)?.pairs.includes(id));
    if (position < 0) yield `${id}: no round of the plan asks it`;
    for (const needed of new Set([chapter, ...one.spec.needs, ...twin.spec.needs]))
      if (!items.slice(0, position).includes(needed)) yield `${id} needs ${needed}, which does not come before it`;
  }
}

function areVisitorsFine({ spec }: Situation): boolean {
  const visits = spec.outcomes.filter(({ observe }) => 'visitors' in observe);
  return visits.length > 0 && visits.every(({ is }) => is === 'all');
}

export function* guessingProblems(situations: readonly Situation[], what: string): Iterable<string> {
  const { length } = situations;
  const fine = situations.filter(areVisitorsFine).length;
  if (fine < length * FINE_SHARE.least || fine > length * FINE_SHARE.most)
    yield `visitors are fine in ${fine} of ${length} ${what}, and should be in a third to a half`;
  for (const [name, place] of Object.entries({ first: 0, second: 1, last: -1 })) {
    const passed = situations.filter(({ spec, text }) =>
      spec.outcomes.every(({ is }, index) => is === text.questions[index]!.options.at(place)),
    );
    if (passed.length > length * GUESSED_SHARE) yield `the ${name} options pass ${passed.length} of ${length} ${what}`;
  }
}

export function situationTextJobs(
  ids: readonly string[],
  library: SituationLibrary,
  chapters: readonly LoadedChapter[],
): Job[] {
  const read = (some: readonly string[]): Situation[] => some.map((id) => library.read(id));
  return [
    { title: 'the situations: pairs, passages and the plan', read: () => [...pairProblems(library, chapters)] },
    {
      title: 'the situations: no fixed answer wins',
      read: () => [
        ...guessingProblems(read(library.ids), 'situations'),
        ...guessingProblems(read(library.pairs.map(({ situations }) => situations[0])), 'that are asked first'),
      ],
    },
    ...ids.map((id) => ({ title: `${id}: its recording agrees`, read: () => [...recordingProblems(id, library)] })),
  ];
}
