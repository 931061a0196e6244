import { expect, test } from '../fixtures/app.ts';
import { accessibilityProblems } from '../pages/accessibility.ts';

test(
  'overlays combine on one map, things open, and an action is a command',
  { tag: '@landing' },
  async ({ orrery }) => {
    const { window } = await orrery.start({}, 'playground');
    const { page, terminal } = window;
    const violations = () => accessibilityProblems(page, '#stage-view');
    const places = () =>
      page
        .locator('[data-item^="pod/"], [data-item^="frame/node/"]')
        .evaluateAll((items) => items.map((item) => JSON.stringify(item.getBoundingClientRect())));
    const deployment = window.part('Deployment web');
    await page.setViewportSize({ width: 1366, height: 768 });
    await terminal.type('k create deploy web --image=nginx:1.27 -r 3; k expose deploy web --port 80');
    await window.settle(expect(deployment).toHaveAccessibleName(/has 3$/, { timeout: 60_000 }));
    await expect(window.part('etcd')).toBeVisible();

    await test.step('no overlay moves a node or a Pod', async () => {
      const before = await places();
      expect(before).toHaveLength(6);
      for (const name of ['Traffic', 'Resources', 'Storage'])
        await page.getByRole('button', { name, exact: true }).click();
      await expect(window.part('Service rules on worker-1')).toBeVisible();
      await expect(page.getByRole('note', { name: /^worker-1: CPU/ })).toBeVisible();
      expect(await places()).toEqual(before);
      expect(await violations()).toEqual([]);
    });

    await test.step('a click moves nothing, and lines have words', async () => {
      const before = await places();
      await window.part('Pod web-').click();
      await expect(page.getByRole('complementary', { name: /^Inspector/ })).toBeVisible();
      expect(await places()).toEqual(before);
      await window.part('Pod web-').click();
      await expect(
        page.getByRole('img', { name: 'kubelet on worker-1 is connected to kube-apiserver' }),
      ).toBeAttached();
    });

    await test.step('a Pod opens by keyboard, and Escape returns to it', async () => {
      await window.part('Pod web-').press('a');
      await page.getByRole('menuitem', { name: 'Look inside' }).press('Enter');
      await expect(page.getByRole('dialog', { name: 'Look inside' })).toContainText('PID 1');
      expect(await violations()).toEqual([]);
      await page.getByRole('group', { name: 'Part of the Pod' }).getByText('Settings').press('Enter');
      await expect(page.getByRole('group', { name: /^Image nginx/ })).toContainText('0 (root)');
      expect(await violations()).toEqual([]);
      await page.keyboard.press('Escape');
      await expect(window.part('Pod web-')).toBeFocused();
    });

    await test.step('a node opens into its three parts', async () => {
      await window.part('Power and other actions for node worker-1').click();
      await page.getByRole('menuitem', { name: 'Look inside' }).press('Enter');
      const node = page.getByRole('region', { name: 'Inside Node worker-1' });
      await node.getByRole('button', { name: 'kubelet' }).press('Enter');
      await expect(node.getByRole('row', { name: /^systemd unit/ })).toContainText('starts at boot');
      expect(await violations()).toEqual([]);
      await node.getByRole('button', { name: 'Pods', exact: true }).press('Enter');
      await node
        .getByRole('button', { name: /running/ })
        .first()
        .press('Enter');
      await expect(node).toContainText('Linux namespaces');
      expect(await violations()).toEqual([]);
      await node.getByRole('button', { name: 'Network', exact: true }).press('Enter');
      await expect(node).toContainText('The kernel rewr');
      await page.keyboard.press('Escape');
      await expect(node).toBeHidden();
    });

    await test.step('an action waits for Enter', async () => {
      await deployment.click({ button: 'right' });
      await page.getByRole('menuitem', { name: /^Scale up/ }).click();
      await terminal.shows(/--replicas 4$/);
      await expect(deployment).toHaveAccessibleName(/wants 3/);
      await page.keyboard.press('Enter');
      await terminal.shows(/web scaled\n.*\$$/);
      await window.part('Power and other actions for node worker-2').click();
      await window.runAction('Power off');
      await expect(window.part('Node worker-2')).toHaveAccessibleName(/powered off/);
    });
  },
);
