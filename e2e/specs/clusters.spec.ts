import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from '../fixtures/app.ts';
import { accessibilityProblems } from '../pages/accessibility.ts';
import { KeyboardLearner } from '../pages/learner.ts';

test(
  'another cluster of the kubeconfig is looked at by name, changed only when that is allowed, and left again',
  { tag: '@landing' },
  async ({ orrery }) => {
    const kubeconfig = path.join(orrery.data, 'user-kubeconfig');
    const { window } = await orrery.start({
      KUBECONFIG: kubeconfig,
      DOCKER_HOST: `unix://${orrery.data}/no-docker.sock`,
    });
    const { page } = window;
    // The user's own kubeconfig: our simulated cluster plays a foreign one, and there is one that is gone.
    const own = readFileSync(path.join(orrery.data, 'kubeconfig'), 'utf8');
    writeFileSync(
      kubeconfig,
      `${own.replace(/^contexts:$/m, `contexts:\n- name: production\n  context: ${contextOf(own)}\n- name: forgotten\n  context: { cluster: forgotten, user: nobody }`)}`,
    );
    await page.getByRole('button', { name: 'Choose a cluster' }).click();
    const dialog = page.getByRole('dialog', { name: 'Clusters' });
    await expect(dialog.getByText('production')).toBeVisible();
    await expect(dialog.getByText('The cluster forgotten is not in the kubeconfig.')).toBeVisible();
    await expect(dialog.getByText('Docker or Podman is not installed')).toBeVisible();
    expect(await accessibilityProblems(page, '[role=dialog]')).toEqual([]);
    await page.screenshot({ path: 'test-results/clusters-light.png' });
    await dialog.getByRole('button', { name: 'Use production' }).click();
    const banner = page.getByRole('region', { name: 'Cluster in use' });
    await expect(banner).toContainText('production is read-only. Nothing here can change it.');
    await window.lead('Map');
    await expect(window.part('Node worker-2')).toBeVisible();
    await page.getByRole('tab', { name: 'Objects' }).click();
    await expect(page.getByText('No objects yet')).toBeVisible();
    await page.getByRole('tab', { name: 'Cluster' }).click();
    // The time of another cluster is nobody's to stop.
    await expect(page.getByRole('button', { name: 'Pause time' })).toBeHidden();
    // The terminal goes along: kubectl looks, and no more. So does the chapter, without its step that writes.
    await window.terminal.shows(/production architecture \$/);
    await window.terminal.type('kubectl run web --image=nginx:1.27');
    await window.terminal.shows('production is read-only');
    const chapter = page.getByRole('article', { name: 'Chapter' });
    await expect(chapter).toContainText('is left out while this cluster is read-only.');
    await page.screenshot({ path: 'test-results/context-light.png' });
    await banner.getByRole('button', { name: 'Allow changes…' }).click();
    await banner.getByRole('button', { name: 'Allow changes', exact: true }).click();
    await expect(banner).toContainText('Terminal and chapters can change production.');
    await expect(chapter).not.toContainText('is left out while this cluster is read-only.');
    await window.terminal.shows(/production architecture \$/);
    await window.terminal.type(
      'kubectl create configmap halves --from-literal=decides=control-plane --from-literal=runs=worker',
    );
    await expect(chapter.locator('#step-leave-a-note')).toContainText('Done');
    await window.lead('Map');
    await window.terminal.type('kubectl run web --image=nginx:1.27');
    await expect(window.part('Pod web, namespace default, Running')).toBeVisible();
    await page.getByRole('button', { name: 'Dark theme' }).click();
    await page.screenshot({ path: 'test-results/context-dark.png' });
    await page.getByRole('button', { name: 'Choose a cluster' }).click();
    await expect(dialog.getByText('in use')).toBeVisible();
    await page.screenshot({ path: 'test-results/clusters-dark.png' });
    await page.keyboard.press('Escape');
    await banner.getByRole('button', { name: 'Back to the simulated cluster' }).click();
    await expect(banner).toBeHidden();
    await window.terminal.shows(/^architecture \$/m);
    await expect(page.getByRole('button', { name: 'Choose a cluster' })).toContainText('simulated cluster');
    await expect(page.getByRole('button', { name: 'Pause time' })).toBeVisible();
  },
);

test('a context opens with a guide that works by keyboard', async ({ orrery }) => {
  const kubeconfig = path.join(orrery.data, 'user-kubeconfig');
  const { window } = await orrery.start({ KUBECONFIG: kubeconfig }, 'playground');
  const own = readFileSync(path.join(orrery.data, 'kubeconfig'), 'utf8');
  writeFileSync(kubeconfig, own.replace(/^contexts:$/m, `contexts:\n- name: work\n  context: ${contextOf(own)}`));
  const learner = new KeyboardLearner(window);
  await window.command('Choose a cluster');
  await window.page.getByRole('button', { name: 'Use work' }).click();
  const guide = window.page.getByRole('region', { name: 'Guide to this cluster' });
  await expect(guide.getByRole('heading')).toHaveCount(8);
  await window.page.setViewportSize({ width: 1366, height: 768 });
  await expect(guide.getByRole('heading').last()).toBeInViewport({ ratio: 1 });
  const etcd = guide.getByRole('button', { name: /^etcd Working/ });
  await expect(etcd).toHaveAttribute('aria-expanded', 'false');
  await learner.activate(etcd);
  await expect(etcd).toHaveAttribute('aria-expanded', 'true');
  expect(await accessibilityProblems(window.page, 'article')).toEqual([]);
  await window.terminal.shows(/work playground-1 \$/);
  await learner.activate(guide.getByRole('button', { name: /^See it yourself/ }));
  await window.terminal.shows(/\$ kubectl get/);
  await learner.activate(guide.getByRole('link', { name: 'Chapter on etcd' }));
  await expect(window.page.getByRole('complementary', { name: 'Reference' })).toContainText('Do this chapter');
});

/** The one context of this kubeconfig, as flow YAML. Its namespace must not keep a chapter from working in `default`. */
function contextOf(text: string): string {
  return `{ namespace: kube-public, cluster: ${/cluster: (\S+)/.exec(text.slice(text.indexOf('contexts:')))![1]!}, user: ${/user: (\S+)/.exec(text.slice(text.indexOf('contexts:')))![1]!} }`;
}
