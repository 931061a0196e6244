import { readFileSync, statSync } from 'node:fs';
import * as z from 'zod';
import { readYaml } from '../base/yaml/read-yaml.ts';

const named = z.object({ name: z.string() });
const schema = z.object({
  'current-context': z.string().nullish(),
  contexts: z.array(named.extend({ context: z.object({ cluster: z.string().nullish() }).nullish() })).nullish(),
  clusters: z.array(named.extend({ cluster: z.object({ server: z.string().nullish() }).nullish() })).nullish(),
});

export type Kubeconfig = z.infer<typeof schema>;

/** Undefined if it is missing or broken, or no plain file: reading a pipe would wait, or take kubectl's input. */
export function readKubeconfig(file: string): Kubeconfig | undefined {
  try {
    return statSync(file).isFile() ? schema.parse(readYaml(readFileSync(file)).value ?? {}) : undefined;
  } catch {
    return undefined;
  }
}

/** @param cluster takes the place of the context's own */
export function serverIn(config: Kubeconfig, context?: string | null, cluster?: string): string | undefined {
  const wanted = cluster || config.contexts?.find(({ name }) => name === context)?.context?.cluster;
  return config.clusters?.find(({ name }) => name === wanted)?.cluster?.server ?? undefined;
}
