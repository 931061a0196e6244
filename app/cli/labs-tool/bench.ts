import { once, setMaxListeners } from 'node:events';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import type { Server } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { RealClock, SeededRandom, type Clock } from '../../base/clock/index.ts';
import { accessTo } from '../../cluster/access.ts';
import type { Cluster, ClusterShape } from '../../cluster/cluster.ts';
import type { SolutionLine, Step, StepView } from '../../contracts/lab/index.ts';
import { Explanations } from '../../explain/explanations.ts';
import { rightAnswers } from '../../grading/checks/answer.ts';
import { ChapterRun, emptyChapter, HEAD_START_MS, memorySlot, shapeFor } from '../../course/index.ts';
import { timeLimitOf } from '../../course/run/catch-up.ts';
import type { Results } from '../../grading/grader.ts';
import { strides } from '../../grading/pace.ts';
import { playLine } from '../../course/run/solution.ts';
import type { Goal } from '../../grading/scene.ts';
import { OPEN_GATE } from '../../lab-server/assistance.ts';
import { COMMANDS } from '../../lab-server/commands.ts';
import { listenForLab, standaloneContext, type ServerContext } from '../../lab-server/lab-command.ts';
import { TaskRun, type DrawnTask } from '../../practice/index.ts';
import type { Ground, GroundOptions } from './ground.ts';
import {
  KEPT_OUTPUT,
  ScriptShell,
  type ScriptShellOptions,
  type ShellTools,
} from '../../course/solution-shell/script-shell.ts';
import { solutionRunner } from '../../course/solution-shell/solution-runner.ts';
import { HostShell } from './host-shell.ts';
import type { ProvedChapter } from './proof-inputs.ts';

/** The cluster's time between two commands: nobody types faster. */
const TYPING_MS = 2_000;
/** On a real cluster waiting is real time. The checks around a command add to this pause. */
const REAL_TYPING_MS = 500;
const REAL_LONGEST_STRIDE_MS = 2_000;
const WATCH_PERIOD_MS = 300;

/** A chapter hears of every write to the simulator's store except those of Leases. Metrics are not stored. */
const isTraced = ({ kind }: { kind: string }): boolean => kind !== 'Lease' && !kind.endsWith('Metrics');

/**
 * A cluster, a chapter and a shell, driven like a learner. On the simulator all waiting is in virtual time and the bench
 * decides when checks run, so limits do not depend on how busy the machine is.
 */
export class Bench {
  clock: Clock = new RealClock();
  readonly folder = mkdtempSync(path.join(tmpdir(), 'orrery-labs-'));
  readonly files = path.join(this.folder, 'files');
  readonly #makeGround: (options: GroundOptions) => Promise<Ground>;
  readonly #tools: ShellTools;
  #ground!: Ground;
  #server: Server | undefined;
  #shell: ScriptShell | HostShell | undefined;
  run!: ChapterRun;
  task!: TaskRun;
  /** How often `lab error` has run. */
  adviceRequests = 0;
  /** What a job has to print beside its verdict. */
  readonly notes: string[] = [];
  #open: ChapterRun | TaskRun | undefined;
  /** A line can cut the API server off without a write, so checks list again after each. */
  #linesPlayed = 0;
  #taskStart: { readonly snapshot: string; readonly restoreFiles: () => void } | undefined;
  #labContext!: { -readonly [K in keyof ServerContext]: ServerContext[K] };

  constructor(tools: ShellTools, makeGround: (options: GroundOptions) => Promise<Ground>) {
    this.#tools = tools;
    this.#makeGround = makeGround;
  }

  get cluster(): Cluster {
    return this.#ground.cluster;
  }

  get labContext(): ServerContext {
    return this.#labContext;
  }

  get explanations(): Explanations {
    return this.#labContext.explanations;
  }

  /** The end of what the last command printed. */
  get output(): string {
    return this.#shell?.output.slice(-KEPT_OUTPUT) ?? '';
  }

