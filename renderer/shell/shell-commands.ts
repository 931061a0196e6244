import { FIRST_CHAPTER } from '../../app/shared/goals/goals.ts';
import type { ZoomChange } from '../../app/contracts/ipc/channels.ts';
import { DEFAULT_PLAYGROUND } from '../../app/contracts/ipc/workspaces.ts';
import { practice } from '../features/practice/practice.svelte.ts';
import { taskKeywords } from '../features/practice/words.ts';
import { exportProgress, importProgress } from '../features/settings/progress-transfer.ts';
import { todayCommands } from '../features/today/today-commands.ts';
import type { AppState } from '../state/app.svelte.ts';
import { inGroup, WORKSPACE_GROUP, type Command } from '../state/commands.svelte.ts';
import { dialogs, type HelpTab } from '../state/dialogs.svelte.ts';
import { notices, RECEIPT_MS } from '../state/notices.svelte.ts';
import { reader } from '../state/reader.svelte.ts';

export const PALETTE_SHORTCUT = 'Mod+Shift+P';

export function shellCommands(app: AppState): Command[] {
  const { bridge, workspaces, playgrounds } = app;
  const goHome = (): void => {
    app.today.page = undefined;
    app.exams.show(undefined);
  };
  const help = (tab: HelpTab) => () => dialogs.open({ name: 'help', tab });
  const zoom = (to: ZoomChange, title: string, shortcut: string): Omit<Command, 'group'> => ({
    id: `zoom.${to}`,
    title,
    keywords: 'window size scale larger smaller',
    shortcut,
    worksInDialogs: true,
    run: () => notices.attempt(() => bridge.request('app:zoom', { to })),
  });
  const copyDiagnostics = async (): Promise<void> => {
    await bridge.request('app:copy-diagnostics');
    notices.show({
      id: 'diagnostics',
      severity: 'info',
      title: 'Diagnostics copied',
      message: 'The versions and the end of the log are on the clipboard.',
      timeoutMs: RECEIPT_MS,
    });
  };
  // Whoever brings progress along knows the window.
  const onImported = async (): Promise<void> => {
    await app.change({ controls: 'all' });
    await Promise.all([app.refreshChapters(), app.today.refresh(), app.plan.refresh()]);
  };
  return [
    ...inGroup('Go to', [
      {
        id: 'palette',
        title: 'Command palette',
        shortcut: PALETTE_SHORTCUT,
        run: () => dialogs.open({ name: 'palette' }),
      },
      { id: 'home', title: 'Home', shortcut: 'Mod+Shift+H', run: goHome },
      {
        id: 'read',
        title: 'Read the book',
        keywords: 'reader chapters contents',
        enabled: () => !app.exams.running,
        run: () =>
          reader.resume(app.chapter?.id ?? (app.plan.next?.kind === 'chapter' ? app.plan.next.id : FIRST_CHAPTER)),
      },
      {
        id: 'playground.open',
        title: 'Playground',
        keywords: 'my own cluster kubeconfig',
        run: () =>
          workspaces.open(workspaces.current?.kind === 'playground' ? workspaces.current.id : DEFAULT_PLAYGROUND),
      },
      {
        id: 'settings',
        title: 'Settings',
        keywords: 'preferences disk storage font',
        shortcut: 'Mod+,',
        run: () => dialogs.open({ name: 'settings' }),
      },
    ]),
    ...(app.exams.running ? [] : todayCommands(app.today)),
    ...inGroup('File', [
      { id: 'playground.new', title: 'New playground…', run: () => dialogs.open({ name: 'new-playground' }) },
      { id: 'playground.import', title: 'Import playground…', run: () => playgrounds.import() },
      { id: 'progress.export', title: 'Export progress…', run: () => exportProgress(bridge) },
      {
        id: 'progress.import',
        title: 'Import progress…',
        run: () => importProgress(bridge, onImported),
      },
    ]),
    ...inGroup('View', [
      zoom('in', 'Zoom in', 'Mod+Plus'),
      zoom('out', 'Zoom out', 'Mod+-'),
      zoom('reset', 'Reset the zoom', 'Mod+0'),
      {
        id: 'theme',
        title: 'Switch between light and dark',
        keywords: 'theme',
        run: () => app.change({ theme: app.dark ? 'light' : 'dark' }),
      },
      {
        id: 'controls.all',
        title: 'Show all controls',
        keywords: 'buttons hidden full window',
        enabled: () => app.settings.controls === 'gradual',
        run: () => app.change({ controls: 'all' }),
      },
    ]),
    ...inGroup('Help', [
      { id: 'help', title: 'Keyboard shortcuts', shortcut: 'F1', run: help('shortcuts') },
      { id: 'help.legend', title: 'Map legend', run: help('legend') },
      { id: 'help.glossary', title: 'Glossary', run: help('glossary') },
      { id: 'help.about', title: 'About Orrery', keywords: 'version', run: help('about') },
      {
        id: 'help.report',
        title: 'Report a problem…',
        keywords: 'step bug issue feedback',
        run: () => dialogs.open({ name: 'report' }),
      },
      {
        id: 'help.self-test',
        title: 'Run the self-test',
        keywords: 'doctor',
        run: () => dialogs.open({ name: 'self-test' }),
      },
      { id: 'help.diagnostics', title: 'Copy diagnostics', run: () => notices.attempt(copyDiagnostics) },
    ]),
  ];
}

