import type { Notice } from '../../contracts/ipc/index.ts';

export const FALLBACK_ELECTRON_NOTICE: Notice = {
  id: 'fallback-electron',
  severity: 'info',
  title: 'Running on an older Electron',
  message:
    "The official download failed, so this is Electron 33 from a third party's npm package. It lacks recent security fixes.",
  remedy: 'Orrery tries the download again at each start.',
};
