import { expect, test } from '../fixtures/app.ts';
import { accessibilityProblems } from '../pages/accessibility.ts';

test('a broken Service is explained, fixed, inspected and followed', { tag: '@landing' }, async ({ orrery }, info) => {
  const { window } = await orrery.start({}, 'playground');
  const { page, terminal } = window;
  const inspector = page.getByRole('complementary', { name: /^Inspector/ });
  const openTab = (name: string): Promise<void> => inspector.getByRole('tab', { name }).click();
  const press = (name: string | RegExp): Promise<void> =>
    inspector.getByRole('button', { name, exact: true }).first().click();
  async function shows(name: string, text: string | RegExp): Promise<void> {
    await expect(inspector).toContainText(text, { timeout: 30_000 });
    await page.screenshot({ path: info.outputPath(`${name}.png`) });
  }
  async function isAccessible(): Promise<void> {
    expect.soft(await accessibilityProblems(page, 'aside[aria-label^=Inspector]')).toEqual([]);
  }

  await terminal.type('k create deploy web --image=nginx:1.72-none; k expose deploy web --port=80');
  const unhealthy = page.getByRole('button', { name: '2 unhealthy objects' });
  await window.settle(unhealthy.waitFor({ timeout: 60_000 }));
  await unhealthy.click();
  await page.getByRole('menuitem', { name: 'Service web has no ready endpoints.' }).click();
  await shows('why', /Root cause:.*nginx:1.72-none[^]*Last related change[^]*create deploy/);
  await isAccessible();
  await press('Why?');
  await expect(inspector).not.toContainText('Root cause:');
  await press('Why?');
  await expect(inspector).toContainText('Root cause:');
  await openTab('Request');
  await press('Send');
  await shows('dropped', 'Dropped at kube-proxy');

  await terminal.type('k create secret generic db --from-literal=A=hunter2; k set env deploy/web --from=secret/db');
  await terminal.shows('env updated');
  await terminal.type('k set image deploy/web nginx=nginx:1.27; k rollout status deploy/web');
  await window.settle(terminal.shows('successfully rolled out', 60_000));
  await page.getByRole('button', { name: 'Dark theme' }).click();
  await press('Send');
  await shows('delivered', 'Answered with HTTP 200');
  await isAccessible();

  await press(/^Pod web-/);
  await openTab('Summary');
  await shows('summary', 'is running and ready');
  await openTab('Logs');
  await shows('logs', 'GET / HTTP');
  await openTab('Events');
  await shows('events', /Scheduled[^]*kubectl events --for pod\/web-/);
  await openTab('History');
  await shows('history', /spec.nodeName\s*\+ worker-[^]*Created by kube-controller-manager/);
  await openTab('Related');
  await shows('related', /Owned by\s*ReplicaSet/);
  await press('db');
  await openTab('YAML');
  await shows('secret', 'A: ••••');
  await press('Show values');
  await expect(inspector).toContainText(btoa('hunter2'));
  await page.keyboard.press('Escape');
  await expect(inspector).toHaveCount(0);
});

test('an object with a warning is amber in the inspector, on the map and in Objects', async ({ orrery }, info) => {
  const { window } = await orrery.start({}, 'playground');
  const { page, terminal } = window;
  const why = page.getByRole('region', { name: 'Why' });
  await terminal.type('k create deploy web --image=nginx:1.27; k expose deploy web --port=80');
  await terminal.type('k create ingress web --class=nginx --rule="a.test/*=web:80,tls=nope"');
  await window.settle(
    expect(window.part('Ingress web')).toHaveAccessibleName(/certificate problem.*Secret nope does not exist/),
  );
  await window.part('Ingress web').click();
  await expect(why.getByRole('img', { name: 'Warning' })).toBeVisible();
  await expect(why.getByRole('list', { name: 'Warnings' })).toContainText('has no TLS certificate');
  await why.getByRole('button', { name: 'Why?' }).click();
  await expect(why).toContainText('kubectl describe ingress web');
  expect.soft(await accessibilityProblems(page, 'aside[aria-label^=Inspector]')).toEqual([]);
  await page.screenshot({ path: info.outputPath('warning.png') });
  await page.getByRole('tab', { name: 'Objects' }).click();
  await expect(page.getByRole('button', { name: /^Ingress web.*certificate problem/ })).toBeVisible();
});

test('a failed check offers Why on the object of its finding, once that is unhealthy', async ({ orrery }) => {
  const { window } = await orrery.start({}, 'manifests');
  const step = window.step(1);
  const link = step.getByRole('button', { name: 'Why? Pod solo' });
  await step.getByRole('button', { name: 'Check now' }).click();
  await expect(step).toContainText('There is no Pod solo');
  await expect(link).toHaveCount(0);
  await window.terminal.type('kubectl run solo');
  await expect(step).toContainText('Your last command failed');
  await window.terminal.type('kubectl run solo --image=nginx:none');
  await expect(step).not.toContainText('Your last command failed');
  await window.settle(expect(link).toBeVisible());
  await link.click();
  await expect(window.page.getByRole('region', { name: 'Why' })).toContainText('nginx:none');
});
