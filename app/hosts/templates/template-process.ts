import { spawn, type ChildProcess } from 'node:child_process';
import { on } from 'node:events';
import { constants, setPriority } from 'node:os';
import type { Disposable } from '../../base/lifecycle/index.ts';
import { stderrLog } from '../../base/log/index.ts';
import { reasonOf } from '../../shared/defect.ts';
import type { TemplateSpec } from '../../sim/assembly/cluster-templates.ts';
import type { Image } from '../../sim/durability/image.ts';
import { decodeTemplate } from './template-bytes.ts';

/**
 * Builds cluster templates in a process of low priority, which ends after the last one. Each takes about a second. On the
 * cluster host's thread, they would either delay the learner, or not be ready for one who keeps that thread busy.
 */
export class TemplateProcess implements Disposable {
  readonly #runtime: string;
  readonly #program: readonly string[];
  readonly #priority: number;
  #child: ChildProcess | undefined;
  #isDisposed = false;

  /** @param program the arguments with which `runtime` runs `build-templates.ts` */
  constructor(
    runtime: string,
    program: readonly string[],
    priority: number = constants.priority.PRIORITY_BELOW_NORMAL,
  ) {
    this.#runtime = runtime;
    this.#program = program;
    this.#priority = priority;
  }

  /** A `TemplateBuilder`, for one caller at a time. It ends early if its process is killed. */
  async *build(specs: readonly TemplateSpec[]): AsyncGenerator<Image> {
    if (this.#isDisposed) return;
    const child = (this.#child = spawn(this.#runtime, [...this.#program, JSON.stringify(specs)], {
      env: { ...process.env, ELECTRON_RUN_AS_NODE: '1', NODE_OPTIONS: undefined },
      stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
      serialization: 'advanced',
      windowsHide: true,
    }));
    lowerPriority(child, this.#priority);
    try {
      for await (const [bytes] of on(child, 'message', { close: ['close'] })) yield decodeTemplate(bytes as Buffer);
    } finally {
      child.kill();
    }
    if (child.exitCode) throw new Error(`The process that builds cluster templates exited with ${child.exitCode}.`);
  }

  dispose(): void {
    this.#isDisposed = true;
    this.#child?.kill();
  }
}

function lowerPriority({ pid }: ChildProcess, priority: number): void {
  try {
    if (pid) setPriority(pid, priority);
  } catch (error) {
    // The system refuses if Orrery itself runs at a still lower priority.
    stderrLog.info(`Cluster templates are built at the app's own priority: ${reasonOf(error)}`);
  }
}
