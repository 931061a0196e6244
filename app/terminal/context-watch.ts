import { readFileSync } from 'node:fs';
import * as z from 'zod';
import { readYaml } from '../base/yaml/read-yaml.ts';
import type { ShellStatus } from '../contracts/ipc/index.ts';

const kubeconfigSchema = z.object({
  'current-context': z.string(),
  contexts: z.array(z.object({ name: z.string(), context: z.object({ cluster: z.string() }) })),
  clusters: z.array(z.object({ name: z.string(), cluster: z.object({ server: z.string() }) })),
});

/**
 * Notices when the lab's own kubeconfig points at another server. Commands such as `kind create cluster` and
 * `aws eks update-kubeconfig` add a context to whatever KUBECONFIG names, and switch to it.
 */
export class ContextWatch {
  /** By file: the context that was current when it was first read. */
  readonly #labContexts = new Map<string, string>();

  check(file: string): ShellStatus['otherContext'] {
    const config = readKubeconfig(file);
    if (!config) return undefined;
    const current = config['current-context'];
    const lab = this.#labContexts.get(file) ?? current;
    this.#labContexts.set(file, lab);
    return serverIn(config, current) === serverIn(config, lab) ? undefined : { current, lab };
  }
}

/** Of a context in a kubeconfig file, by default the current one. */
export function serverOf(file: string, context?: string): string | undefined {
  const config = readKubeconfig(file);
  return config && serverIn(config, context ?? config['current-context']);
}

function serverIn(config: z.infer<typeof kubeconfigSchema>, context: string): string | undefined {
  const cluster = config.contexts.find(({ name }) => name === context)?.context.cluster;
  return config.clusters.find(({ name }) => name === cluster)?.cluster.server;
}

/** A missing or broken file reaches no cluster, and kubectl says so itself. */
function readKubeconfig(file: string): z.infer<typeof kubeconfigSchema> | undefined {
  try {
    return kubeconfigSchema.parse(readYaml(readFileSync(file)).value);
  } catch {
    return undefined;
  }
}
