import type { PodNetworkFacts } from '../../contracts/inspection/node-facts.ts';

export const CNI_FOLDER = '/etc/cni/net.d';

/** The runtime loads the first file by name, which must name at least one plug-in. models containerd/go-cni: loadFromConfDir */
export function podNetworkIn(files: readonly string[], read: (path: string) => string): PodNetworkFacts {
  const [first] = files.filter((name) => /\.(conf|conflist|json)$/.test(name)).sort();
  return first !== undefined && isValid(first, read) ? { files, usedFile: first } : { files, invalidFile: first };
}

function isValid(name: string, read: (path: string) => string): boolean {
  try {
    const config = JSON.parse(read(`${CNI_FOLDER}/${name}`)) as { type?: string; plugins?: { type?: string }[] };
    const plugins = name.endsWith('.conflist') ? (config.plugins ?? []) : [config];
    return plugins.length > 0 && plugins.every(({ type }) => type);
  } catch {
    return false;
  }
}
