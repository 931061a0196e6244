import path from 'node:path';
import type { ShellStatus } from '../contracts/ipc/index.ts';
import { serverOf } from './context-watch.ts';

export interface CommandSetting {
  readonly status: ShellStatus;
  /** Undefined at a prompt. */
  readonly commandLine: string | undefined;
  readonly labKubeconfig: string;
}

const NAMED_KUBECONFIG = /(?:KUBECONFIG\s*\+?=\s*|--kubeconfig[= ]+|\bset(?: +-\S+)* +KUBECONFIG +)["']?([^\s;"']*)/gi;
const NAMED_CONTEXT = /(?:--|--kube-|use-)context[= ]+["']?([^\s;"']*)/g;
const NAMES_SERVER = /\b(?:kubectl|k|helm)\b.*\s(?:--server|--kube-apiserver)[= ]|HELM_KUBE(?:APISERVER|CONTEXT)\s*=/;

/**
 * Whether a terminal's output may come from another cluster than the lab's. A kubeconfig counts as the lab's only if it
 * can be read and names the same server, as one that a chapter has the learner write does.
 */
export function mayReachOwnCluster({ status, commandLine = '', labKubeconfig }: CommandSetting): boolean {
  if (status.unguarded || status.otherContext || NAMES_SERVER.test(commandLine)) return true;
  const named = (pattern: RegExp): string[] => [...commandLine.matchAll(pattern)].map(([, value = '']) => value);
  const chosenFiles = [status.kubeconfig ?? '', ...named(NAMED_KUBECONFIG)].filter(Boolean);
  const contexts = named(NAMED_CONTEXT);
  if (chosenFiles.length === 0 && contexts.length === 0) return false;
  const labServer = serverOf(labKubeconfig);
  return (chosenFiles.length > 0 ? chosenFiles : [labKubeconfig]).some((file) =>
    (contexts.length > 0 ? contexts : [undefined]).some((context) => {
      const server = serverOf(path.resolve(status.cwd ?? '', file), context);
      return server === undefined || server !== labServer;
    }),
  );
}
