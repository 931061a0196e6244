import path from 'node:path';
import { app, BrowserWindow, nativeImage, nativeTheme, screen } from 'electron';
import { writeWhole } from '../../base/files/index.ts';
import type { Theme } from '../../contracts/ipc/index.ts';
import { appLog } from '../log/app-log.ts';
import { WEB_PREFERENCES } from './lock-down.ts';
import { ORIGIN } from './pages.ts';
import { fitToDisplays, minimumSize, readPlacement, type Placement } from './placement.ts';
import { whenShowable } from './reveal.ts';

const ICON = 'build/resources/icons/256x256.png';

export const PAPER = { light: '#fbfaf7', dark: '#15161a' } as const;

export function createWindow(root: string, theme: Theme): BrowserWindow {
  nativeTheme.themeSource = theme;
  const placementFile = path.join(app.getPath('userData'), 'window.json');
  const saved = readPlacement(placementFile);
  const displays = screen.getAllDisplays().map(({ workArea }) => workArea);
  // An installer gives the app its icon.
  const icon = app.isPackaged ? undefined : nativeImage.createFromPath(path.resolve(root, ICON));
  if (icon) app.dock?.setIcon(icon);
  const window = new BrowserWindow({
    ...fitToDisplays(saved?.bounds, screen.getPrimaryDisplay().workArea, displays),
    ...minimumSize(displays),
    show: false,
    title: 'Orrery',
    ...(icon && { icon }),
    autoHideMenuBar: true,
    backgroundColor: nativeTheme.shouldUseDarkColors ? PAPER.dark : PAPER.light,
    webPreferences: { ...WEB_PREFERENCES, preload: path.resolve(root, 'out/preload/preload.cjs') },
  });
  whenShowable(window, () => {
    if (saved) window.webContents.setZoomLevel(saved.zoomLevel);
    if (saved?.maximized) window.maximize();
    window.show();
  });
  window.once('show', () => appLog().info('The window is visible'));
  window.on('close', () => savePlacement(window, placementFile));
  void window.loadURL(`${ORIGIN}/index.html`);
  return window;
}

function savePlacement(window: BrowserWindow, file: string): void {
  try {
    const placement: Placement = {
      bounds: window.getNormalBounds(),
      maximized: window.isMaximized(),
      zoomLevel: window.webContents.getZoomLevel(),
    };
    writeWhole(file, JSON.stringify(placement));
  } catch (error) {
    appLog().warn('The size of the window could not be saved:', error);
  }
}
