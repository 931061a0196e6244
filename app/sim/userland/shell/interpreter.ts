import { FileError, normalize } from '../../linux/filesystem/filesystem.ts';
import {
  CommandNotFound,
  FRAME_BYTES,
  TEXT_OVERHEAD,
  Process,
  ProcessExit,
  type Input,
  type Output,
} from '../../linux/processes/process.ts';
import { SIGNAL_TEXTS } from '../../linux/processes/signals.ts';
import { arithmetic, ArithmeticError } from './arithmetic.ts';
import { Aliases } from './aliases.ts';
import { builtinOf, ControlFlow, SPECIAL } from './builtins.ts';
import { EMPTY, NOWHERE, restored, type Descriptor } from './descriptors.ts';
import { contextOf } from './context.ts';
import { expandText, expandWord, ExpansionError, type ExpansionContext } from './expansion.ts';
import { complaintPrefix, notFound, syntaxError, type Flavor } from './flavor.ts';
import {
  ASSIGNMENT,
  parse,
  ShellSyntaxError,
  UnfinishedError,
  type Command,
  type Compound,
  type Redirection,
} from './parser.ts';
import { inForeground } from './foreground.ts';
import { redirect } from './redirections.ts';
import { Traps } from './traps.ts';
import { inherited, Variables } from './variables.ts';
import { describe, expansionWords, times, traced } from './words.ts';
import { checkFork, ForkError, taskCount } from '../../linux/processes/fork.ts';
import { ARRAY_LITERAL, assignValue, elementOf } from './bash/assignment.ts';
import { runCondition } from './bash/conditional.ts';
import { NotSimulatedError } from '../../linux/processes/not-simulated.ts';
import type { LineHistory } from '../../linux/processes/line-history.ts';
import { isProcessSubstitution, runWithSubstitutions } from './bash/process-substitution.ts';
import { runCase, runFor, runIf, runWhile } from './control-flow.ts';
import { ShellPipe } from './pipes.ts';
import { isInFirstInstant, Position, type Frame } from './position.ts';
import { runSideScript, type SideScript } from './side-scripts.ts';

const encoder = new TextEncoder();
/** What one command costs the processor; more when a script has been spinning for a while. */
const COMMAND_MS = 0.1;
const SPINNING_MS = 1;
/** With more processes than this, a container counts as spinning. */
const CROWDED = 32;
/** Their `name=value` arguments are assignments, which are not split into fields. */
const DECLARATIONS = new Set(['declare', 'typeset', 'local', 'export', 'readonly']);
const MAX_INHERITED_FRAMES = 100;
const MAX_JOBS = 512;

const sizeOf = (words: readonly string[]): number => words.reduce((sum, word) => sum + word.length + 16, 0);

export interface Job {
  readonly number: number;
  /** The last of them, whose end is the job's. */
  readonly process: Process;
  readonly processes: readonly Process[];
  readonly text: string;
  readonly done: Promise<number>;
  /** `wait` has returned its status. */
  isReported?: boolean;
}

/** What a shell runs from its start to its end. */
export type Script =
  | { readonly type: 'argument' | 'file'; readonly text: string }
  | { readonly type: 'input' | 'prompt' }
  | { readonly type: 'job'; readonly command: Command };

type Descriptors = readonly (readonly [number, Descriptor])[];

/** The phases of a shell's life, and of a simple command. */
const LIFE = { script: 0, lastTraps: 1, exitTrap: 2 };
const SIMPLE = { waiting: 0, expanding: 1, running: 2 };

/**
 * Runs shell scripts inside a container's process, streaming: what a command prints leaves at once, and waits are waits on
 * the virtual clock, so `while true; do date; sleep 5; done` costs nothing between two lines. Every command costs CPU time,
 * so a loop that never waits is pre-empted ({@link Process.compute}).
 */
