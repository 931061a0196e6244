import type { Destination } from './other-cluster.ts';

/** A command that starts a wrapper, perhaps after some variables. `sudo kubectl` can pass it by. */
const WRAPPED_COMMAND = /^\s*(?:\w+=\S*\s+)*(?:kubectl|k|helm)\s/;
const KUBECONFIG = /(?:KUBECONFIG\s*\+?=\s*|--kubeconfig[= ]+|\bset(?: +-\S+)* +KUBECONFIG +)["']?([^\s;"']*)/gi;
const CONTEXT = /(?:(?:--|--kube-|use-)context[= ]+|HELM_KUBECONTEXT\s*=\s*)["']?([^\s;"']*)/g;
const SERVER =
  /(?:(?:kubectl|\bk|helm)\b.*\s--(?:server|kube-apiserver)[= ]+|HELM_KUBEAPISERVER\s*=\s*)["']?([^\s;"']*)/g;

/**
 * Where a line may lead if no wrapper reports it: on Windows, and with other programs, as in `KUBECONFIG=work stern`.
 * This is a guess, so it only keeps output from being saved.
 */
export function typedDestinations(line: string, chosen: Destination, platform: string): Destination[] {
  const commands = line.split(/[;&|(\n]/).filter((command) => platform === 'win32' || !WRAPPED_COMMAND.test(command));
  const named = (pattern: RegExp): string[] =>
    [...commands.join(';').matchAll(pattern)].flatMap(([, value]) => value || []);
  const kubeconfigs = named(KUBECONFIG);
  return [
    ...kubeconfigs.map((kubeconfig) => ({ ...chosen, kubeconfig })),
    ...named(CONTEXT).map((context) => ({ ...chosen, kubeconfig: kubeconfigs[0] ?? chosen.kubeconfig, context })),
    ...named(SERVER).map((server) => ({ ...chosen, server })),
  ];
}
