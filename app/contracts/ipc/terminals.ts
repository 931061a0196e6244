import type { LeadPane } from '../lab/view.ts';
import type { LayerName } from '../lab/view.ts';
import type { FinishedCommand } from '../explain/command-help.ts';
import type { ClusterId } from './clusters.ts';

export const SHELL_NAMES = ['bash', 'zsh', 'fish', 'pwsh', 'powershell', 'sh'] as const;
export type ShellName = (typeof SHELL_NAMES)[number];

/** Lines that a terminal keeps. */
export const TERMINAL_SCROLLBACK = 10_000;
/** F12, which the shell integration binds to "discard what is typed" in every shell and keymap. */
export const CLEAR_INPUT_KEY = '\x1b[24~';

export interface TerminalSettings {
  readonly shell?: ShellName | 'auto';
  readonly skipStartupFiles?: boolean;
  /** On unless false. */
  readonly explainErrors?: boolean;
  /** The pane that keeps the room, whatever a command does. */
  readonly pinnedPane?: LeadPane | 'none';
  /** What `kubectl edit` and `lab edit` open; `system` is the user's $KUBE_EDITOR or $EDITOR. */
  readonly editor?: 'builtin' | 'vim' | 'system';
}

export interface WorkspaceFolder {
  readonly workspace: string;
  /** Where its files are, if not in the app's data. */
  readonly folder?: string;
}

/** What a terminal is opened for. */
export interface TerminalPlace extends WorkspaceFolder {
  /** Whose kubeconfig it has; the simulated cluster's if left out. */
  readonly cluster?: ClusterId | undefined;
  /** A shell there instead of the learner's own: `node/NAME` or `pod/NAMESPACE/NAME/CONTAINER`. */
  readonly place?: string | undefined;
  /** Without `place`, the shell runs on the simulated base host. */
  readonly examConditions?: boolean | undefined;
  /** Tells the terminals of a workspace apart; 1 if left out. */
  readonly number?: number;
}

export interface TerminalRequest extends TerminalPlace {
  readonly shell?: ShellName;
  readonly skipStartupFiles?: boolean;
}

/** A program that shows a prompt at which kubectl may reach any cluster. */
export interface UnguardedPrompt {
  /** Such as `sh`, `ssh` or `bash`. */
  readonly program: string;
  /** `tmux` or `screen`, if it runs in a pane of one. */
  readonly within?: string | undefined;
}

/** A run of kubectl or helm that did not use the window's cluster. */
export interface OtherClusterCommand {
  readonly tool: string;
  /** The server, context or kubeconfig that it used instead. */
  readonly target: string;
}

/** What the shell integration reports. A shell without it stays in `starting`. */
export interface ShellStatus {
  readonly phase: 'starting' | 'prompt' | 'running' | 'finished';
  readonly cwd?: string;
  /** PowerShell is in constrained language mode. It reports no prompts, so the phase stays `starting`. */
  readonly isConstrained?: boolean;
  /** PowerShell runs without PSReadLine, so it has no key that clears its line. */
  readonly hasPlainInput?: boolean;
  /** A program such as vim has taken over the screen. */
  readonly isFullScreen?: boolean;
  /** Set while a shell on a node has the keyboard. Its prompt waits unless a command or a container's shell runs there. */
  readonly login?: { readonly node: string; readonly isAtPrompt: boolean } | undefined;
  /** Set while the learner has chosen another kubeconfig than the lab's. */
  readonly kubeconfig?: string;
  /** Set while the lab's kubeconfig has been switched to a context on another server. */
  readonly otherContext?: { readonly current: string; readonly lab: string };
  /** Set from that command's start until it has ended and the learner enters another line. */
  readonly otherCommand?: OtherClusterCommand | undefined;
  readonly unguarded?: UnguardedPrompt;
  /** The terminal shows tmux or screen, and the guard has reported from a shell in there. */
  readonly hasGuardedPanes?: boolean;
}

/** The buffer line of a command. The current command has no exit code yet. */
export interface GutterMark {
  readonly line: number;
  readonly exitCode?: number;
}

/** A typed command, sent when it starts and again when it ends. Times are real milliseconds since the epoch. */
export interface CommandMark {
  readonly terminal: string;
  readonly workspace: string;
  readonly cluster: ClusterId;
  readonly sequence: number;
  readonly commandLine: string;
  readonly startedAt: number;
  readonly endedAt?: number;
  readonly exitCode?: number;
}

export interface TerminalView {
  readonly id: string;
  readonly shell: ShellName;
  /** Repaints the screen of a terminal that was running already. */
  readonly replay: string;
  /** How many characters `replay` stands for. Later ones come by `terminal:data`, which may overtake this answer. */
  readonly sent: number;
  readonly marks: readonly GutterMark[];
  readonly status: ShellStatus;
  /** Set when another shell took the place of the learner's own. */
  readonly remark?: string;
  /** On Windows, whose ConPTY wraps lines differently from build to build. */
  readonly windowsBuild?: number;
}

/** The numbers of the terminals in each tab, and the one that has the focus. */
export interface TerminalLayout {
  readonly tabs: readonly (readonly number[])[];
  readonly active: number;
  /** The pane that leads, or its tab if that is the map's. Only the window knows its views. */
  readonly view?: string;
  readonly overlays?: readonly LayerName[];
}

export interface TerminalRequests {
  /** Starts a terminal, or joins it if it runs. Its id is `terminalId(…)`. */
  'terminal:open': [TerminalRequest & { readonly columns: number; readonly rows: number }, TerminalView];
  'terminal:write': [{ readonly id: string; readonly data: string }, void];
  /** The window has drawn so many characters; a shell that floods waits for this. */
  'terminal:drawn': [{ readonly id: string; readonly count: number }, void];
  'terminal:resize': [{ readonly id: string; readonly columns: number; readonly rows: number }, void];
  'terminal:close': [{ readonly id: string }, void];
  /** Keeps the scrollback of all terminals in memory, and ends their shells. */
  'terminal:leave': [void, void];
  /** Forgets the scrollback of a workspace that was left. */
  'terminal:forget': [{ readonly workspace: string }, void];
  'terminal:layout': [{ readonly workspace: string }, TerminalLayout | undefined];
  'terminal:saveLayout': [{ readonly workspace: string; readonly layout: TerminalLayout }, void];
  'terminal:shells': [void, readonly ShellName[]];
}

export interface TerminalPushes {
  /** `at`: how many characters its shell had printed before. */
  'terminal:data': { readonly id: string; readonly data: string; readonly at: number };
  'terminal:exit': { readonly id: string; readonly exitCode: number };
  'terminal:status': { readonly id: string; readonly status: ShellStatus };
  'terminal:command': CommandMark;
  'terminal:result': { readonly id: string; readonly result: FinishedCommand };
}
