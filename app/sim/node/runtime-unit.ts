import { remembered } from '../../base/collections/index.ts';
import type { NotSimulated } from '../../contracts/explain/not-simulated.ts';
import type { Runtimes } from '../container-runtime/engine/runtimes.ts';
import {
  CONTAINERD_CONFIG_FILE,
  ContainerdConfigError,
  readContainerdConfig,
  type ContainerdConfig,
} from './containerd-config.ts';
import type { Finding, ReadText } from './units.ts';
import type { LogEntry } from '../machinery/logging/formats.ts';

const PROGRAM_FOLDERS = ['/usr/local/sbin', '/usr/local/bin', '/usr/sbin', '/usr/bin'];

/** Every node of a large cluster starts at once, with the same file. A text: why it does not start. */
const configOf = remembered(4, (text): ContainerdConfig | string => {
  try {
    return readContainerdConfig(text);
  } catch (error) {
    if (error instanceof ContainerdConfigError) return error.message;
    throw error;
  }
});

/** What its file keeps containerd from: running at all, or serving the kubelet. */
export function runtimeFinding(read: ReadText): Finding | undefined {
  const config = configOf(read(CONTAINERD_CONFIG_FILE) ?? '');
  if (typeof config === 'string') return { lastWords: config, format: (words) => `containerd: ${words}` };
  return config.criProblem && { complaints: [config.criProblem] };
}

/** containerd has started, and reads its file. @returns what it overlooks, and what is not simulated */
export function configureRuntime(
  runtimes: Runtimes,
  read: ReadText,
): { warnings: LogEntry[]; ignored: NotSimulated[] } {
  const config = configOf(read(CONTAINERD_CONFIG_FILE) ?? '');
  if (typeof config === 'string') return { warnings: [], ignored: [] };
  runtimes.use(config.runtimes, (program) =>
    PROGRAM_FOLDERS.some((folder) => read(`${folder}/${program}`) !== undefined),
  );
  return {
    warnings: [...config.warnings],
    ignored: config.ignored.map((value) => ({ kind: 'field', what: `the containerd setting ${value}` })),
  };
}
