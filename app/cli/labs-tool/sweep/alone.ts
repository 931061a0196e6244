// Plays one fault with a repair that fails and one that works, and nothing else.
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { lookAtArchitecture } from '../../../cluster/architecture/look.ts';
import type { Bench } from '../bench.ts';
import { simulated } from '../ground.ts';
import type { ClusterJob } from '../jobs.ts';
import { acceptedAlterations } from './alterations.ts';
import { routesToApp } from './app.ts';
import { BROKEN_COMPONENTS } from './broken-components.ts';
import { ALL_FAULTS, type Fault } from './faults.ts';
import { judgeArchitecture } from './judge-architecture.ts';
import { judge, judgeFailedRepair, judgeRepair } from './judge.ts';
import { look, openApp, run, runOrThrow } from './play.ts';
import { askEveryone } from './speakers.ts';
import { changedWords, wordsOf } from './words.ts';

export const SINGLE_FAULTS: readonly Fault[] = [...ALL_FAULTS, ...BROKEN_COMPONENTS];

const WORDS = 'app/cli/labs-tool/sweep/words';
/** Of each moment, from the line before it. A silent node is NotReady after 50 seconds, and typing a question takes two. */
const WAITS_MS = { lasting: 60_000, repaired: 2_000, settled: 240_000 };
/** From the fault, however long the questions took. Both edits fall between the retries, which come every ten seconds. */
const DUE_MS = { failedRepair: 73_500, nextTry: 173_500, repair: 193_500 };

/** @returns Why's words */
async function* playAlone(fault: Fault, bench: Bench): AsyncGenerator<string, string> {
  const now = (): number => bench.cluster.capability('time')!.state.now;
  const alone = { intended: undefined, isAlone: true, isSettled: true };
  const [route] = await openApp(bench);
  for (const line of fault.lines) await runOrThrow(line, bench);
  const brokenAt = now();
  const passUntil = (ms: number): Promise<void> => bench.pass(Math.max(0, brokenAt + ms - now()));

  await bench.pass(WAITS_MS.lasting);
  const lasting = await look({ ...alone, faults: [fault], route: route! }, bench);
  for (const complaint of judge(lasting.said, lasting.truth)) yield `while it lasts: ${complaint}`;
  for (const complaint of judgeArchitecture(await lookAtArchitecture(bench.cluster), fault))
    yield `while it lasts: ${complaint}`;
  for (const alteration of fault.reason ? acceptedAlterations(lasting.said, lasting.truth) : [])
    yield `the judge would accept that ${alteration}`;

  await passUntil(DUE_MS.failedRepair);
  const { code, output } = await run(fault.failedRepair, bench);
  if (code !== 0) throw new Error(`the failed repair could not be made: ${output}`);
  await bench.pass(WAITS_MS.repaired);
  const edited = await askEveryone(bench);
  for (const complaint of judgeFailedRepair(lasting.said, edited, lasting.truth))
    yield `just after the failed repair: ${complaint}`;

  await passUntil(DUE_MS.nextTry);
  const retried = await look({ ...alone, faults: [fault], route: route! }, bench);
  for (const complaint of judge(retried.said, retried.truth)) yield `long after the failed repair: ${complaint}`;

  await passUntil(DUE_MS.repair);
  await runOrThrow(fault.repair, bench);
  await bench.pass(WAITS_MS.repaired);
  const repaired = await askEveryone(bench);
  for (const complaint of judgeRepair(repaired, fault)) yield `just after the repair: ${complaint}`;

  await bench.pass(WAITS_MS.settled);
  // A Service that was created again has other addresses.
  const [newRoute] = await routesToApp(bench);
  const settled = await look({ ...alone, faults: [], route: newRoute! }, bench);
  for (const complaint of judge(settled.said, settled.truth)) yield `once settled: ${complaint}`;
  for (const complaint of judgeArchitecture(await lookAtArchitecture(bench.cluster)))
    yield `once settled: ${complaint}`;
  if (settled.truth.answers.some(({ failed }) => failed > 0)) yield 'once settled: requests still fail';

  const moments = {
    'While it lasts': lasting.said,
    'Just after a failed repair': edited,
    'Just after the repair': repaired,
    'Once settled': settled.said,
  };
  return Object.entries(moments)
    .map(([title, { diagnoses }]) => `# ${title}\n${wordsOf(diagnoses)}`)
    .join('\n');
}

/** @param records writes Why's words instead of comparing them with the stored ones */
export function faultJobs(root: string, { records = false } = {}): ClusterJob[] {
  return SINGLE_FAULTS.map((fault) => {
    const file = path.join(root, WORDS, `${fault.id}.txt`);
    return {
      title: `sweep fault: ${fault.id}`,
      ground: simulated,
      inputs: [file],
      async *run(bench) {
        const words = yield* playAlone(fault, bench);
        if (records) {
          mkdirSync(path.dirname(file), { recursive: true });
          writeFileSync(file, words);
        }
        const changes = changedWords(file, words);
        if (changes)
          yield `Why's words have changed. If they are true, run: npm run labs -- record --faults ${fault.id}\n${changes}`;
      },
    };
  });
}
