import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { LocalLauncher } from '../../base/programs/local-launcher.ts';
import { loadChallenge, workspaceIdOf, type Challenge, type Stage } from '../../challenges/challenge.ts';
import {
  CHALLENGE_SHAPE,
  checkStage,
  DEFAULT_SEED,
  summaryOf,
  type StageResult,
} from '../../challenges/check-stage.ts';
import { regionOf, withRegions, type Variant } from '../../challenges/program-source.ts';
import type { Bench } from './bench.ts';
import { inRealTime } from './ground.ts';
import type { ClusterJob, Job } from './jobs.ts';

const { workers: _workers, ...SETUP } = CHALLENGE_SHAPE;
const ground: ClusterJob['ground'] = (options) => inRealTime(options, SETUP);

/** One challenge on one bench. */
class Trial {
  readonly #challenge: Challenge;
  readonly #bench: Bench;
  readonly #seed: number;

  constructor(challenge: Challenge, bench: Bench, seed: number) {
    this.#challenge = challenge;
    this.#bench = bench;
    this.#seed = seed;
  }

  /** The command that runs the program as it is at a stage. @param code replaces that stage's lines */
  program(stage: Stage, variant: Variant, code?: string): string[] {
    const file = path.join(this.#bench.folder, this.#challenge.file);
    const text = withRegions(this.#challenge.program(stage.id, variant), [stage.id], () => code && `${code}\n`);
    writeFileSync(file, text);
    return [file];
  }

  async check(command: readonly string[], stage: Stage): Promise<StageResult & { readonly output: string }> {
    const { cluster, clock, shellOptions } = this.#bench;
    const { folders, cache } = shellOptions;
    const launcher = new LocalLauncher({
      command,
      cwd: this.#challenge.folder,
      bundles: path.dirname(folders.labCommand),
      environment: { PATH: `${folders.tools}${path.delimiter}${process.env['PATH']}`, KUBECACHEDIR: cache },
    });
    const { signal } = new AbortController();
    const check = { challenge: this.#challenge, stage: stage.id, seed: this.#seed, launcher, cluster, clock, signal };
    const guard = launcher.endWithProcess();
    try {
      return { ...(await checkStage(check)), output: launcher.output };
    } finally {
      guard.dispose();
    }
  }

  async *passes(command: readonly string[], stages: readonly Stage[]): AsyncGenerator<string> {
    for (const stage of stages) {
      const result = await this.check(command, stage);
      if (!result.passed) yield `the solution fails ${stage.id}: ${summaryOf(result)}\n${result.output}`.trim();
    }
  }
}

async function* proveStage(trial: Trial, stages: readonly Stage[], stage: Stage): AsyncGenerator<string> {
  const earlier = stages.slice(0, stages.indexOf(stage));
  yield* trial.passes(trial.program(stage, 'solution'), [stage, ...earlier]);
  const starter = await trial.check(trial.program(stage, 'starter'), stage);
  if (starter.passed) yield 'the starter passes';
  if (starter.error) yield `the starter breaks the scenario: ${starter.error}`;
  for (const { what, fails, code } of [{ ...stage.wrong, code: undefined }, ...stage.alsoWrong]) {
    const wrong = await trial.check(trial.program(stage, 'wrong', code), stage);
    if (wrong.passed) yield `the wrong program passes, although it ${what}`;
    else if (!new RegExp(fails).test(wrong.observed))
      yield `the wrong program fails for another reason than /${fails}/: ${wrong.observed}`;
  }
}

function sourceProblems(challenge: Challenge): string[] {
  return challenge.stages.flatMap(({ id }) => {
    const regions = (['starter', 'solution', 'wrong'] as const).map((one) => regionOf(challenge.program(id, one), id));
    return regions.includes(undefined) || new Set(regions).size < regions.length
      ? [`${id} needs a write block whose starter, solution and wrong lines differ`]
      : [];
  });
}

/** The proofs of one challenge, by default with the seed that learners get. @param only a stage */
export function challengeJobs(labs: string, id: string, seed = DEFAULT_SEED, only?: string): Job[] {
  const name = workspaceIdOf(id);
  const text: Job = { title: `${name}: text and program`, read: () => sourceProblems(loadChallenge(labs, id)) };
  let challenge: Challenge;
  try {
    challenge = loadChallenge(labs, id);
  } catch {
    // That job reports the error.
    return [text];
  }
  const { stages, otherSolutions, folder } = challenge;
  const chosen = stages.filter((stage) => only === undefined || stage.id === only);
  if (chosen.length === 0) throw new Error(`${name} has no stage ${only}`);
  const runtime = ['program-runtime.mjs', 'client-node.program.cjs'].map((file) =>
    path.join(import.meta.dirname, file),
  );
  const cached = only === undefined ? { inputs: [folder, ...runtime] } : {};
  const job = (title: string, prove: (trial: Trial) => AsyncIterable<string>): ClusterJob => ({
    title: `${title} (seed ${seed})`,
    ground,
    ...cached,
    run: (bench) => prove(new Trial(challenge, bench, seed)),
  });
  return [
    text,
    ...chosen.map((stage) => ({
      ...job(`${name}/${stage.id}: solution, starter and wrong program`, (trial) => proveStage(trial, stages, stage)),
      routesOf: [folder],
      isSlow: true,
      solutionOnly: job(`${name}/${stage.id}: the solution passes`, (trial) =>
        trial.passes(trial.program(stage, 'solution'), [stage]),
      ),
    })),
    ...otherSolutions.map(({ command, stages: solved }) => ({
      ...job(`${name}: ${command.join(' ')} passes`, (trial) =>
        trial.passes(
          command,
          chosen.filter((stage) => solved?.includes(stage.id) ?? true),
        ),
      ),
      routesOf: [folder],
      isSlow: true,
    })),
  ];
}
