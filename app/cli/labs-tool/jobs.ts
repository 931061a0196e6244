// Runs proofs side by side. A simulated cluster keeps one core busy, so each lane is a process.
import { fork } from 'node:child_process';
import { Bench } from './bench.ts';
import type { Ground, GroundOptions } from './ground.ts';
import type { CachedProof } from './proof-cache.ts';
import type { ShellTools } from '../../course/solution-shell/script-shell.ts';

export type Job = ClusterJob | TextJob;

/** It needs no bench. */
interface TextJob extends CachedProof {
  /** @returns complaints */
  read(): readonly string[] | Promise<readonly string[]>;
}

export interface ClusterJob extends CachedProof {
  readonly ground: (options: GroundOptions) => Promise<Ground>;
  /** Yields complaints. */
  run(bench: Bench): AsyncIterable<string>;
  /** It plays more than the solution of the content in these files and folders, so the landing run may leave it out. */
  readonly routesOf?: readonly string[] | undefined;
  /** What the landing run then plays, unless another job plays the solution. */
  readonly solutionOnly?: JobPart | undefined;
  /** What it plays in place of that after a change to the grader: also the wrong solutions. */
  readonly withWrong?: JobPart | undefined;
  /** It takes many seconds, so the landing run's sample never has it. */
  readonly isSlow?: boolean;
}

type JobPart = Pick<ClusterJob, 'title' | 'run'>;

export interface Outcome {
  readonly title: string;
  readonly problems: readonly string[];
  /** What the learner would be told. Each may have several lines. */
  readonly notes?: readonly string[];
  readonly ms?: number;
  /** It ran `lab error`, whose code the proof cache does not cover. */
  readonly hasUsedAdvice?: boolean;
}

/** A lane is this program again, with the same arguments. It builds the same list of jobs and is sent their indexes. */
export const isLane = process.env['ORRERY_LABS_LANE'] === '1';

async function work(
  next: () => Promise<Job | undefined>,
  tools: ShellTools,
  report: (outcome: Outcome) => void,
): Promise<void> {
  const benches = new Map<ClusterJob['ground'], Bench>();
  const benchOn = async (ground: ClusterJob['ground']): Promise<Bench> => {
    const bench = benches.get(ground) ?? new Bench(tools, ground);
    try {
      if (!benches.has(ground)) await bench.start();
    } catch (error) {
      await bench.dispose();
      throw error;
    }
    benches.set(ground, bench);
    return bench;
  };
  const adviceRequests = (): number => [...benches.values()].reduce((sum, bench) => sum + bench.adviceRequests, 0);
  for (let job = await next(); job; job = await next()) {
    const started = performance.now();
    const problems: string[] = [];
    const adviceBefore = adviceRequests();
    try {
      if ('read' in job) problems.push(...(await job.read()));
      else for await (const problem of job.run(await benchOn(job.ground))) problems.push(problem);
    } catch (error) {
      problems.push(error instanceof Error ? error.message : String(error));
    }
    report({
      title: job.title,
      problems,
      notes: [...benches.values()].flatMap((bench) => bench.notes.splice(0)),
      ms: performance.now() - started,
      hasUsedAdvice: adviceRequests() > adviceBefore,
    });
  }
  for (const bench of benches.values()) await bench.dispose();
}

/** @param isDue false leaves a job out; it is asked in the first process only */
export async function runJobs(
  jobs: readonly Job[],
  lanes: number,
  tools: ShellTools,
  report: (outcome: Outcome) => void,
  isDue: (job: Job) => boolean = () => true,
): Promise<void> {
  if (isLane) {
    process.once('disconnect', () => process.exit(1));
    const ask = (): Promise<Job | undefined> =>
      new Promise((resolve) => {
        process.once('message', (index: number) => resolve(jobs[index]));
        process.send!('next');
      });
    return work(ask, tools, (outcome) => process.send!(outcome));
  }
  const queue = jobs.filter(isDue);
  if (lanes === 1) return work(async () => queue.shift(), tools, report);
  const lane = (): Promise<void> =>
    new Promise((resolve) => {
      let current: Job | undefined;
      const child = fork(process.argv[1]!, process.argv.slice(2), { env: { ...process.env, ORRERY_LABS_LANE: '1' } });
      child.on('message', (message: Outcome | 'next') => {
        current = message === 'next' ? queue.shift() : undefined;
        if (message === 'next') child.send(current ? jobs.indexOf(current) : -1);
        else report(message);
      });
      child.on('close', (code, signal) => {
        if (current) report({ title: current.title, problems: [`its process ended with ${signal ?? code}`] });
        resolve(current ? lane() : undefined);
      });
    });
  await Promise.all(Array.from({ length: Math.min(lanes, queue.length) }, lane));
  for (const { title } of queue) report({ title, problems: ['no process was left to run it'] });
}
