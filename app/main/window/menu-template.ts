import type { MenuItemConstructorOptions as MenuItem } from 'electron';
import type { Settings } from '../../contracts/ipc/index.ts';

export interface MenuActions {
  readonly settings: () => Settings;
  readonly change: (part: Partial<Settings>) => void;
  /** Runs a command of the window's palette. */
  readonly run: (command: string) => void;
  /** Checks for updates; absent where this app knows no feed. */
  readonly look?: (() => void) | undefined;
  readonly reload: () => void;
  readonly diagnostics: readonly MenuItem[];
}

const SEPARATOR: MenuItem = { type: 'separator' };

/** For keys that work but are not shown: on many keyboards, Ctrl+Alt types a character. */
const withUnnamedKeys = (item: MenuItem, accelerator: string): MenuItem[] => [
  item,
  { ...item, accelerator, visible: false, acceleratorWorksWhenHidden: true },
];

/** The menu bar, with each item where users of this system look for it. */
export function menuTemplate(platform: string, actions: MenuActions): MenuItem[] {
  const { settings, change, run, look, reload, diagnostics } = actions;
  const isMac = platform === 'darwin';
  const onMac = (...items: MenuItem[]): MenuItem[] => (isMac ? items : []);
  const elsewhere = (...items: MenuItem[]): MenuItem[] => (isMac ? [] : items);
  // The window handles these keys itself, so the menu only shows them.
  const command = (label: string, id: string, accelerator?: string): MenuItem => ({
    label,
    click: () => run(id),
    ...(accelerator && { accelerator, registerAccelerator: false }),
  });
  const resizeText = (by: number) => (): void =>
    change({ terminalFontSize: Math.min(32, Math.max(8, settings().terminalFontSize + by)) });
  const about = command('About Orrery', 'help.about');
  const openSettings = command('Settings…', 'settings', 'CmdOrCtrl+,');
  const updates = look ? [{ label: 'Check for updates…', click: look }] : [];
  return [
    ...onMac({
      label: 'Orrery',
      submenu: [
        about,
        ...updates,
        SEPARATOR,
        openSettings,
        SEPARATOR,
        { role: 'services' },
        SEPARATOR,
        { role: 'hide' },
        { role: 'hideOthers' },
        { role: 'unhide' },
        SEPARATOR,
        { role: 'quit' },
      ],
    }),
    {
      label: 'File',
      submenu: [
        command('Home', 'home', 'CmdOrCtrl+Shift+H'),
        command('New playground…', 'playground.new'),
        command('Import playground…', 'playground.import'),
        SEPARATOR,
        command('Export progress…', 'progress.export'),
        command('Import progress…', 'progress.import'),
        ...elsewhere(openSettings),
        SEPARATOR,
        { role: isMac ? 'close' : 'quit' },
      ],
    },
    {
      label: 'Edit',
      submenu: [
        { role: 'undo' },
        { role: 'redo' },
        SEPARATOR,
        { role: 'cut' },
        { role: 'copy' },
        { role: 'paste' },
        { role: 'selectAll' },
      ],
    },
    {
      label: 'View',
      submenu: [
        command('Command palette', 'palette', 'CmdOrCtrl+Shift+P'),
        SEPARATOR,
        command('Zoom in', 'zoom.in', 'CmdOrCtrl+Plus'),
        command('Zoom out', 'zoom.out', 'CmdOrCtrl+-'),
        command('Reset the zoom', 'zoom.reset', 'CmdOrCtrl+0'),
        SEPARATOR,
        ...withUnnamedKeys({ label: 'Larger terminal text', click: resizeText(1) }, 'CmdOrCtrl+Alt+='),
        ...withUnnamedKeys({ label: 'Smaller terminal text', click: resizeText(-1) }, 'CmdOrCtrl+Alt+-'),
        SEPARATOR,
        { label: 'Use the system theme', click: () => change({ theme: 'system' }) },
        { role: 'togglefullscreen' },
        SEPARATOR,
        { label: 'Reload window', click: reload },
        { role: 'toggleDevTools' },
      ],
    },
    // Outside macOS this role would bind Ctrl+W, which deletes a word in a shell.
    isMac ? { role: 'windowMenu' } : { label: 'Window', submenu: [{ role: 'minimize' }] },
    {
      label: 'Help',
      role: 'help',
      submenu: [
        command('Keyboard shortcuts', 'help', 'F1'),
        command('Map legend', 'help.legend'),
        command('Glossary', 'help.glossary'),
        SEPARATOR,
        command('Report a problem…', 'help.report'),
        command('Run the self-test', 'help.self-test'),
        ...diagnostics,
        ...elsewhere(SEPARATOR, ...updates, about),
      ],
    },
  ];
}