export class Shell {
  readonly process: Process;
  readonly flavor: Flavor;
  readonly variables: Variables;
  readonly functions = new Map<string, Command>();
  readonly traps: Traps;
  readonly options = {
    exitOnError: false,
    trace: false,
    unset: false,
    noGlob: false,
    noClobber: false,
    pipeFail: false,
    allExport: false,
    expandsHistory: true,
  };
  readonly shopt: Set<string>;
  /** Functions and sourced files in progress, outermost first: bash's FUNCNAME and BASH_SOURCE. */
  readonly frames: { readonly name: string; readonly source: string }[];
  /** When bash's SECONDS was 0. */
  secondsFrom: number;
  /** Set by ^C at a prompt, and shared with subshells: their loops end. */
  readonly interrupt: { isPending: boolean };
  pipeStatus: readonly number[] = [0];
  readonly jobs: Job[] = [];
  readonly aliases = new Aliases();
  readonly position: Position;
  readonly sideScripts = new Set<SideScript>();
  /** Undefined in a subshell, whose parent knows what it runs. */
  script: Script | undefined;
  /** How many loops are around the command that runs. */
  loops = 0;
  /** False in a subshell that shares its parent's process. */
  readonly ownsProcess: boolean;
  descriptors: Map<number, Descriptor>;
  parameters: string[];
  name: string;
  cwd: string;
  status = 0;
  lastBackground = 0;
  /** `$_` */
  lastArgument: string | undefined;
  line = 1;
  interactive = false;
  /** The last line was refused its exit because of a stopped job. */
  hasWarnedOfJobs = false;
  /** Only a shell at a prompt has one. */
  history: LineHistory | undefined;
  /** It is a subshell within a condition. */
  isCondition: boolean;
  /** How many conditions are around the command that runs. */
  #conditions = 0;
  #hasTicked: boolean;
  /** Memory charged for variables, parameters and functions. */
  #retained = 0;
  /** Status of the last command substitution: what an assignment returns. */
  substituted = 0;

  constructor(process: Process, flavor: Flavor, name: string, parent?: Shell) {
    this.process = process;
    this.flavor = flavor;
    this.name = name;
    this.ownsProcess = parent?.process !== process;
    this.secondsFrom = parent?.secondsFrom ?? process.startedAt;
    this.interrupt = parent?.process === process ? parent.interrupt : { isPending: false };
    this.shopt = new Set(parent?.shopt);
    this.frames = parent?.frames.slice(-MAX_INHERITED_FRAMES) ?? [];
    this.traps = new Traps(process);
    this.position = new Position(process);
    this.#hasTicked = parent !== undefined && parent.#hasTicked;
    this.isCondition = parent !== undefined && parent.#isTesting;
    this.cwd = parent?.cwd ?? process.cwd;
    this.parameters = [...(parent?.parameters ?? [])];
    this.variables = parent ? parent.variables.copy() : new Variables(inherited(process.env, flavor));
    this.status = parent?.status ?? 0;
    this.history = parent?.history;
    this.lastArgument = parent?.lastArgument;
    this.line = parent?.line ?? 1;
    this.lastBackground = parent?.lastBackground ?? 0;
    for (const [key, value] of parent?.functions ?? []) this.functions.set(key, value);
    Object.assign(this.options, parent?.options ?? {});
    this.descriptors = parent
      ? new Map(parent.descriptors)
      : new Map<number, Descriptor>([
          [0, { input: process.stdin, tty: process.tty }],
          [1, { output: process.stdout, tty: process.tty }],
          [2, { output: process.stderr, tty: process.tty }],
          ...(process.descriptors ?? []),
        ]);
  }

  /** Runs a script and returns its exit status. `exit` throws ProcessExit. */
  async runScript(text: string): Promise<number> {
    let command: Command;
    try {
      command = parse(this.interactive ? this.aliases.expand(text) : text, this.flavor);
    } catch (error) {
      if (!(error instanceof ShellSyntaxError)) throw error;
      if (this.interactive && error instanceof UnfinishedError) throw error;
      this.complain(syntaxError(this.flavor, this.place, error.message, this.line + error.line - 1));
      return (this.status = 2);
    }
    return this.run(command);
  }

