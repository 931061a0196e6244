import { mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { draftReader, sessionFileIn } from './editor-session.ts';

test('a kubectl edit that waited when the workspace was left waits no longer', () => {
  const root = mkdtempSync(path.join(tmpdir(), 'orrery-session-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const store = (): void => writeFileSync(sessionFileIn(root), JSON.stringify({ files: [], isEditWaiting: true }));
  store();
  utimesSync(sessionFileIn(root), 1, 1);
  const read = draftReader(root);
  expect(read().isEditWaiting).toBe(false);
  store();
  expect(read().isEditWaiting).toBe(true);
});
