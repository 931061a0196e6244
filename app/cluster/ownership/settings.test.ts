import { expect, it } from 'vitest';
import { OrreryError } from '../../base/errors/index.ts';
import type { ObjectApi } from './object-api.ts';
import { moveSettings, nodePath } from './settings.ts';

it('does not report a setting as undone while its object keeps changing', async () => {
  const api = {
    get: () => Promise.resolve({ kind: 'Node', metadata: { labels: { disk: 'ssd' } } }),
    send: () => Promise.reject(new OrreryError('http-409', 'the object has been modified')),
    until: (_: number, isTrue: () => Promise<boolean>) => isTrue(),
  } as unknown as ObjectApi;
  const changes = { [nodePath('worker')]: { 'labels/disk': { after: 'ssd' } } };
  await expect(moveSettings(api, changes, {})).rejects.toMatchObject({ code: 'settings-conflict' });
});