export function workspaceCommands({ workspaces, playgrounds }: AppState): Command[] {
  const { current } = workspaces;
  if (!current || workspaces.atHome || current.kind === 'exam') return [];
  const isPlayground = (): boolean => current.kind === 'playground';
  return inGroup(WORKSPACE_GROUP, [
    {
      id: 'playground.rename',
      title: 'Rename playground…',
      enabled: isPlayground,
      run: () => dialogs.open({ name: 'rename-playground', playground: current }),
    },
    {
      id: 'playground.folder',
      title: 'Open folder…',
      enabled: isPlayground,
      run: () => playgrounds.openFolder(current.id),
    },
    {
      id: 'playground.export',
      title: 'Export playground…',
      enabled: () => isPlayground() && workspaces.isLive,
      run: () => playgrounds.export(current),
    },
    {
      id: 'workspace.reset',
      title: `Reset ${current.kind}…`,
      keywords: 'restart',
      enabled: () => current.kind !== 'rep' && (!isPlayground() || current.clusterId === 'sim'),
      run: () => workspaces.reset(),
    },
    {
      id: 'workspace.undo',
      title: 'Undo last reset…',
      enabled: () => current.canUndoReset,
      run: () => workspaces.undoReset(),
    },
    {
      id: 'workspace.close',
      title: current.kind === 'rep' ? 'Leave this round' : `Close ${current.kind}`,
      run: () => notices.attempt(() => workspaces.close()),
    },
    {
      id: 'playground.delete',
      title: 'Delete playground…',
      enabled: isPlayground,
      run: () => playgrounds.delete(current),
    },
  ]);
}

/** One command for each playground, chapter and task. */
export function openCommands({ chapters, workspaces }: AppState): Command[] {
  const open = (id: string, title: string, summary = ''): Omit<Command, 'group'> => ({
    id: `open.${id}`,
    title,
    keywords: `open ${id} ${summary}`,
    run: () => workspaces.open(id),
  });
  const playgrounds = workspaces.saved.filter(({ kind }) => kind === 'playground');
  return [
    ...inGroup(
      'Playgrounds',
      playgrounds.map(({ id, title }) => open(id, title)),
    ),
    ...inGroup(
      'Chapters',
      chapters.map(({ id, title, summary }) => open(id, title, summary)),
    ),
    ...inGroup(
      'Practice tasks',
      practice.tasks.map((task) => open(task.id, `${task.exam.toUpperCase()}: ${task.title}`, taskKeywords(task))),
    ),
  ];
}