  /** Runs the whole of a shell's life: script, then the EXIT trap. */
  async runToEnd(script: () => Promise<number>): Promise<number> {
    if (this.position.restored) this.#goOnBeside();
    const frame = this.position.enter();
    try {
      if (frame.at === LIFE.script) {
        frame.status = await script();
        frame.at = LIFE.lastTraps;
      }
      if (frame.at === LIFE.lastTraps && this.#hasTrapToRun) await this.#runTraps();
    } catch (error) {
      if (error instanceof ControlFlow) frame.status = error.kind === 'return' ? error.levels : this.status;
      else if (error instanceof ForkError) {
        this.complain(`${this.prefix}${error.message}`);
        frame.status = 2;
      } else if (!(error instanceof ProcessExit) || this.process.ended) throw error;
      else frame.status = error.exitCode;
    }
    const code = frame.status!;
    if (frame.at !== LIFE.exitTrap) {
      frame.at = LIFE.exitTrap;
      frame.text = this.traps.actions.get('EXIT');
      this.traps.set('EXIT', undefined);
      this.status = code;
    }
    if (frame.text === undefined) return code;
    try {
      await this.runScript(frame.text);
    } catch (error) {
      if (error instanceof ProcessExit && !this.process.ended) return error.exitCode;
      throw error;
    }
    return code;
  }

  /** Takes up what a restored shell has beside its position. */
  #goOnBeside(): void {
    for (const [signal, action] of this.traps.actions) this.traps.set(signal, action);
    for (const side of this.sideScripts) runSideScript(this, side);
  }

  /** The life of a shell that `&` has started. */
  runJob(command: Command): Promise<number> {
    return this.runToEnd(() => (command.type === 'simple' ? this.runLast(command) : this.run(command)));
  }

  get place(): { name: string; line: number; interactive: boolean } {
    return { name: this.name, line: this.line, interactive: this.interactive };
  }

  get patternFlags(): string {
    return this.shopt.has('nocasematch') ? 'i' : '';
  }

  get prefix(): string {
    return complaintPrefix(this.flavor, this.place);
  }

  get input(): Input {
    return this.descriptors.get(0)?.input ?? EMPTY;
  }

  get output(): Output {
    return this.descriptors.get(1)?.output ?? NOWHERE;
  }

  get errors(): Output {
    return this.descriptors.get(2)?.output ?? NOWHERE;
  }

  print(text: string): void {
    if (!this.output.write(encoder.encode(text)) && !this.process.ended) throw new ProcessExit(141);
  }

  complain(message: string): void {
    this.errors.write(encoder.encode(`${message}\n`));
  }

