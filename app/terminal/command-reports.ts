import { readdirSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import type { Destination } from './other-cluster.ts';

/** What the wrapper wrote as it started kubectl or helm. */
export interface ReportedCommand {
  /** Of its terminal. Undefined in tmux and screen. */
  readonly nonce: string | undefined;
  readonly pid: number;
  readonly tool: string;
  readonly destination: Destination;
}

const PREFIX = 'command-';

/** Reads and deletes the reports that are complete. */
export function takeReportedCommands(folder: string): ReportedCommand[] {
  return namesIn(folder).flatMap((name) => {
    if (!name.startsWith(PREFIX)) return [];
    const file = path.join(folder, name);
    const fields = readFileSync(file, 'utf8').split('\0');
    const [nonce, tool = '', cwd = '', kubeconfig = '', context, cluster, server, end] = fields;
    if (end === undefined) return [];
    rmSync(file);
    const destination = { cwd, kubeconfig, context, cluster, server };
    return { nonce: nonce || undefined, pid: Number(name.slice(PREFIX.length)), tool, destination };
  });
}

/** The system may clear old temporary folders. */
function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}
