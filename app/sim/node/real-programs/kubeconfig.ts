import { readYaml, YamlError } from '../../../base/yaml/read-yaml.ts';
import { parentOf } from '../../linux/filesystem/filesystem.ts';
import type { FileCopies } from './file-copies.ts';
import { CommandError, refusal } from './refusal.ts';

type Fields = Readonly<Record<string, unknown>>;
type Section = 'cluster' | 'context' | 'user';

/** Only these reach the real program. */
const KEPT_FIELDS: Readonly<Record<Section, readonly string[]>> = {
  cluster: ['server', 'certificate-authority-data', 'insecure-skip-tls-verify', 'tls-server-name'],
  context: ['cluster', 'user', 'namespace'],
  user: ['client-certificate-data', 'client-key-data', 'token', 'username', 'password', 'as', 'as-uid', 'as-groups'],
};
const PATH_FIELDS = ['certificate-authority', 'client-certificate', 'client-key', 'tokenFile'];
const REFUSED_FIELDS = ['exec', 'auth-provider', 'proxy-url'];

export interface Kubeconfig {
  readonly path: string;
  readonly currentContext: string;
  readonly entries: Readonly<Record<Section, readonly { readonly name: string; readonly fields: Fields }[]>>;
}

const asFields = (value: unknown): Fields => (typeof value === 'object' && value !== null ? (value as Fields) : {});
const asText = (value: unknown): string => (typeof value === 'string' ? value : '');

/** The files that kubectl would read: the flag, else KUBECONFIG, else the default. */
export function kubeconfigPaths(
  copies: FileCopies,
  flag: string | undefined,
  env: Readonly<Record<string, string>>,
): string[] {
  const listed = flag ? [flag] : (env['KUBECONFIG'] ?? '').split(':').filter(Boolean);
  const typed = listed.length > 0 ? listed : [`${env['HOME'] ?? '/root'}/.kube/config`];
  return [...new Set(typed.map((path) => copies.resolve(path)))];
}

/**
 * Writes a checked copy of each file that exists, with the certificates and keys that it names. The program is told of
 * no other, since a disk that ignores case could answer a missing name with an unchecked file.
 */
export function provideKubeconfigs(copies: FileCopies, paths: readonly string[]): Kubeconfig[] {
  const existing = paths.filter((path) => copies.files.isFile(path));
  // With none, `kubectl config` creates the last one.
  const configs = (existing.length > 0 ? existing : paths.slice(-1)).map((path) => read(copies, path));
  for (const { path, currentContext, entries } of configs) {
    // On Windows, it separates the files in KUBECONFIG.
    if (path.includes(';')) throw refusal(`the file name "${path}"`);
    const lists = Object.entries(entries).map(([section, list]) => [
      `${section}s`,
      list.map(({ name, fields }) => ({ name, [section]: fields })),
    ]);
    const file = { apiVersion: 'v1', kind: 'Config', 'current-context': currentContext, ...Object.fromEntries(lists) };
    copies.put(path, JSON.stringify(file), { isKubeconfig: true });
  }
  return configs;
}

function read(copies: FileCopies, path: string): Kubeconfig {
  const file = parse(copies, path);
  const entriesOf = (section: Section): Kubeconfig['entries'][Section] =>
    [file[`${section}s`] ?? []].flat().map((entry: unknown) => ({
      name: asText(asFields(entry)['name']),
      fields: checkedFields(copies, path, section, asFields(asFields(entry)[section])),
    }));
  return {
    path,
    currentContext: asText(file['current-context']),
    entries: { cluster: entriesOf('cluster'), context: entriesOf('context'), user: entriesOf('user') },
  };
}

function parse(copies: FileCopies, path: string): Fields {
  const problem = (text: string): CommandError => new CommandError(`error loading config file "${path}": ${text}`);
  if (copies.files.isDirectory(path)) throw problem(`read ${path}: is a directory`);
  if (!copies.files.isFile(path)) return {};
  try {
    const { value = {} } = readYaml(copies.files.read(path));
    if (typeof value !== 'object') throw problem("couldn't get version/kind; json parse error");
    return asFields(value);
  } catch (error) {
    throw error instanceof YamlError ? problem(`yaml: ${error.message}`) : error;
  }
}

function checkedFields(copies: FileCopies, path: string, section: Section, fields: Fields): Fields {
  const checked: Record<string, unknown> = {};
  for (const [name, value] of Object.entries(fields)) {
    if (REFUSED_FIELDS.includes(name) && value) throw refusal(`"${name}" in the kubeconfig ${path}`);
    if (KEPT_FIELDS[section].includes(name)) checked[name] = value;
    if (!PATH_FIELDS.includes(name) || asText(value) === '') continue;
    copies.copy(copies.resolve(asText(value), parentOf(path)), 0);
    checked[name] = copies.argumentFor(asText(value), parentOf(path));
  }
  return checked;
}

/** The server that the files and flags choose. The first file that sets a value wins. */
export function chosenServer(
  configs: readonly Kubeconfig[],
  flags: { readonly context: string | undefined; readonly cluster: string | undefined },
): string | undefined {
  const find = (section: Section, name: string | undefined): Fields =>
    configs.flatMap(({ entries }) => entries[section]).find((entry) => entry.name === name)?.fields ?? {};
  const context = flags.context || configs.find(({ currentContext }) => currentContext)?.currentContext;
  const cluster = flags.cluster || asText(find('context', context)['cluster']);
  return asText(find('cluster', cluster)['server']) || undefined;
}
