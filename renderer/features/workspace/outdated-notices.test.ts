// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import { notices } from '../../state/notices.svelte.ts';
import { FakeHosts } from '../../testing.ts';

test('a notice about objects goes with their workspace, and that of the next one stays', async () => {
  const { workspaces } = await new FakeHosts().startApp();
  const show = (id: string, isAboutObjects: boolean) =>
    notices.show({ id, isAboutObjects, severity: 'info', title: id, message: '' });
  show('old', true);
  show('other', false);
  await workspaces.transition(() => Promise.resolve(show('new', true)));
  expect(notices.shown.map(({ id }) => id)).toEqual(['other', 'new']);
});
