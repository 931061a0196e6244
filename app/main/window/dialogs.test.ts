import path from 'node:path';
import { dialog, type BrowserWindow, type WebContents } from 'electron';
import { expect, test, vi } from 'vitest';
import { choosePath } from './choose-path.ts';
import { printInLandscape } from './print.ts';

vi.mock('electron', () => ({
  app: { getPath: (name: string) => `/${name}` },
  dialog: {
    showOpenDialog: vi.fn(() => ({ filePaths: ['/projects/shop'] })),
    showSaveDialog: vi.fn(() => ({ canceled: true, filePath: '' })),
  },
}));

test('a file dialog starts in Documents, and then where the last choice was made', async () => {
  const window = {} as BrowserWindow;
  const startsIn = (defaultPath: string): unknown => expect.objectContaining({ defaultPath });
  await choosePath(window, { mode: 'folder', title: '' });
  expect(dialog.showOpenDialog).toHaveBeenCalledWith(window, startsIn('/documents'));
  await choosePath(window, { mode: 'save', title: '', suggestedName: 'map.png' });
  expect(dialog.showSaveDialog).toHaveBeenCalledWith(window, startsIn(path.join('/projects', 'map.png')));
});

test('printing asks for landscape, and cancelling it is no failure', async () => {
  const print = vi.fn<WebContents['print']>((_, done) => done?.(false, 'Print job canceled'));
  await printInLandscape({ print });
  expect(print.mock.lastCall?.[0]).toEqual({ landscape: true });
  print.mockImplementation((_, done) => done?.(false, 'Print job failed'));
  await expect(printInLandscape({ print })).rejects.toThrow(/^Print job failed\.$/);
});

test.each(['No printers available on the network', 'Failed to enumerate printers'])(
  'after "%s", the dialog still opens',
  async (reason) => {
    const print = vi.fn<WebContents['print']>((options = {}, done) =>
      Object.keys(options).length > 0 ? done?.(false, reason) : done?.(true, ''),
    );
    await printInLandscape({ print });
    expect(print.mock.calls.map(([options]) => options)).toEqual([{ landscape: true }, {}]);
  },
);
