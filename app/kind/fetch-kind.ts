import { existsSync } from 'node:fs';
import { runCommand } from './command.ts';

type RunOptions = Omit<Parameters<typeof runCommand>[2], 'input'>;

/**
 * Downloads the pinned kind unless that version is there. `npm start` and the `orrery` command pass the program that
 * does so in ORRERY_FETCH_KIND; installers bundle kind instead.
 */
async function fetchKind(options: RunOptions): Promise<void> {
  const fetcher = options.environment['ORRERY_FETCH_KIND'];
  if (!fetcher) return;
  const [command, ...args] = JSON.parse(fetcher) as [string, ...string[]];
  const { code, output } = await runCommand(command, args, options);
  if (code !== 0) throw new Error(output.trim().split('\n').at(-1));
}

/** The kind to run. If any is there, only creating a cluster is worth a download, and a failed one is no obstacle. */
export async function kindProgram(
  { kind, fallbackKind }: { readonly kind: string; readonly fallbackKind?: string | undefined },
  isCreation: boolean,
  options: RunOptions,
): Promise<string> {
  const present = existsSync(kind) ? kind : fallbackKind;
  if (present && !isCreation) return present;
  try {
    await fetchKind(options);
    return kind;
  } catch (error) {
    if (present && !options.signal?.aborted) return present;
    throw error;
  }
}
