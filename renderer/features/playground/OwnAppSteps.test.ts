// @vitest-environment happy-dom
import { fireEvent, screen } from '@testing-library/svelte/pure';
import { expect, test, vi } from 'vitest';
import { FakeHosts, renderInApp } from '../../testing.ts';
import type { EditorWorkspace } from '../editor/editor-workspace.svelte.ts';
import { OpenFile } from '../editor/open-file.svelte.ts';
import OwnAppSteps from './OwnAppSteps.svelte';

test.each([
  ['is written with the port of the Dockerfile', { text: '' }, undefined, /containerPort: 8000\s+readinessProbe/, 1],
  ['leaves a file alone', { text: 'mine', version: '1' }, undefined, /^mine$/, 0],
  ['leaves a draft alone', { text: '' }, { text: 'mine' }, /^mine$/, 0],
])('the starting manifest %s', async (_, disk, draft, text, saves) => {
  const hosts = new FakeHosts();
  hosts.bridge.handle({ 'terminal:files:read': () => ({ text: 'FROM busybox\r\nEXPOSE 8000/tcp', version: '1' }) });
  const app = await hosts.startApp();
  const file = new OpenFile({ workspace: 'playground', folder: '/own', path: 'deploy/app.yaml' }, disk, draft);
  vi.spyOn(app.editor, 'workspace').mockResolvedValue({ open: () => file } as unknown as EditorWorkspace);
  const save = vi.spyOn(app.editor, 'save').mockResolvedValue(true);
  const open = vi.spyOn(app.editor, 'open').mockResolvedValue(file);
  renderInApp(OwnAppSteps, { ontype() {} }, app);
  await fireEvent.click(screen.getByRole('button', { name: 'Write deploy/app.yaml' }));
  await expect.poll(() => open.mock.calls.length).toBe(1);
  expect(file.text).toMatch(text);
  expect(save).toHaveBeenCalledTimes(saves);
});
