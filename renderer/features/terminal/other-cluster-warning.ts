import type { ShellStatus } from '../../../app/contracts/ipc/terminals.ts';

/** Undefined while another banner says that the whole terminal uses another kubeconfig or context. */
export function otherClusterWarning({ otherCommand, kubeconfig, otherContext }: ShellStatus): string | undefined {
  if (!otherCommand || kubeconfig || otherContext) return undefined;
  return `${otherCommand.tool} used “${otherCommand.target}” instead of the lab cluster.`;
}
