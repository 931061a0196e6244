import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { spawn } from '@lydell/node-pty';
import headless from '@xterm/headless';
import { vi } from 'vitest';
import { RealClock } from '../base/clock/index.ts';
import type { ClusterId, CommandMark, ShellName, ShellStatus, TerminalView } from '../contracts/ipc/index.ts';
import type { TerminalSession } from './session.ts';
import { TerminalSessions } from './sessions.ts';
import type { Environment } from './shell.ts';

/** Prints where the real tool would connect. */
const MOCK_TOOL = `#!/bin/sh
[ "$*" = 'completion bash' ] && echo "__start_\${0##*/}() { COMPREPLY=(get); }"
[ "$1" = completion ] || echo "target=[\${KUBECONFIG##*/}$HELM_KUBECONTEXT$HELM_KUBEAPISERVER$HELM_NAMESPACE] args=[$*]"
`;

/** A real shell in a temporary home folder, with mock tools and a terminal that answers queries as the window does. */
export class TestShell {
  readonly home = realpathSync(mkdtempSync(path.join(tmpdir(), "orrery é's ")));
  readonly marks: CommandMark[] = [];
  readonly environment: Record<string, string | undefined>;
  sessions: TerminalSessions;
  status: ShellStatus = { phase: 'starting' };
  output = '';
  /** Of the terminals that are opened from now on. */
  cluster: ClusterId = 'sim';
  readonly #window = new headless.Terminal({ cols: 200, rows: 50, allowProposedApi: true });
  readonly #shell: ShellName;
  #id = '';
  #session: TerminalSession | undefined;

  constructor(shell: ShellName, homeFiles: Readonly<Record<string, string>> = {}, environment: Environment = {}) {
    this.#shell = shell;
    const files = {
      'tools/kubectl': MOCK_TOOL,
      'tools/helm': MOCK_TOOL,
      'tools/lab': 'case "$2" in "lab sn") echo snapshot ;; *) echo "lab=[$*]" ;; esac',
      'own-bin/kubectl': '#!/bin/sh\necho "target=[own kubectl]"',
      // Without this folder fish indexes every manual page in the background.
      '.local/share/fish/generated_completions/none': '',
      ...homeFiles,
    };
    for (const [name, text] of Object.entries(files)) this.writeFile(name, text);
    this.environment = {
      PATH: process.env['PATH'],
      HOME: this.home,
      HELM_NAMESPACE: 'inherited',
      POWERSHELL_TELEMETRY_OPTOUT: '1',
      ...environment,
    };
    this.sessions = this.newSessions();
    // A query may be answered after its terminal was closed.
    this.#window.onData((reply) => this.#session?.write(reply));
  }

  /** As after a restart of Orrery. */
  newSessions(): TerminalSessions {
    const tools = path.join(this.home, 'tools');
    return new TerminalSessions({
      folders: { data: path.join(this.home, 'data'), tools, labCommand: path.join(tools, 'lab'), runtime: '/bin/sh' },
      workspaces: path.join(this.home, 'workspaces'),
      environment: this.environment,
      platform: process.platform,
      clock: new RealClock(),
      spawn,
      onData: (_id, { data }) => {
        this.output += data;
        this.#window.write(data);
      },
      onExit: () => {},
      onStatus: (_id, status) => (this.status = status),
      onCommand: (mark) => this.marks.push(mark),
    });
  }

  get takesPaste(): boolean {
    return this.#window.modes.bracketedPasteMode;
  }

  writeFile(name: string, text: string): void {
    mkdirSync(path.dirname(path.join(this.home, name)), { recursive: true });
    writeFileSync(path.join(this.home, name), text, { mode: 0o700 });
  }

  join(workspace = 'one', folder?: string): TerminalView {
    const view = this.sessions.open({ workspace, folder, cluster: this.cluster, shell: this.#shell }, 200, 50);
    this.#id = view.id;
    this.#session = this.sessions.get(view.id);
    this.status = view.status;
    return view;
  }

  async open(workspace?: string, folder?: string): Promise<void> {
    this.output = '';
    this.join(workspace, folder);
    await this.until(() => this.status.phase === 'prompt');
  }

  write(keys: string): void {
    this.sessions.get(this.#id).write(keys);
  }

  /** The rows that the window shows, down to the cursor. */
  async rows(): Promise<string[]> {
    await new Promise<void>((resolve) => this.#window.write('', resolve));
    const buffer = this.#window.buffer.active;
    const length = buffer.baseY + buffer.cursorY + 1;
    return Array.from({ length }, (_, row) => buffer.getLine(row)?.translateToString().trimEnd() ?? '');
  }

  /** Enters a line and returns all output up to the next prompt. */
  async run(line: string): Promise<string> {
    const before = this.marks.length;
    this.output = '';
    this.write(line);
    // The echo shows that the line editor reads: earlier, the tty would turn Enter into a line feed.
    await this.until(() => this.output !== '');
    this.write('\r');
    await this.until(() => this.marks.length >= before + 2 && this.status.phase === 'prompt');
    return this.output;
  }

  async until(isTrue: () => boolean): Promise<void> {
    const check = (): void => {
      if (!isTrue()) throw new Error(`The shell printed: ${JSON.stringify(this.output.slice(-1_500))}`);
    };
    await vi.waitFor(check, { timeout: 25_000, interval: 20 });
  }

  async dispose(): Promise<void> {
    this.#window.dispose();
    await this.sessions.end();
    rmSync(this.home, { recursive: true, force: true, maxRetries: 5 });
  }
}
