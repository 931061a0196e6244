export const CNI_FOLDER = '/etc/cni/net.d';

/** The runtime loads the first file by name, which must name at least one plug-in. models containerd/go-cni: loadFromConfDir */
export function usedCniFile(names: readonly string[], read: (path: string) => string): string | undefined {
  const [first] = names.filter((name) => /\.(conf|conflist|json)$/.test(name)).sort();
  if (first === undefined) return undefined;
  try {
    const config = JSON.parse(read(`${CNI_FOLDER}/${first}`)) as { type?: string; plugins?: { type?: string }[] };
    const plugins = first.endsWith('.conflist') ? (config.plugins ?? []) : [config];
    return plugins.length > 0 && plugins.every(({ type }) => type) ? first : undefined;
  } catch {
    return undefined;
  }
}
