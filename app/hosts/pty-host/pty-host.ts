// The utility process that owns the learner's shells. Wiring only.
import { release } from 'node:os';
import { spawn } from '@lydell/node-pty';
import { RealClock } from '../../base/clock/index.ts';
import { plainReason } from '../../base/errors/index.ts';
import { terminalLayout } from '../../contracts/ipc/terminal-validators.ts';
import type { TerminalFolders } from '../../terminal/environment.ts';
import { SavedState } from '../../terminal/saved-state.ts';
import { TerminalSessions } from '../../terminal/sessions.ts';
import { installedShells } from '../../terminal/shell.ts';
import type { HostPort } from '../protocol/messages.ts';
import { serve } from '../protocol/serve.ts';
import { serveEditor } from './editor-handlers.ts';

export interface PtyHostConfig {
  readonly folders: TerminalFolders;
  readonly workspaces: string;
}

/** How long a change of workspace waits for the old shells to end. */
const LEAVE_LIMIT_MS = 300;

const port = (process as unknown as { parentPort: HostPort }).parentPort;
const system = { environment: process.env, platform: process.platform };
const windowsBuild = process.platform === 'win32' ? Number(release().split('.')[2]) : undefined;

serve<PtyHostConfig>(
  port,
  async ({ folders, workspaces }, push) => {
    const editor = await serveEditor(folders.data, workspaces, push);
    const saved = new SavedState(folders.data);
    const sessions = new TerminalSessions({
      folders,
      workspaces,
      ...system,
      clock: new RealClock(),
      spawn,
      editorSocket: editor.socket,
      onData: (id, output) => push('terminal:data', { id, ...output }),
      onExit: (id, exitCode) => push('terminal:exit', { id, exitCode }),
      onStatus: (id, status) => push('terminal:status', { id, status }),
      onCommand: (mark) => push('terminal:command', mark),
      onResult: (id, result) => push('terminal:result', { id, result }),
      onSaveError: (error) =>
        push('notice', {
          id: 'terminal-save',
          severity: 'warning',
          title: 'The terminal’s folder was not saved',
          message: `${plainReason(error)}.`,
        }),
    });
    return {
      handlers: {
        ...editor.handlers,
        'terminal:open': ({ columns, rows, ...where }) => ({ ...sessions.open(where, columns, rows), windowsBuild }),
        'terminal:write': ({ id, data }) => sessions.get(id).write(data),
        'terminal:drawn': ({ id, count }) => sessions.get(id).drawn(count),
        'terminal:resize': ({ id, columns, rows }) => sessions.get(id).resize(columns, rows),
        'terminal:close': ({ id }) => sessions.close(id),
        'terminal:leave': () => sessions.end(LEAVE_LIMIT_MS),
        'terminal:forget': ({ workspace }) => sessions.forget(workspace),
        'terminal:layout': ({ workspace }) => saved.read(workspace, 'layout', terminalLayout),
        'terminal:saveLayout': ({ workspace, layout }) => saved.write(workspace, 'layout', layout),
        'terminal:shells': () => installedShells(system).map(({ name }) => name),
      },
      async dispose() {
        await sessions.end();
        await editor.dispose();
      },
    };
  },
  (code) => process.exit(code),
);
