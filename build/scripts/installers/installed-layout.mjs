import path from 'node:path';

/**
 * Where each system's installer puts the app, where that keeps its data, and how the desktop opens it.
 * @param {string} platform @param {NodeJS.ProcessEnv} environment
 * @returns {{ executable: string, data: string, launcher: string[] }}
 */
export function installedLayout(platform, { HOME = '', XDG_CONFIG_HOME, APPDATA = '', LOCALAPPDATA = '' }) {
  if (platform === 'win32')
    return {
      executable: path.win32.join(LOCALAPPDATA, 'Programs/Orrery/Orrery.exe'),
      data: path.win32.join(APPDATA, 'Orrery'),
      // Node.js gives a child valid standard handles even when they are ignored. Explorer gives it none.
      launcher: ['explorer.exe', path.win32.join(APPDATA, 'Microsoft/Windows/Start Menu/Programs/Orrery.lnk')],
    };
  if (platform === 'darwin')
    return {
      executable: '/Applications/Orrery.app/Contents/MacOS/Orrery',
      data: `${HOME}/Library/Application Support/Orrery`,
      // Unlike Finder, `open` passes its own environment on.
      launcher: ['/usr/bin/env', '-i', '/usr/bin/open', '-n', '/Applications/Orrery.app'],
    };
  return {
    executable: '/usr/bin/orrery',
    data: `${XDG_CONFIG_HOME || `${HOME}/.config`}/Orrery`,
    launcher: ['gio', 'launch', '/usr/share/applications/orrery.desktop'],
  };
}
