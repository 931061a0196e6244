import { expect, test } from '../fixtures/app.ts';

test('a stand-in is labelled, is announced once and leads to kind', { tag: '@landing' }, async ({ orrery }) => {
  const { window } = await orrery.start({}, 'playground');
  const { page, terminal } = window;
  await terminal.type('k run db --image=mongo:7');
  const notice = window.notice('Not simulated');
  await expect(notice).toContainText('The image mongo:7 is not simulated');
  await window.settle(expect(page.getByRole('button', { name: /^Pod db,.*Stand-in · Running/ })).toBeVisible());

  await notice.getByRole('button', { name: 'Run this on kind' }).click();
  await expect(page.getByRole('dialog', { name: 'Clusters' })).toContainText('Your files come along');

  await page.keyboard.press('Escape');

  await terminal.type(`k run db2 --image=mongo:7; echo 'FROM nginx' > Dockerfile; lab image build -t shop:v1 .`);
  await terminal.shows('Built shop:v1');
  await window.settle(expect(page.getByRole('button', { name: /^Pod db2,.*Stand-in/ })).toBeVisible());
  await expect(notice).toBeHidden();

  await terminal.type('kubectl run web --image=nginx:1.277');
  const unknown = window.notice('Unknown image');
  const addButton = unknown.getByRole('button', { name: 'Run as a stand-in' });
  await window.settle(expect(unknown).toBeVisible());
  await expect(addButton).toBeHidden();

  await terminal.type('kubectl run shop --image=ghcr.io/learner/shop:v1');
  await addButton.click();
  await expect(window.notice('Added the stand-in')).toBeVisible();
  await terminal.type('lab image list');
  await terminal.shows('(stand-in)');
});
