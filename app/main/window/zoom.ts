import type { WebContents } from 'electron';
import type { ZoomChange } from '../../contracts/ipc/channels.ts';

const STEP = 0.5;
/** Chromium draws nothing below 25 % or above 500 %. */
const LEVELS = { least: -7.5, most: 8.5 };

export function zoom(page: Pick<WebContents, 'getZoomLevel' | 'setZoomLevel'>, to: ZoomChange): void {
  const level = page.getZoomLevel();
  const wanted = { in: level + STEP, out: level - STEP, reset: 0 }[to];
  page.setZoomLevel(Math.min(LEVELS.most, Math.max(LEVELS.least, wanted)));
}
