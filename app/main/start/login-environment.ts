import type { Clock } from '../../base/clock/index.ts';
import type { Notice } from '../../contracts/ipc/index.ts';

type Environment = Record<string, string | undefined>;

/** What decides where docker, credential plug-ins and the user's clusters are found. */
const ADOPTED = /^(PATH|KUBECONFIG|DOCKER_\w+|AWS_PROFILE|(HTTPS?|NO)_PROXY)$/i;
/** nvm, conda and oh-my-zsh together can take ten seconds on a slow disk. The list of clusters waits this long at most. */
const PATIENCE_MS = 15_000;

const SILENT_SHELL: Notice = {
  id: 'login-shell',
  severity: 'warning',
  title: 'Your shell has not told Orrery its settings',
  message:
    'Without its PATH and KUBECONFIG, Orrery may not find Docker or your own clusters. The simulated cluster is not affected.',
  remedy:
    'Check that a new terminal window reaches its prompt without asking anything, or start Orrery from a terminal.',
};

export interface LoginListener {
  /** Called without variables when waiting for them ends, and again if they come later. */
  onVariables(variables: Environment): void;
  onNotice(notice: Notice): void;
  onWithdrawn(noticeId: string): void;
}

const readLoginShell = async (): Promise<Environment> => (await import('shell-env')).shellEnv();

/** An app that Finder starts has none of the shell's variables. */
export const lacksLoginVariables = (platform: string, inherited: Environment): boolean =>
  platform === 'darwin' && inherited['TERM'] === undefined;

/** Asks the user's login shell, however long it takes. Never rejects. */
export async function askLoginShell(clock: Clock, listener: LoginListener, read = readLoginShell): Promise<void> {
  const giveUp = (): void => {
    listener.onVariables({});
    listener.onNotice(SILENT_SHELL);
  };
  const patience = clock.schedule(PATIENCE_MS, giveUp);
  const variables = await read().catch(() => undefined);
  patience.dispose();
  if (!variables) return giveUp();
  listener.onVariables(Object.fromEntries(Object.entries(variables).filter(([name]) => ADOPTED.test(name))));
  listener.onWithdrawn(SILENT_SHELL.id);
}