  async run(command: Command): Promise<number> {
    if (this.process.ended) throw new ProcessExit(137);
    if (this.#hasTrapToRun) await this.#runTraps();
    const frame = this.position.enter();
    try {
      switch (command.type) {
        case 'list':
          return await this.#list(command, frame);
        case 'pipeline':
          return await this.#pipeline(command, frame);
        case 'simple':
          return await (command.words.some(isProcessSubstitution)
            ? runWithSubstitutions(this, command, frame)
            : this.#simple(command, frame));
        default:
          return await this.#withRedirections(command.redirections, () => this.#compound(command, frame));
      }
    } finally {
      this.position.leave();
    }
  }

  /** Others get their turn when this process has computed for long enough. */
  async tick(): Promise<void> {
    const { process } = this;
    if (!this.#hasTicked && isInFirstInstant(process)) await process.sleep(0);
    this.#hasTicked = true;
    const bytes = (this.variables.size + sizeOf(this.parameters)) * TEXT_OVERHEAD + this.functions.size * 1_024;
    process.retain(bytes - this.#retained);
    this.#retained = bytes;
    const isSpinning = process.cpuMs > 2_000 || taskCount(process.world) > CROWDED;
    const waiting = process.pace(isSpinning ? SPINNING_MS : COMMAND_MS, this.output, this.errors);
    if (!waiting) return;
    await waiting;
    process.world.noteProgress?.();
  }

  async #compound(command: Compound, frame: Frame): Promise<number> {
    switch (command.type) {
      case 'if':
        return runIf(this, command, frame);
      case 'while':
        return runWhile(this, command, frame);
      case 'for':
        return runFor(this, command, frame);
      case 'case':
        return runCase(this, command, frame);
      case 'conditional':
        return (this.status = await this.guarded(() => runCondition(this, command.condition)));
      case 'unmodelled':
        throw new NotSimulatedError('syntax', command.what);
      case 'function':
        this.functions.set(command.name, command.body);
        return (this.status = 0);
      case 'arithmetic':
        return (this.status = Number(
          (await this.guarded(async () =>
            arithmetic(await expandText(`"${command.expression}"`, this.context()), this.context()),
          )) === 0n,
        ));
      case 'group':
        return command.subshell
          ? (this.status = await inForeground(
              this,
              this.subshell((shell) => shell.run(command.body)),
              describe({ ...command, redirections: [] }),
            ))
          : this.run(command.body);
    }
  }

  async #list({ items }: Extract<Command, { type: 'list' }>, frame: Frame): Promise<number> {
    for (; frame.at < items.length; frame.at++) {
      const { command, then } = items[frame.at]!;
      const previous = items[frame.at - 1]?.then;
      const isSkipped = (previous === '&&' && this.status !== 0) || (previous === '||' && this.status === 0);
      if (isSkipped && !this.position.restored) continue;
      if (then === '&') {
        this.#background(command);
        continue;
      }
      const isTested = then === '&&' || then === '||';
      if (isTested) await this.runTested(command);
      else await this.run(command);
      if (command.type === 'simple') this.pipeStatus = [this.status];
      const isNegated = command.type === 'pipeline' && command.negated;
      if (
        this.options.exitOnError &&
        this.status !== 0 &&
        !isTested &&
        !isNegated &&
        !this.#isTesting &&
        command.type !== 'if' &&
        command.type !== 'for' &&
        command.type !== 'case' &&
        command.type !== 'list' &&
        command.type !== 'while'
      )
        throw new ProcessExit(this.status);
    }
    if (this.#hasTrapToRun) await this.#runTraps();
    return this.status;
  }

  /** A condition: its failure is no reason to exit under `set -e`. */
  async runTested(command: Command): Promise<number> {
    this.#conditions++;
    try {
      return await this.run(command);
    } finally {
      this.#conditions--;
    }
  }

  get #isTesting(): boolean {
    return this.isCondition || this.#conditions > 0;
  }

  /** A child process runs the command; the shell goes on. */
  #background(command: Command): void {
    const { process } = this;
    const input: Descriptor = this.interactive ? (this.descriptors.get(0) ?? {}) : { input: EMPTY };
    const child = new Process(process.world, process.argv, {
      env: process.env,
      cwd: this.cwd,
      stdin: input.input ?? EMPTY,
      stdout: this.output,
      stderr: this.errors,
      parent: process,
      background: true,
    });
    const shell = new Shell(child, this.flavor, this.name, this);
    shell.descriptors.set(0, input);
    shell.script = { type: 'job', command };
    child.progress.begin(process.argv);
    child.progress.shell = shell;
    void child.run(() => shell.runJob(command));
    this.lastBackground = child.pid;
    const finished = this.jobs.length < MAX_JOBS ? -1 : this.jobs.findIndex((job) => job.process.ended);
    if (finished >= 0) this.jobs.splice(finished, 1);
    this.jobs.push({
      number: (this.jobs[this.jobs.length - 1]?.number ?? 0) + 1,
      process: child,
      processes: [child],
      text: describe(command),
      done: child.exited,
    });
    if (this.interactive) this.complain(`[${this.jobs.length}] ${child.pid}`);
    this.status = 0;
  }

  async #pipeline({ commands, negated, timed }: Extract<Command, { type: 'pipeline' }>, frame: Frame): Promise<number> {
    const { clock } = this.process.world;
    if (timed) frame.since ??= clock.now();
    let status: number;
    if (commands.length === 1) status = negated ? await this.runTested(commands[0]!) : await this.run(commands[0]!);
    else status = await inForeground(this, this.#connected(commands, frame), commands.map(describe).join(' | '));
    if (frame.since !== undefined) this.complain(times(clock.now() - frame.since, this.flavor));
    return (this.status = negated ? Number(status === 0) : status);
  }

  async #connected(commands: readonly Command[], frame: Frame): Promise<number> {
    const pipes = (frame.pipes ??= commands.slice(1).map(() => new ShellPipe()));
    const running = commands.map((command, index) => {
      const [input, output] = [pipes[index - 1], pipes[index]];
      const descriptors: Descriptors = [
        ...(input ? [[0, { input }] as const] : []),
        ...(output ? [[1, { output }] as const] : []),
      ];
      return this.subshell((shell) => shell.run(command), descriptors, index).finally(() => {
        output?.end();
        input?.abandon();
      });
    });
    const codes = await Promise.all(running);
    this.pipeStatus = codes;
    return this.options.pipeFail ? (codes.filter((code) => code !== 0).pop() ?? 0) : codes[codes.length - 1]!;
  }

