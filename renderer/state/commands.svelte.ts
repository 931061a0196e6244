import { isMac, matchesShortcut } from '../ui/shortcuts.ts';

export interface Command {
  readonly id: string;
  readonly title: string;
  /** The heading it is listed under: "Terminal", "View". */
  readonly group: string;
  /** Such as `Mod+Shift+P`. It works everywhere, so do not take a key that shells use. */
  readonly shortcut?: string;
  /** Its shortcut works in a dialog and a menu too. */
  readonly worksInDialogs?: boolean;
  /** More words that find it in the palette. */
  readonly keywords?: string;
  readonly enabled?: () => boolean;
  readonly run: () => unknown;
}

/** The commands of this group also make up the workspace menu in the title bar. */
export const WORKSPACE_GROUP = 'Workspace';

/** Each screen has its own Find. They share an id, so that the one on top has the key. */
export const FIND = { id: 'find', shortcut: 'Mod+F' };

export const inGroup = (group: string, members: readonly Omit<Command, 'group'>[]): Command[] =>
  members.map((command) => ({ ...command, group }));

/** What the palette lists, the shortcuts run and Help shows. */
class CommandRegistry {
  /** Not reactive: an effect's teardown reads state as it was before the update, and would drop newer commands. */
  #latest: readonly Command[] = [];
  #registered = $state.raw<readonly Command[]>([]);

  /** Returns the function that removes them: `$effect(() => commands.register(…))`. */
  register(...added: readonly Command[]): () => void {
    this.#set([...this.#latest, ...added]);
    return () => this.#set(this.#latest.filter((command) => !added.includes(command)));
  }

  #set(registered: readonly Command[]): void {
    this.#latest = registered;
    this.#registered = registered;
  }

  /** Of commands with the same id, the last one registered. */
  get all(): readonly Command[] {
    return Object.values(Object.fromEntries(this.#registered.map((command) => [command.id, command])));
  }

  get available(): readonly Command[] {
    return this.all.filter((command) => command.enabled?.() ?? true);
  }

  find(id: string): Command | undefined {
    return this.available.find((command) => command.id === id);
  }

  run(id: string): void {
    this.find(id)?.run();
  }

  /** Runs the command that has this shortcut, and keeps the key from the terminal. */
  handleKey(event: KeyboardEvent, isInDialog = false): void {
    const [command, rival] = this.available
      .filter(({ worksInDialogs }) => worksInDialogs === true || !isInDialog)
      .filter(({ shortcut }) => shortcut && matchesShortcut(shortcut, event, isMac()));
    if (!command) return;
    event.preventDefault();
    event.stopPropagation();
    // Either could be the wrong one, and some commands cannot be undone.
    if (rival) throw new Error(`${command.id} and ${rival.id} are both enabled and share ${command.shortcut}`);
    command.run();
  }
}

export const commands = new CommandRegistry();

/** By group, in the order in which the groups first appear. */
export function groupCommands(listed: readonly Command[]): [group: string, members: Command[]][] {
  const groups: Record<string, Command[]> = {};
  for (const command of listed) (groups[command.group] ??= []).push(command);
  return Object.entries(groups);
}
