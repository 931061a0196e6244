import { expect, test } from 'vitest';
import type { OpenWorkspace } from '../../../app/contracts/ipc/index.ts';
import { resetConfirmation } from './reset-confirmation.ts';

test.each([
  [[], 'its files return to their original content'],
  [['deploy', 'shop'], 'Your work in “deploy” and “shop” stays'],
])('the reset of a chapter that keeps %j says so', (keptFolders: readonly string[], text) => {
  const workspace = { kind: 'chapter', clusterId: 'sim', keptFolders } as OpenWorkspace;
  expect(resetConfirmation(workspace, false).message).toContain(text);
});
