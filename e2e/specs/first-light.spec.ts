import { expect, test } from '../fixtures/app.ts';

test(
  'a learner applies a Pod, sees it run in the diagram, and the step ticks itself off',
  { tag: '@landing' },
  async ({ orrery }, testInfo) => {
    const { window } = await orrery.start({}, 'path-of-apply');
    await window.useRealTime();
    const { page } = window;
    await expect(window.step(1)).toContainText('Your turn');
    await window.terminal.type('kubectl apply -f pod.yaml');
    await window.terminal.shows('pod/web created');
    await expect(window.step(1)).toContainText('Done');
    await window.lead('Map');
    // This step's chain of causes plays slowly, until the next command.
    await window.terminal.type('true');
    await expect(window.part('Pod web, namespace default, Running')).toBeVisible();
    await page.screenshot({ path: testInfo.outputPath('applied-light.png') });

    await window.part('kube-scheduler').click();
    const inspector = window.page.getByRole('complementary', { name: 'Inspector: kube-scheduler' });
    await expect(inspector).toContainText('pod web');
    await expect(inspector).toContainText(/POST pods\/binding/);
    await window.page.getByRole('button', { name: 'Dark theme' }).click();
    await expect(window.page.locator('html')).toHaveAttribute('data-theme', 'dark');
    expect((await window.terminal.text()).split('pod/web created')).toHaveLength(2);
    await page.screenshot({ path: testInfo.outputPath('applied-dark.png') });
  },
);

test('a chapter has its own cluster, which is there again on a return', async ({ orrery }) => {
  const { window } = await orrery.start({}, 'the-only-door');
  await window.terminal.type('kubectl get service web -o name');
  await window.terminal.shows(/\nservice\/web\n/);
  await window.step(1).getByRole('button', { name: 'Skip' }).click();
  await window.openChapter('path-of-apply');
  await window.terminal.type('kubectl get service web -o name');
  await window.terminal.shows('services "web" not found');
  await window.openChapter('the-only-door');
  await window.terminal.type('clear; echo kept $(kubectl get service web -o name)');
  await window.terminal.shows('kept service/web');
});

test('progress, theme and files outlive a restart of the app', { tag: '@landing' }, async ({ orrery }) => {
  const first = await orrery.start();
  await first.window.terminal.type('echo mine > kept.txt');
  await first.window.step(1).getByRole('textbox').fill('3');
  await first.window.step(1).getByRole('button', { name: 'Answer' }).click();
  await expect(first.window.step(1)).toContainText('Done');
  await first.window.page.getByRole('button', { name: 'Dark theme' }).click();
  await orrery.stop();
  const { window } = await orrery.start();
  await expect(window.step(1)).toContainText('Done');
  await expect(window.page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await window.terminal.type('cat kept.txt');
  await window.terminal.shows(/\nmine\n/);
});

test('a part is switched off in its inspector and in the list, and the window says what is broken', async ({
  orrery,
}) => {
  const { window } = await orrery.start();
  await window.part('kube-scheduler').click();
  await window.page.getByRole('complementary').getByRole('button', { name: 'Actions for kube-scheduler' }).click();
  await window.runAction('Stop');
  await expect(window.status).toContainText('Stopped: kube-scheduler');
  await window.terminal.type('kubectl run lonely --image=nginx:1.27');
  await window.terminal.shows('pod/lonely created');
  await expect(window.part('Pod lonely, namespace default, Pending')).toBeVisible();
  await window.page.getByRole('button', { name: 'Show as a list' }).click();
  await window.page
    .getByRole('region', { name: 'Control plane' })
    .getByRole('button', { name: 'Actions for kube-scheduler' })
    .press('Space');
  await window.runAction('Start');
  await expect(window.status).toContainText('Cluster is up');
  await window.terminal.type('kubectl wait pod/lonely --for=condition=Ready');
  await window.settle(window.terminal.shows('pod/lonely condition met'));
});

test('time stands still, goes on by one step, and runs again', async ({ orrery }) => {
  const { window } = await orrery.start();
  // A cluster that has just been made has much to do: each step would be one thing of that.
  await window.part('.* system Pods').click();
  await window.settle(expect(window.part('Pod gateway-')).toHaveAccessibleName(/Running/, { timeout: 60_000 }));
  await window.page.getByRole('button', { name: 'Pause time' }).click();
  await expect(window.status).toContainText('Time is paused');
  await window.terminal.type('kubectl create deployment slow --image=nginx:1.27');
  await window.terminal.shows('deployment.apps/slow created');
  await window.terminal.type('kubectl get pods -A | grep -c slow');
  await window.terminal.shows(/\n0\n/);
  const pod = window.part('Pod slow-');
  const sentence = window.page.getByRole('region', { name: 'Replay' }).getByRole('status');
  for (const hop of ['created ReplicaSet slow-', 'created Pod slow-', 'The scheduler saw Pod slow-']) {
    await window.page.getByRole('button', { name: 'Step', exact: true }).click();
    await expect(sentence).toContainText(hop);
  }
  await expect(pod).toBeVisible();
  await expect(pod).not.toHaveAccessibleName(/Running/);
  await window.page.getByRole('button', { name: 'Resume time' }).click();
  await expect(pod).toHaveAccessibleName(/Running/);
});
