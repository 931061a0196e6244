import { spawnSync } from 'node:child_process';
import { connect } from 'node:net';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { withUsersNodeOptions } from '../../base/programs/node-options.ts';
import type { EditOutcome } from '../../contracts/ipc/editor.ts';

type Environment = Readonly<Record<string, string | undefined>>;

/** `lab edit [--wait] FILE`, which is also the KUBE_EDITOR of Orrery's terminals. Returns the exit code. */
export async function editCommand(args: readonly string[], environment: Environment): Promise<number> {
  const [name, ...extra] = args.filter((word) => word !== '--wait');
  if (!name || name.startsWith('-') || extra.length > 0) return fail('usage: lab edit FILE [--wait]');
  const file = path.resolve(name);
  const { EDITOR, ORRERY_STARTUP_EDITOR, ORRERY_STARTUP_KUBE_EDITOR, ORRERY_EDITOR_SOCKET } = environment;
  // An EDITOR that was set at the prompt is meant for this edit.
  if (EDITOR && EDITOR !== ORRERY_STARTUP_EDITOR) return runEditor(EDITOR, file);
  const ownEditor = ORRERY_STARTUP_KUBE_EDITOR || EDITOR || (process.platform === 'win32' ? 'notepad' : 'vi');
  if (!ORRERY_EDITOR_SOCKET) return runEditor(ownEditor, file);

  const { outcome, message } = await askWindow(ORRERY_EDITOR_SOCKET, file, args.includes('--wait'));
  if (outcome === 'done') return 0;
  if (outcome === 'failed') return fail(message ?? 'the editor could not open the file');
  return runEditor(outcome === 'vim' ? 'vim' : ownEditor, file);
}

async function askWindow(
  address: string,
  file: string,
  wait: boolean,
): Promise<{ outcome: EditOutcome; message?: string }> {
  const showsHint = wait && process.stderr.isTTY;
  if (showsHint) process.stderr.write('Waiting for the editor…');
  try {
    const socket = connect(address);
    socket.write(`${JSON.stringify({ file, wait })}\n`);
    return JSON.parse(await text(socket)) as { outcome: EditOutcome };
  } catch {
    return { outcome: 'failed', message: 'the editor does not answer. Is Orrery running?' };
  } finally {
    if (showsHint) process.stderr.write('\r\x1b[K');
  }
}

/** `editor` is a command line, such as `code --wait`. The file's name never becomes part of it. */
function runEditor(editor: string, file: string): number {
  if (/^lab edit\b/.test(editor)) return fail('EDITOR must name an editor other than lab edit');
  const argument = process.platform === 'win32' ? '"%ORRERY_FILE%"' : '"$ORRERY_FILE"';
  const env = { ...withUsersNodeOptions(process.env), ELECTRON_RUN_AS_NODE: undefined, ORRERY_FILE: file };
  const { status } = spawnSync(`${editor} ${argument}`, { shell: true, stdio: 'inherit', env });
  return status === 127 ? fail(`${editor} is not installed. Choose another editor in Settings.`) : (status ?? 1);
}

function fail(message: string): number {
  process.stderr.write(`lab: ${message}\n`);
  return 1;
}
