// What is proved of practice tasks on a kind cluster, where time is real and nothing can be restarted.
import { withNodesOf } from '../../practice/real-cluster/node-names.ts';
import { probePolicies, whyNoPolicies } from '../../practice/real-cluster/policy-probe.ts';
import { usesPolicies, whySimulatorOnly } from '../../practice/real-cluster/simulator-needs.ts';
import { drawFromSource } from '../../practice/tasks/draw.ts';
import type { TaskFile } from '../../practice/tasks/task-file.ts';
import type { Bench } from './bench.ts';
import type { ClusterJob, Job } from './jobs.ts';
import { attemptTask, describeResult } from './task-proofs.ts';

/** Each task is played with the variant that the seed draws. */
export function kindTaskJobs(files: readonly TaskFile[], seed: number, ground: ClusterJob['ground']): Job[] {
  return files.flatMap((file): Job[] => {
    const { id } = file.summary;
    const reason = whySimulatorOnly(file);
    if (reason) console.log(`skip   ${id}: ${reason}`);
    const title = `${id}: untouched fails, the solution passes`;
    return reason ? [] : [{ title, ground, run: (bench) => solutionPasses(file, seed, bench) }];
  });
}

async function* solutionPasses(file: TaskFile, seed: number, bench: Bench): AsyncIterable<string> {
  const { cluster, clock } = bench;
  if (usesPolicies(file)) {
    await probePolicies(cluster, { clock, signal: new AbortController().signal, notify() {} });
    const lack = whyNoPolicies(cluster);
    if (lack) return yield lack;
  }
  const drawn = drawFromSource(withNodesOf(cluster, file.source), seed);
  await bench.openTask(drawn);
  const untouched = await bench.task.gradeNow();
  const isWrong = untouched.checks.some(({ role, state }) => state === (role === 'constraint' ? 'failing' : 'passing'));
  if (isWrong) yield `untouched, it ${describeResult(untouched, bench)}`;
  const solved = await attemptTask(bench, drawn.task);
  if (solved.score < 1) yield `the solution ${describeResult(solved, bench)}`;
}