  get shellOptions(): ScriptShellOptions {
    const { socket } = accessTo(this.folder, process.platform, this.#ground.id);
    return {
      folders: this.#tools,
      kubeconfig: this.cluster.kubeconfigPath,
      socket,
      cwd: this.files,
      cache: path.join(this.folder, 'cache'),
    };
  }

  async start(): Promise<void> {
    const { signal } = new AbortController();
    // An inventory lists every kind at once.
    setMaxListeners(0, signal);
    this.#ground = await this.#makeGround({ folder: this.folder, tools: this.#tools.tools, clock: this.clock, signal });
    this.clock = this.#ground.clock ?? this.clock;
    const error = (args: readonly string[]): Promise<string> | string => {
      this.adviceRequests++;
      return COMMANDS.error.run(args, this.#labContext);
    };
    this.#labContext = { ...standaloneContext(this.cluster), appCommands: { error } };
    const { pace } = this.#ground;
    if (pace) this.#labContext.gate = { ...OPEN_GATE, run: (_, work) => pace.answer(async () => work()) };
    this.#server = await listenForLab(this.shellOptions.socket, this.#labContext);
    this.#server.once('close', () => this.explanations.dispose());
  }

  /** The chapter on a fresh, settled cluster. */
  async open(
    loaded: ProvedChapter,
    { seed = 7, progress = emptyChapter(), shape = shapeFor(loaded.chapter), waitsForReader = false } = {},
  ): Promise<ChapterRun> {
    await this.#clear(shape);
    this.#open = this.run = new ChapterRun({
      loaded,
      cluster: this.cluster,
      files: this.files,
      progress: memorySlot(progress),
      clock: this.clock,
      now: () => this.#ground.time?.state.now ?? this.clock.now(),
      random: new SeededRandom(seed),
      notify: ({ title, message }) => console.error(`       ${loaded.chapter.id}: ${title}: ${message}`),
      autoCheck: false,
      waitsForReader,
      continued: loaded.continued?.map((chapter) => ({ chapter, didStep: () => true })),
    });
    this.run.rehearsals = this.#labContext.explanations.rehearsals;
    this.run.requests = () => this.explanations.sentRequests.latest;
    if (this.cluster.provider === 'sim')
      this.run.watches = () => ({ version: this.#linesPlayed, isWatching: isTraced });
    const { setup } = await this.run.start();
    if (setup.state === 'failed' || setup.state === 'elsewhere')
      throw new Error(`set-up failed: ${setup.spoiler ?? setup.message}`);
    return this.run;
  }

  /** A fresh, settled cluster with nothing open on it. */
  async openCluster(shape: ClusterShape): Promise<void> {
    await this.#clear(shape);
    this.#open = undefined;
  }

  /** The task on a fresh, settled cluster. */
  async openTask(drawn: DrawnTask, { examConditions = false } = {}): Promise<void> {
    await this.#clear(drawn.shape);
    this.#open = this.task = new TaskRun({
      drawn,
      examConditions,
      cluster: this.cluster,
      files: this.files,
      clock: this.clock,
      now: () => this.#ground.time?.state.now ?? this.clock.now(),
      notify: ({ title, message }) => console.error(`       ${drawn.summary.id}: ${title}: ${message}`),
    });
    this.task.rehearsals = this.#labContext.explanations.rehearsals;
    await this.task.start();
    const snapshots = this.cluster.capability('snapshots');
    const start = await snapshots?.save('start of the task');
    this.#taskStart = start && { snapshot: start.id, restoreFiles: this.#keepFiles() };
  }

  /** Puts the open task back to the end of its set-up. */
  async rewindTask(): Promise<void> {
    if (!this.#taskStart) throw new Error('only a task on the simulator can be rewound');
    const { snapshot, restoreFiles } = this.#taskStart;
    this.#closeShell();
    await this.#withNewCaches(() =>
      this.cluster.capability('snapshots')!.goTo({ snapshot }, new AbortController().signal),
    );
    restoreFiles();
    this.task.rehearsals = this.explanations.rehearsals;
    await this.task.start();
    // The components have started again, and need as long as on a new cluster to get rules and metrics back.
    await this.pass(HEAD_START_MS);
  }

