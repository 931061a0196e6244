// Plays situations on the simulator or on kind, to prove them or to record what was observed.
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import type { SituationRecording } from '../../../contracts/lab/situation.ts';
import type { Observed } from '../../../contracts/practice/index.ts';
import { namesOfNodes } from '../../../course/place.ts';
import { evaluateOver } from '../../../grading/checks/expression.ts';
import { fingerprintOf } from '../../../practice/what-if/situation-file.ts';
import type { SituationLibrary } from '../../../practice/what-if/situation-library.ts';
import { SituationPlay } from '../../../practice/what-if/situation-play.ts';
import type { Bench } from '../bench.ts';
import { kindCluster, simulated } from '../ground.ts';
import type { ClusterJob } from '../jobs.ts';
import { disagreements } from './situation-proofs.ts';

const RECOVERY_MS = 300_000;
/** A slow computer looks this much later, and no outcome may turn on that. */
const LATE_LOOK_MS = 45_000;

interface SituationJobOptions {
  readonly library: SituationLibrary;
  /** The name of a kind cluster. */
  readonly kind: string | undefined;
  readonly records: boolean;
}

async function saveRecording(id: string, observed: Observed[], library: SituationLibrary, bench: Bench): Promise<void> {
  const { body } = await bench.cluster.client.raw('GET', '/version');
  const recording: SituationRecording = {
    cluster: bench.cluster.provider === 'kind' ? 'kind' : 'sim',
    kubernetes: (JSON.parse(body) as { gitVersion: string }).gitVersion.replace(/^v/, ''),
    fingerprint: fingerprintOf(library.read(id)),
    observed,
  };
  writeFileSync(library.recordingFileOf(id), `${JSON.stringify(recording, undefined, 2)}\n`);
}

async function* playSituation(id: string, bench: Bench, options: SituationJobOptions): AsyncIterable<string> {
  const { library, kind, records } = options;
  const situation = library.read(id, namesOfNodes(bench.cluster));
  const { spec } = situation;
  await bench.openTask(situation);
  const { task } = bench;
  const play = new SituationPlay(situation, { task, run: (line) => bench.runLine(line), wait: (ms) => bench.pass(ms) });
  // The window shows the cluster as soon as it is set up.
  if (!(await bench.eventually(() => play.isHealthy(), kind ? RECOVERY_MS : 0)))
    return yield 'the app is not healthy after the set-up';
  await play.play();
  const observed = await play.observe();
  yield* disagreements(spec, observed, kind ? 'on kind' : 'on the simulator');
  if (spec.claim && (await evaluateOver(spec.claim, task.context())) !== true)
    yield `the claim is false: ${spec.claim}`;
  if (spec.shows.counts) {
    const notes = Object.values(await play.podNotes());
    const hasAll = await evaluateOver(
      `pods.filter(p, labelled(p, 'app', 'shop')).size() == ${notes.length}`,
      task.context(),
    );
    if (hasAll !== true) yield 'shows.counts does not name each Pod of shop';
    if (notes.every((note) => note.startsWith('0 '))) yield 'shows.counts finds nothing to count';
  }
  if (!kind) {
    await bench.pass(LATE_LOOK_MS);
    yield* disagreements(spec, await play.observe(), `${LATE_LOOK_MS / 1_000} s later`);
  }
  await play.repair();
  if (!(await bench.eventually(() => play.isHealthy(), RECOVERY_MS))) yield 'the app is not healthy after the repair';
  if (records) await saveRecording(id, observed, library, bench);
}

/** Only kind records a situation that it can play. */
export function situationJobs(ids: readonly string[], options: SituationJobOptions): ClusterJob[] {
  const { library, kind, records } = options;
  const ground: ClusterJob['ground'] = kind ? (where) => kindCluster(kind, where) : simulated;
  function whySkipped(id: string): string | undefined {
    if (kind) return library.read(id).spec.whyNotCompared;
    return records && !library.read(id).spec.whyNotCompared ? 'It is recorded with --kind NAME.' : undefined;
  }
  return ids.flatMap((id): ClusterJob[] => {
    const reason = whySkipped(id);
    if (reason) console.log(`skip   ${id}: ${reason}`);
    // A real cluster is an input that no hash covers.
    const inputs = kind ? {} : { inputs: [library.fileOf(id), path.join(library.folder, 'manifests')] };
    const title = `${id}: it goes as explained, and can be repaired`;
    return reason ? [] : [{ title, ground, ...inputs, run: (bench) => playSituation(id, bench, options) }];
  });
}