  /**
   * Runs in a copy of this shell, as a forked child would; only the process is shared.
   * @param place tells it from the command's other subshells
   */
  async subshell(body: (shell: Shell) => Promise<number>, descriptors: Descriptors = [], place = 0): Promise<number> {
    const subshells = (this.position.current.subshells ??= []);
    const shell = (subshells[place] ??= this.fork(descriptors));
    if (typeof shell === 'number') return shell;
    return (subshells[place] = await shell.runForked(() => body(shell)));
  }

  fork(descriptors: Descriptors): Shell {
    checkFork(this.process.world);
    const shell = new Shell(this.process, this.flavor, this.name, this);
    for (const [number, descriptor] of descriptors) shell.descriptors.set(number, descriptor);
    return shell;
  }

  /** The life of a shell that {@link fork} has made. */
  async runForked(script: () => Promise<number>): Promise<number> {
    const { cgroup } = this.process.world;
    cgroup.subshells++;
    try {
      return await this.runToEnd(script);
    } finally {
      cgroup.subshells--;
      this.process.retain(-this.#retained);
    }
  }

  /** Expansion that fails ends a script. */
  async guarded<T>(expansion: () => Promise<T>): Promise<T> {
    try {
      const result = await expansion();
      this.position.endExpansion();
      return result;
    } catch (error) {
      if (!(error instanceof ExpansionError || error instanceof ArithmeticError)) throw error;
      this.complain(`${this.prefix}${expansionWords(error, this.flavor)}`);
      throw this.interactive ? new ControlFlow('return', 2) : new ProcessExit(2);
    }
  }

  expandAll(words: readonly string[]): Promise<string[]> {
    return this.guarded(async () => {
      const all: string[] = [];
      let size = 0;
      for (const word of words) {
        const declared = DECLARATIONS.has(words[0]!) ? ASSIGNMENT.exec(word) : null;
        const fields = declared
          ? [`${declared[1]}=${await this.#expandValue(declared[2]!)}`]
          : await expandWord(word, this.context());
        for (const field of fields) all.push(field);
        size += sizeOf(fields);
        if (size < 65_536) continue;
        this.process.reserve(size);
        await this.tick();
      }
      return all;
    });
  }

  async #simple(command: Extract<Command, { type: 'simple' }>, frame: Frame): Promise<number> {
    if (frame.at === SIMPLE.waiting) {
      await this.tick();
      this.line = command.line;
      this.substituted = 0;
      frame.at = SIMPLE.expanding;
    }
    const words = (frame.words ??= await this.expandAll(command.words));
    for (const [target, word] of command.assignments.slice(frame.assignments?.length))
      await this.guarded(async () => {
        const name = target.includes('[') ? await expandText(target, this.context()) : target;
        const value = await this.#expandValue(word);
        const assignment = this.#assignment(name, value);
        if (words.length === 0) await assignValue(this, name, value);
        frame.assignments = [...(frame.assignments ?? []), assignment];
      });
    const { assignments = [] } = frame;
    if (frame.at === SIMPLE.expanding && this.options.trace && (words.length > 0 || assignments.length > 0)) {
      this.complain(
        `${await expandText(this.variables.get('PS4') ?? '+ ', this.context())}${[...assignments.map(([name, value]) => `${name}=${value.replace(ARRAY_LITERAL, '')}`), ...words.map((word) => traced(word, this.flavor))].join(' ')}`,
      );
      this.position.endExpansion();
    }
    frame.at = SIMPLE.running;
    if (words.length === 0) {
      const status = this.substituted;
      return this.#withRedirections(command.redirections, async () => (this.status = status));
    }
    if (words[0] === 'exec') return this.#exec(words.slice(1), command.redirections);
    return this.#withRedirections(
      command.redirections,
      async () => {
        this.status = await this.execute(words, assignments);
        if (this.flavor === 'bash' || this.interactive) this.lastArgument = words.at(-1)!;
        return this.status;
      },
      SPECIAL.has(words[0]!),
    );
  }

  async #expandValue(word: string): Promise<string> {
    return word.startsWith('(') ? ARRAY_LITERAL + word : expandText(word, this.context());
  }

  #assignment(name: string, value: string): [string, string] {
    return name.endsWith('+')
      ? [name.slice(0, -1), `${this.variables.get(name.slice(0, -1)) ?? ''}${value}`]
      : [name, value];
  }

  /** Throws out of a script when the variable is read-only. */
  checkWritable(name: string): void {
    if (this.variables.isReadOnly(name)) {
      this.complain(`${this.prefix}${name}: ${this.flavor === 'bash' ? 'readonly variable' : 'is read only'}`);
      throw new ProcessExit(this.flavor === 'bash' ? 1 : 2);
    }
  }

  /** Sets a variable, or in bash an element: `name[subscript]`. */
  assign(reference: string, given: string): void {
    const element = elementOf(this, reference);
    const name = element?.name ?? reference;
    this.checkWritable(name);
    const value = this.variables.isInteger(name) ? String(arithmetic(given, this.context())) : given;
    if (element) this.variables.makeArray(name).set(element.key, value);
    else this.variables.set(name, value);
    if (name === 'SECONDS') this.secondsFrom = this.process.world.clock.now() - (Number(value) || 0) * 1000;
    if (this.options.allExport) this.variables.mark(name, { exported: true });
  }

  async execute(words: readonly string[], assignments: readonly (readonly [string, string])[] = []): Promise<number> {
    const [name = '', ...args] = words;
    const frame = this.position.current;
    const own = frame.body ?? this.functions.get(name);
    // A person's ^C and ^Z must reach the sleep alone: there it is a program.
    const builtin = own || (name === 'sleep' && this.interactive) ? undefined : builtinOf(this.flavor, name);
    if (!own && !builtin)
      return this.spawn(words, this.variables.exported({ PWD: this.cwd, ...Object.fromEntries(assignments) }));
    if (assignments.length > 0 && !frame.hidden) {
      frame.hidden = assignments.map(([key]) => [key, this.variables.get(key) ?? null]);
      for (const [key, value] of assignments) this.assign(key, value);
    }
    // Endless recursion, through functions, eval or source, runs out of memory.
    const callBytes = FRAME_BYTES + sizeOf(args);
    this.process.retain(callBytes);
    try {
      return own ? await this.#call(name, own, args, frame) : await builtin!(this, args);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      this.complain(
        `${this.prefix}${this.flavor === 'ash' ? 'write error' : `${name}: I/O error`}: ${error.message}`.replace(
          /: I\/O error: [^:]*/,
          ': I/O error',
        ),
      );
      return 1;
    } finally {
      this.process.retain(-callBytes);
      if (!SPECIAL.has(name))
        for (const [key, value] of frame.hidden ?? []) this.variables.restore(key, value ?? undefined);
    }
  }

  /** Runs a program and waits for it. */
  async spawn(words: readonly string[], env: Record<string, string>): Promise<number> {
    try {
      const child = (this.position.current.child ??= this.process.world.spawn(words, {
        env,
        cwd: this.cwd,
        stdin: this.input,
        stdout: this.output,
        stderr: this.errors,
        parent: this.process,
        tty: this.descriptors.get(1)?.tty ?? false,
        background: this.process.background,
        descriptors: new Map([...this.descriptors].filter(([number]) => number > 2)),
      }));
      const code = await inForeground(this, child.exited, words.join(' '));
      if (this.process.ended) throw new ProcessExit(137);
      const signal = child.endedBy;
      if (signal === 'SIGINT' && this.process.terminal && this.loops > 0) this.interrupt.isPending = true;
      if (signal && SIGNAL_TEXTS[signal])
        this.complain(
          this.flavor === 'bash' && !this.interactive
            ? `${this.name}: line ${this.line}: ${String(child.pid).padStart(5)} ${SIGNAL_TEXTS[signal]!.padEnd(24)}${words.join(' ')}`
            : SIGNAL_TEXTS[signal]!,
        );
      return code;
    } catch (error) {
      if (!(error instanceof CommandNotFound)) throw error;
      const { text, status } = notFound(this.flavor, this.place, error.command, error.reason);
      this.complain(text);
      return status;
    }
  }

  /** The last command of a script: the shell's process becomes it, as `sh -c` does. */
  async runLast(command: Command): Promise<number> {
    const only =
      command.type === 'list' && command.items.length === 1 && command.items[0]!.then === ';'
        ? command.items[0]!.command
        : command;
    const name = only.type === 'simple' ? (only.words[0] ?? '') : '';
    const isProgram =
      /^[\w./-]+$/.test(name) && !this.functions.has(name) && !builtinOf(this.flavor, name) && name !== 'exec';
    if (only.type !== 'simple' || only.assignments.length > 0 || !this.ownsProcess || !isProgram)
      return this.run(command);
    if (only.words.some(isProcessSubstitution)) return this.run(command);
    this.line = only.line;
    return this.position.within(async (frame) => {
      const isExpanded = frame.words !== undefined;
      const words = (frame.words ??= await this.expandAll(only.words));
      if (this.options.trace && !isExpanded)
        this.complain(`+ ${words.map((word) => traced(word, this.flavor)).join(' ')}`);
      return this.#withRedirections(only.redirections, () => this.become(words));
    });
  }

  async #exec(words: string[], redirections: readonly Redirection[]): Promise<number> {
    if (this.flavor === 'bash' && words[0] === '--') words.shift();
    if (this.flavor === 'bash' && /^(-[acl]|\{\w+\}|\d\d+)$/.test(words[0] ?? ''))
      throw new NotSimulatedError('syntax', `exec ${words[0]}`);
    if (redirections.some(({ target }) => target.startsWith('>(')))
      throw new NotSimulatedError('syntax', 'exec with a process substitution');
    const status = await redirect(this, redirections);
    if (status !== 0) throw new ProcessExit(status);
    if (words.length === 0) return (this.status = 0);
    throw new ProcessExit(await this.become(words, this.flavor === 'dash' ? 'exec: ' : ''));
  }

  /** This process goes on as another program. `who`: whose complaint it is when there is none. */
  async become(words: readonly string[], who = ''): Promise<number> {
    const env = this.variables.exported({ PWD: this.cwd });
    if (!this.ownsProcess) return this.spawn(words, env);
    try {
      const status = await this.process.become(words, {
        env,
        cwd: this.cwd,
        stdin: this.input,
        stdout: this.output,
        stderr: this.errors,
      });
      // The shell was gone from the moment that the program began.
      this.traps.set('EXIT', undefined);
      return status;
    } catch (error) {
      if (!(error instanceof CommandNotFound)) throw error;
      const { text, status } = notFound(this.flavor, this.place, `${who}${error.command}`, error.reason);
      this.complain(text);
      return status;
    }
  }

  async #call(name: string, body: Command, args: string[], frame: Frame): Promise<number> {
    if (!frame.body) {
      frame.body = body;
      frame.outerParameters = this.parameters;
      this.parameters = args;
      this.variables.enterFunction();
      this.frames.push({ name, source: this.frames.at(-1)?.source ?? this.name });
    }
    try {
      return await this.run(body);
    } catch (error) {
      if (error instanceof ControlFlow && error.kind === 'return') return (this.status = error.levels);
      throw error;
    } finally {
      this.variables.leaveFunction();
      this.frames.pop();
      this.parameters = frame.outerParameters!;
    }
  }

  async #withRedirections(
    redirections: readonly Redirection[],
    body: () => Promise<number>,
    isSpecial = false,
  ): Promise<number> {
    if (redirections.length === 0) return body();
    const frame = this.position.current;
    if (!frame.outerDescriptors) {
      frame.outerDescriptors = this.descriptors;
      this.descriptors = new Map(this.descriptors);
    }
    const before = frame.outerDescriptors;
    try {
      if (frame.readers) return this.status;
      const status = await redirect(this, redirections);
      if (status !== 0) {
        if (isSpecial && !this.interactive) throw new ProcessExit(2);
        return (this.status = status);
      }
      return await body();
    } finally {
      const opened = [...this.descriptors.values()].filter(
        (one) => one.finished && ![...before.values()].includes(one),
      );
      this.descriptors = restored(this.descriptors, before);
      // The reader shares this process, and would be cut off by its end.
      for (const { finished } of (frame.readers ??= opened)) await finished;
    }
  }

  resolve(path: string): string {
    return path.startsWith('/') ? path : `${this.cwd === '/' ? '' : this.cwd}/${path}`;
  }

  context(): ExpansionContext {
    return contextOf(this);
  }

  /** Waits for processes; a trapped signal ends the wait with its number. */
  async waitFor(processes: readonly Process[]): Promise<number> {
    const result = await this.traps.interruptible(Promise.all(processes.map((process) => process.exited)));
    if (this.process.ended) throw new ProcessExit(137);
    return typeof result === 'number' ? result : (result[result.length - 1] ?? 0);
  }

  /** On the way back to its position, a shell enters only the trap that it was in. */
  get #hasTrapToRun(): boolean {
    const { restored } = this.position;
    return restored ? restored.isTrap === true : this.traps.isPending;
  }

  #runTraps(): Promise<void> {
    return this.position.within(async (frame) => {
      frame.isTrap = true;
      const status = (frame.status ??= this.status);
      for (frame.text ??= this.traps.take(); frame.text !== undefined; frame.text = this.traps.take()) {
        await this.runScript(frame.text);
        this.status = status;
      }
    });
  }

  changeDirectory(path: string): void {
    this.cwd = normalize(path);
    this.process.cwd = this.cwd;
  }
}
