import { runInNewContext } from 'node:vm';
import type { Jq } from 'jq-wasm/inline';
import { NotSimulatedError } from '../../../linux/processes/not-simulated.ts';

export interface JqResult {
  /** Without leading and trailing white space. */
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
}

/** Real time. jq runs on the cluster's thread and cannot yield. */
const TIMEOUT_MS = 1_000;
/** A filter that got less of the processor than this was held up by a busy computer, and is not to blame. */
const FAIR_SHARE_MS = 750;

/** Emscripten stores jq's exit code as that of this process. */
function keepingExitCode(run: () => JqResult): JqResult {
  const { exitCode } = process;
  try {
    return run();
  } finally {
    process.exitCode = exitCode;
  }
}

async function load(): Promise<Jq> {
  const jq = await (await import('jq-wasm/inline')).loadJq();
  // The first run loads Node's crypto, which stays broken if the time limit interrupts that.
  keepingExitCode(() => jq.raw('null', '.'));
  return jq;
}

let engine: ReturnType<typeof load> | undefined;

/** The real jq, compiled to WebAssembly. It sees only this input: no files, and no environment of the learner's. */
export async function runJq(
  input: string,
  filter: string,
  flags: readonly string[],
  timeout = TIMEOUT_MS,
): Promise<JqResult> {
  const jq = await (engine ??= load());
  const started = process.cpuUsage();
  try {
    const run = (): JqResult => jq.raw(input, filter, [...flags]);
    return keepingExitCode(() => runInNewContext('run()', { run }, { timeout }) as JqResult);
  } catch (error) {
    engine = undefined;
    const { user, system } = process.cpuUsage(started);
    const isTimeUp = (error as NodeJS.ErrnoException).code === 'ERR_SCRIPT_EXECUTION_TIMEOUT';
    if (isTimeUp && (user + system) / 1_000 < FAIR_SHARE_MS) return runJq(input, filter, flags, timeout * 2);
    throw new NotSimulatedError('limit', 'a filter that needs this much time or memory', 'Use a smaller input.');
  }
}
