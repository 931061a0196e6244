import { expect, test } from '../fixtures/app.ts';
import { Layout } from '../pages/layout.ts';

test('the views and their panels fit a small window at 150 %', async ({ orrery }) => {
  const { app, window } = await orrery.start({}, 'playground');
  await window.showAllComponents();
  const { page, terminal } = window;
  const layout = new Layout(app, page);
  const button = (name: string) => page.getByRole('button', { name, exact: true });

  await terminal.type('for app in storefront cart; do kubectl create deploy $app --image=nginx:1.27 -r 2; done');
  for (const name of ['storefront', 'cart'])
    await window.settle(expect(window.part(`Deployment ${name}`)).toHaveAccessibleName(/has 2$/));
  await layout.resize('zoom');

  await test.step('no view needs panning', async () => {
    await page.getByRole('tab', { name: 'Objects' }).click();
    await expect(page.getByRole('button', { name: /^ReplicaSet / })).toHaveCount(2);
    await expect(button('Show all')).toBeHidden();
    await page.getByRole('tab', { name: 'Cluster' }).click();
    await expect(window.part('Pod cart-')).toBeInViewport({ ratio: 0.99 });
    await expect(button('Show all')).toBeHidden();
  });

  await test.step('the inspector takes no room from the map', async () => {
    await window.part('Pod cart-').click();
    await expect(page.getByRole('complementary', { name: /^Inspector/ })).toBeVisible();
    await expect(button('Show all')).toBeHidden();
    await expect(window.part('Pod cart-')).toBeInViewport({ ratio: 0.99 });
  });

  await test.step('"Show all" brings back what zooming hides', async () => {
    await window.part('etcd').press('+');
    await button('Show all').click();
    await expect(button('Show all')).toBeHidden();
  });

  await test.step('a long preview of going back keeps its buttons', async () => {
    await button('Go back in time').click();
    const moment = page.getByRole('slider', { name: 'Moment to go back to' });
    await expect(moment).toBeFocused();
    await moment.press('Home');
    const card = page.getByRole('dialog', { name: 'Go back in time' });
    await expect(card).toContainText('Deployment storefront is removed');
    for (const name of ['Close', 'Go back to here'])
      await expect(card.getByRole('button', { name })).toBeInViewport({ ratio: 0.99 });
  });

  await layout.resize('720');
  expect(orrery.loggedErrors()).toEqual([]);
});

test('a workspace that opens with the API server down draws what was last stored', async ({ orrery }) => {
  const { window } = await orrery.start();
  await window.page.setViewportSize({ width: 1366, height: 768 });
  await window.terminal.type('kubectl create service clusterip web --tcp=80; lab traffic start service/web');
  await expect(window.page.getByRole('switch', { name: 'Visitors' })).toBeChecked();
  await window.terminal.type('lab component stop kube-apiserver');
  await window.terminal.shows('kube-apiserver stopped');
  const notice = window.page.getByText('Objects may be stale');
  const cutOff = await notice.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth);
  expect(cutOff, 'the notice fits beside the visitors’ controls').toBe(0);

  await window.openChapter('first-app');
  await window.openChapter('two-halves');
  await expect(window.part('Node worker-1, Ready')).toBeVisible();
  await expect(notice).toBeVisible();
  const silence = window.page.locator('#stage-view').getByText('silent for').first();
  await expect(silence).toBeAttached();

  await window.terminal.type('lab component start kube-apiserver');
  await window.settle(expect(silence).not.toBeAttached());
  await expect(notice).toBeHidden();
  await expect(window.page.getByRole('button', { name: /^Choose a cluster: / })).toHaveAccessibleName(/v1\.\d+/);
});
