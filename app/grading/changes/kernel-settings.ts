// What a node's files set at boot. It is compared by setting, because any file of the directory may hold it.
import type { Fields } from './decided-fields.ts';

type ReadFiles = (root: string) => Iterable<readonly [path: string, text: string]>;

const SYSCTL = '/etc/sysctl.d';
const MODULES = '/etc/modules-load.d';

/** In the order of sysctl.d(5), so that a later line wins. */
function linesOf(read: ReadFiles, directory: string, lastFile: string): string[] {
  const files = [...read(directory)].filter(([path]) => /^[^/]+\.conf$/.test(path.slice(directory.length + 1)));
  return [...files.sort(([one], [other]) => (one < other ? -1 : 1)), ...read(lastFile)]
    .flatMap(([, text]) => text.split('\n').map((line) => line.trim()))
    .filter((line) => /^[^#;]/.test(line));
}

/** The kernel parameters and the modules, each by the path of their directory. */
export function kernelSettings(read: ReadFiles): Record<string, Fields> {
  const parameters = linesOf(read, SYSCTL, '/etc/sysctl.conf').flatMap((line): [string, string][] => {
    const [name = '', value] = line.split(/\s*=\s*/);
    return value === undefined ? [] : [[name.replace(/^-/, '').replaceAll('/', '.'), value]];
  });
  const modules = linesOf(read, MODULES, '/etc/modules').map((name): [string, boolean] => [name, true]);
  return { [SYSCTL]: Object.fromEntries(parameters), [MODULES]: Object.fromEntries(modules) };
}
