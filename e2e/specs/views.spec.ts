import { expect, test } from '../fixtures/app.ts';
import { accessibilityProblems } from '../pages/accessibility.ts';

test('both views show where an app is and what is wrong with it', async ({ orrery }) => {
  const { window } = await orrery.start();
  const { page, terminal } = window;
  const objects = page.getByRole('group', { name: /^Objects and their relations/ });
  const card = (name: RegExp) => objects.getByRole('button', { name });
  const violations = () => accessibilityProblems(page, '.views');
  await page.setViewportSize({ width: 1280, height: 720 });

  await test.step('system Pods are folded', async () => {
    await expect(window.part('Pod ')).toHaveCount(0);
    await window.part('\\d+ system Pods').click();
    await expect(window.part('Pod etcd-')).toBeVisible();
    await window.part('\\d+ system Pods').press('Enter');
    await expect(window.part('Pod ')).toHaveCount(0);
  });

  await test.step('the chapter’s highlight can be cleared', async () => {
    await page.getByRole('article').locator('[data-part]').first().dispatchEvent('click');
    await expect(page.locator('.highlighted').first()).toBeVisible();
    await page.getByRole('button', { name: 'Clear highlight' }).click();
    await expect(page.locator('.highlighted')).toHaveCount(0);
  });

  await test.step('a wrong selector is drawn broken until it is fixed', async () => {
    await terminal.type('kubectl create deploy web --image=nginx:1.27 -r 2; kubectl create svc clusterip wep --tcp=80');
    await page.getByRole('tab', { name: 'Objects' }).click();
    await window.settle(expect(page.getByRole('group', { name: 'Your apps' })).toContainText(/wants 2, has 2(?!,)/));
    await expect(card(/selector app=wep matches no Pod/)).toBeVisible();
    expect(await violations()).toEqual([]);
    await terminal.type('kubectl set selector svc wep app=web; kubectl set image deploy/web nginx=nginx:1.99-none');
    await expect(card(/^Service wep, leads to 2 Pods/)).toBeVisible();
    await expect(card(/^Missing/)).toHaveCount(0);
    await expect(card(/^ReplicaSet .*rev 2, wants 1, has 1, 0 ready/)).toBeVisible();
  });

  await test.step('the keyboard selects, and no text is cut beside the inspector', async () => {
    await page.getByRole('tab', { name: 'Cluster' }).click();
    const diagram = page.getByRole('group', { name: /^Cluster diagram/ });

    await window.settle(expect(window.part('Pod web-.*(ErrImagePull|ImagePullBackOff)')).toBeVisible());
    await window.part('Node control-plane').focus();
    for (const key of ['ArrowDown', 'Enter']) await page.keyboard.press(key);
    await expect(window.part('etcd')).toHaveAttribute('aria-pressed', 'true');
    const texts = diagram.locator('.view-title, .view-name, .view-caption');
    await expect
      .poll(() =>
        texts.evaluateAll((all) =>
          all.filter((text) => text.scrollWidth > text.clientWidth).map((text) => text.textContent),
        ),
      )
      .toEqual([]);
    expect(await violations()).toEqual([]);
  });

  await test.step('a node without power is marked at once', async () => {
    await terminal.type('lab cloud stop worker-1');
    await expect(window.part('Node worker-1')).toHaveAccessibleName(/powered off/);
    await page.screenshot({ path: test.info().outputPath('node-off.png') });
  });

  await test.step('the namespace filter hides other Pods', async () => {
    await window.part('etcd').click();
    await page.getByRole('button', { name: 'View options and legend' }).click();
    await page.getByLabel(/^Namespace: /).click();
    await page.getByRole('option', { name: 'kube-system' }).click();
    await expect(window.part('Pod coredns-')).toBeVisible();
    await expect(window.part('Pod web-')).toHaveCount(0);
  });

  await test.step('apps that do not fit are folded, and a click unfolds one', async () => {
    await page.getByRole('tab', { name: 'Objects' }).click();
    const folded = card(/^App of Deployment coredns/);
    await expect(folded).toHaveAttribute('aria-expanded', 'false');
    await expect(card(/^ReplicaSet coredns/)).toHaveCount(0);
    await folded.press('Enter');
    await expect(card(/^ReplicaSet coredns/)).toBeInViewport();
    await page.screenshot({ path: test.info().outputPath('unfolded.png') });
  });
});
