import type { ShellStatus } from '../contracts/ipc/index.ts';
import { readKubeconfig, serverIn } from './kubeconfig.ts';

/**
 * Notices when the lab's own kubeconfig points at another server. Commands such as `kind create cluster` and
 * `aws eks update-kubeconfig` add a context to whatever KUBECONFIG names, and switch to it.
 */
export class ContextWatch {
  /** By file: the context that was current when it was first read. */
  readonly #labContexts = new Map<string, string>();

  check(file: string): ShellStatus['otherContext'] {
    const config = readKubeconfig(file);
    const current = config?.['current-context'];
    if (!config || !current) return undefined;
    const lab = this.#labContexts.get(file) ?? current;
    this.#labContexts.set(file, lab);
    return serverIn(config, current) === serverIn(config, lab) ? undefined : { current, lab };
  }

  labServer(file: string): string | undefined {
    const config = readKubeconfig(file);
    return config && serverIn(config, this.#labContexts.get(file) ?? config['current-context']);
  }
}
