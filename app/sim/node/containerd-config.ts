import { parse, TomlError } from 'smol-toml';
import { isRecord } from '../machinery/objects.ts';
import type { SettingState } from '../settings/flag-table.ts';
import type { LogEntry } from '../machinery/logging/formats.ts';

export const CONTAINERD_CONFIG_FILE = '/etc/containerd/config.toml';
const RUNTIME_PLUGIN = 'io.containerd.cri.v1.runtime';
/** Up to version 2 of the file, this plug-in had all settings of the CRI. */
const GRPC_PLUGIN = 'io.containerd.grpc.v1.cri';
const MISPLACED_RUNTIMES: LogEntry = {
  level: 'warning',
  place: '',
  message: 'Ignoring unknown key in TOML for plugin',
  fields: {
    error: 'strict mode: fields in the document are missing in the target struct',
    key: 'containerd runtimes',
    plugin: GRPC_PLUGIN,
  },
};
const RUNC = 'io.containerd.runc.v2';

/** By the path of a value. The first that matches decides, and one that none matches is not simulated. */
const STATES: readonly (readonly [RegExp, SettingState])[] = [
  [/^(version|disabled_plugins)=/, 'obeyed'],
  [/\.containerd\.(default_runtime_name|runtimes\.[^.]+\.runtime_type)=/, 'obeyed'],
  [/^(debug|metrics|timeouts|cgroup|oom_score|temp|grpc\.max_\w+|grpc\.[ug]id|ttrpc)[.=]/, 'harmless'],
  [/\.(max_concurrent_downloads|discard_unpacked_layers|stats_collect_period|stream_\w+|TypeUrl)=/, 'harmless'],
  [
    /^(root=\/var\/lib\/containerd|state=\/run\/containerd|grpc\.address=\/run\/containerd\/containerd\.sock)$/,
    'harmless',
  ],
  [/\.(snapshotter=overlayfs|SystemdCgroup=true|sandbox(_image)?=registry\.k8s\.io\/pause:[\d.]+)$/, 'harmless'],
  [/\.(bin_dirs?=\/opt\/cni\/bin|conf_dir=\/etc\/cni\/net\.d)$|=$/, 'harmless'],
];

export interface ContainerdConfig {
  /** The `runtime_type` by handler; the empty name is the default. */
  readonly runtimes: ReadonlyMap<string, string>;
  /** It runs, but serves no CRI, and logs this. */
  readonly criProblem?: LogEntry | undefined;
  /** What a real one logs about mistakes that it overlooks. */
  readonly warnings: readonly LogEntry[];
  /** Paths of values that are not simulated. */
  readonly ignored: readonly string[];
}

/** Its message is containerd's. */
export class ContainerdConfigError extends Error {}

type Table = Readonly<Record<string, unknown>>;

const tableAt = (value: unknown, ...keys: readonly string[]): Table =>
  keys.reduce<Table>((table, key) => (isRecord(table[key]) ? table[key] : {}), isRecord(value) ? value : {});

/** models containerd/cmd/containerd/server/config: LoadConfig @throws ContainerdConfigError */
export function readContainerdConfig(text = ''): ContainerdConfig {
  const file = parseFile(text);
  const version = Number(file['version'] ?? 1);
  const disabled = [file['disabled_plugins'] ?? []].flat().map(String);
  checkPluginNames(version, disabled, Object.keys(tableAt(file, 'plugins')));
  const plugin = version === 3 ? RUNTIME_PLUGIN : GRPC_PLUGIN;
  const section = tableAt(file, 'plugins', plugin, 'containerd');
  const runtimes = new Map([['runc', RUNC]]);
  for (const name of Object.keys(tableAt(section, 'runtimes'))) {
    const type = tableAt(section, 'runtimes', name)['runtime_type'];
    if (typeof type === 'string' || name !== 'runc') runtimes.set(name, typeof type === 'string' ? type : '');
  }
  const defaultName = typeof section['default_runtime_name'] === 'string' ? section['default_runtime_name'] : 'runc';
  const isMisplaced = version === 3 && 'containerd' in tableAt(file, 'plugins', GRPC_PLUGIN);
  return {
    runtimes: new Map([['', runtimes.get(defaultName) ?? RUNC], ...runtimes]),
    criProblem: criProblem(disabled, runtimes.has(defaultName) ? undefined : defaultName),
    warnings: isMisplaced ? [MISPLACED_RUNTIMES] : [],
    ignored: [...valuesIn(file)].filter((value) => !STATES.some(([pattern]) => pattern.test(value))),
  };
}

function parseFile(text: string): Table {
  try {
    return parse(text);
  } catch (error) {
    if (!(error instanceof TomlError)) throw error;
    const reason = error.message.split('\n')[0]!.replace('Invalid TOML document: ', '');
    throw new ContainerdConfigError(
      `failed to unmarshal TOML at row ${error.line} column ${error.column}: toml: ${reason}`,
    );
  }
}

function checkPluginNames(version: number, disabled: readonly string[], configured: readonly string[]): void {
  const refuse = (problem: string): Error =>
    new ContainerdConfigError(`failed to load TOML from ${CONTAINERD_CONFIG_FILE}: ${problem}`);
  if (!(version <= 3))
    throw refuse(`expected containerd config version equal to or less than \`3\`, got \`${version}\``);
  if (version < 2) return;
  const isShort = (name: string): boolean => name.split('.').length < 4;
  const [short, key] = [disabled.find(isShort), configured.find(isShort)];
  if (short) throw refuse(`invalid disabled plugin URI "${short}" expect io.containerd.x.vx`);
  if (key) throw refuse(`invalid plugin key URI "${key}" expect io.containerd.x.vx`);
}

function criProblem(disabled: readonly string[], missingDefault: string | undefined): LogEntry | undefined {
  const off = disabled.find((name) => /^cri$|\.cri$|\.cri\./.test(name));
  if (off) return { level: 'info', place: '', message: 'skip loading plugin', fields: { id: off } };
  if (missingDefault === undefined) return undefined;
  const error = `invalid plugin config: no corresponding runtime configured in \`containerd.runtimes\` for \`containerd\` \`default_runtime_name = "${missingDefault}"`;
  return { level: 'warning', place: '', message: 'failed to load plugin', fields: { error, id: RUNTIME_PLUGIN } };
}

/** `path.of.key=value` */
function* valuesIn(table: Table, prefix = ''): Generator<string> {
  for (const [key, value] of Object.entries(table)) {
    if (isRecord(value)) yield* valuesIn(value, `${prefix}${key}.`);
    else yield `${prefix}${key}=${String(value)}`;
  }
}