  /** Call it when a step has just become the current one. @returns what puts cluster, ticks and files back there */
  checkpoint(step: Step): () => Promise<void> {
    const restoreFiles = this.#keepFiles();
    return async () => {
      this.#closeShell();
      await this.run.resetStep(step.id, solutionRunner(this.shellOptions));
      // Otherwise what comes next would belong to the step's first moment, and outlast the next reset.
      await this.#ground.time?.advance(1);
      restoreFiles();
    };
  }

  /** @returns what puts the learner's files and the kubeconfig back */
  #keepFiles(): () => void {
    const copy = mkdtempSync(path.join(this.folder, 'checkpoint-'));
    cpSync(this.files, copy, { recursive: true });
    const kubeconfig = readFileSync(this.cluster.kubeconfigPath);
    return () => {
      rmSync(this.files, { recursive: true });
      cpSync(copy, this.files, { recursive: true });
      // On a real cluster, catching up has written it again.
      if (this.cluster.provider === 'sim') writeFileSync(this.cluster.kubeconfigPath, kubeconfig);
    };
  }

  /** Starts the simulator again from its stored state, as leaving a workspace and returning does. */
  async restart(): Promise<void> {
    const snapshots = this.cluster.capability('snapshots');
    if (!snapshots) throw new Error('only the simulator can be restarted');
    const { id } = await snapshots.save('restart');
    await snapshots.goTo({ snapshot: id }, new AbortController().signal);
    await snapshots.remove(id);
    await this.#open?.start();
  }

  stepView(id: string): StepView {
    return this.run.view().steps[this.run.chapter.steps.indexOf(this.run.step(id))]!;
  }

  /** One round of checks. @throws when the chapter itself failed */
  readonly check = async (): Promise<void> => {
    const { setup } = await this.run.check({ keepsLists: true });
    if (setup.state !== 'ready')
      throw new Error(`the chapter is ${setup.state}: ${setup.spoiler ?? setup.message ?? ''}`);
  };

  /** Plays lines, calling `watch` before, during and after each. @throws when one fails */
  async play(lines: readonly SolutionLine[], watch: () => Promise<unknown> = this.check): Promise<void> {
    const wait = (ms: number): Promise<boolean> => this.eventually(() => watch().then(() => false), ms);
    const run = (line: string): Promise<number> => {
      const [, seconds] = /^sleep (\d+)$/.exec(line) ?? [];
      return seconds ? wait(Number(seconds) * 1_000).then(() => 0) : this.#type(line, watch);
    };
    for (const line of lines) {
      await this.pass(this.#ground.time ? TYPING_MS : REAL_TYPING_MS);
      await watch();
      const code = await playLine(line, { files: this.files, run, wait });
      this.#linesPlayed++;
      if (code !== 0)
        throw new Error(
          `${typeof line === 'string' ? line : JSON.stringify(line)} exited with ${code}\n${this.output}`,
        );
      await watch();
    }
  }

  /** Runs one command, which may fail. */
  async runLine(line: string): Promise<{ code: number; output: string }> {
    await this.pass(this.#ground.time ? TYPING_MS : REAL_TYPING_MS);
    const code = await this.#type(line, async () => {});
    return { code, output: (this.#shell?.output ?? '').replaceAll('\r', '') };
  }

  /** Presses Catch up. As in the app, each command gets a shell of its own, and no check runs beside it. */
  async catchUp(): Promise<void> {
    await this.run.catchUp(async (line, cwd = this.files) => {
      this.#shell = new ScriptShell({ ...this.shellOptions, cwd });
      try {
        return await this.#type(line, async () => {});
      } finally {
        this.#closeShell();
      }
    });
    await this.check();
  }

  /** Gives the right answer to each of the step's questions, as far as the cluster has one by now. */
  async answer(step: Step): Promise<void> {
    for (const [index, spec] of step.checks.flatMap(({ answer }) => answer ?? []).entries()) {
      const { question, earlierQuestions = [] } = this.stepView(step.id);
      if (index !== earlierQuestions.length || question?.verdict === 'right') continue;
      const right = await rightAnswers(spec, this.run.context(step)).catch(() => ['(no answer yet)']);
      await this.run.answer(step.id, spec.kind === 'order' ? right : right[0]!);
    }
  }

  /** Whether the step completes within the cluster's time, with its questions answered and its repair accepted. */
  completes(step: Step, withinMs = timeLimitOf(step)): Promise<boolean> {
    const isDone = (): boolean => this.stepView(step.id).state === 'done';
    let repairing: Promise<unknown> | undefined;
    return this.eventually(async () => {
      if (!isDone()) await this.answer(step);
      if (step.repair && this.stepView(step.id).repair) await (repairing ??= this.run.repair(step.id));
      if (!isDone()) await this.check();
      return isDone();
    }, withinMs);
  }

  /** Why a step is not done, with the internal errors that learners do not see. */
  explain(step: Pick<Goal, 'checks' | 'constraints'>, results: Results = this.run.grader.resultsOf(step)): string {
    return [...step.checks, ...step.constraints]
      .flatMap((check) => {
        const grade = results.get(check.id);
        if (!grade) return `${check.id}: not checked`;
        const detail = grade.expected ? `expected ${grade.expected}, observed ${grade.observed}` : 'false';
        return grade.passed ? [] : `${check.id}: ${grade.error ?? detail}`;
      })
      .join('; ');
  }

  async eventually(isTrue: () => Promise<boolean>, withinMs: number, longestStrideMs?: number): Promise<boolean> {
    const isVirtual = this.#ground.time !== undefined;
    const end = this.clock.now() + withinMs;
    for (const stride of strides(withinMs, isVirtual ? longestStrideMs : REAL_LONGEST_STRIDE_MS)) {
      if (await isTrue()) return true;
      // On a real cluster, the time that the checks take counts too.
      if (!isVirtual && this.clock.now() >= end) return false;
      await this.pass(stride);
    }
    return isTrue();
  }

  /** A chapter takes minutes on a real cluster, so its progress is shown. */
  tell(what: string): void {
    if (!this.#ground.time) console.error(`       ${new Date().toTimeString().slice(0, 8)} ${what}`);
  }

  /** Lets the cluster's time pass, unless the chapter has paused it. */
  async pass(ms: number): Promise<void> {
    const { time } = this.#ground;
    if (!time?.state.paused) await (time?.advance(ms) ?? this.clock.sleep(ms));
  }

  async dispose(): Promise<void> {
    await this.#close();
    if (this.#server) await once(this.#server.close(), 'close');
    await this.#ground?.dispose();
    rmSync(this.folder, { recursive: true, force: true });
  }

  async #type(line: string, watch: () => Promise<unknown>): Promise<number> {
    const isOnHost = this.#open instanceof TaskRun && this.#open.host !== undefined;
    const shell = (this.#shell ??= new (isOnHost ? HostShell : ScriptShell)({
      ...this.shellOptions,
      keepsLongOutput: true,
    }));
    const exited = shell.run(line);
    const { pace } = this.#ground;
    if (pace) return pace.follow({ pid: shell.pid, exited, check: watch });
    // On a real cluster, only a node's commands take long enough to hide a state from the checks.
    while (/lab shell|^ssh /.test(line)) {
      if ((await Promise.race([exited, this.clock.sleep(WATCH_PERIOD_MS)])) !== undefined) break;
      await watch();
    }
    return exited;
  }

  #closeShell(): void {
    this.#shell?.dispose();
    this.#shell = undefined;
  }

  async #close(): Promise<void> {
    this.#closeShell();
    await this.#open?.leave();
    this.run?.dispose();
  }

  async #clear(shape: Parameters<Ground['fresh']>[0]): Promise<void> {
    await this.#close();
    if (this.#taskStart) await this.cluster.capability('snapshots')?.remove(this.#taskStart.snapshot);
    this.#taskStart = undefined;
    rmSync(this.files, { recursive: true, force: true });
    await this.#withNewCaches(() => this.#ground.fresh(shape));
  }

  async #withNewCaches(replaceCluster: () => Promise<unknown>): Promise<void> {
    // kubectl validates the rest of its cache by hash, so the OpenAPI documents can stay.
    rmSync(path.join(this.folder, 'cache/discovery'), { recursive: true, force: true });
    // An object cache that an earlier proof filled would list and watch every kind of every later cluster.
    this.explanations.dispose();
    await replaceCluster();
    this.#labContext.explanations = new Explanations(this.cluster);
  }
}
