import { expect, test } from '../fixtures/app.ts';

// The `kind` suite runs this, on a cluster with two workers.
const name = process.env['ORRERY_KIND_CLUSTER'];
test.skip(!name, 'ORRERY_KIND_CLUSTER names no kind cluster of this machine');
/** Opening it loads nginx onto the nodes, which may reach no registry. */
const CHAPTER = 'controllers';

test('a kind cluster is seen and used as the simulated one is', async ({ orrery }) => {
  test.setTimeout(600_000);
  const { window } = await orrery.start({}, CHAPTER);
  const { page } = window;
  await page.getByRole('button', { name: 'Choose a cluster' }).click();
  const dialog = page.getByRole('dialog', { name: 'Clusters' });
  await expect(dialog.getByText(name!, { exact: true })).toBeVisible();
  await page.screenshot({ path: 'test-results/kind-chooser.png' });
  await dialog.getByRole('button', { name: `Use ${name}` }).click();
  await expect(window.part(`Node ${name}-worker2`)).toBeVisible({ timeout: 150_000 });
  await window.terminal.shows(new RegExp(`${name} ${CHAPTER} \\$`));
  await window.terminal.type('kubectl create deployment seen --image=nginx:1.27 --replicas=2');
  try {
    await expect(window.part('Pod seen-.*Running')).toBeVisible({ timeout: 150_000 });
    await page.screenshot({ path: 'test-results/kind-diagram.png' });
    await window.terminal.type(`lab shell ${name}-worker`);
    await window.terminal.shows(`root@${name}-worker:/#`);
    await window.terminal.type('until crictl ps | grep nginx; do sleep 1; done; exit');
    await window.terminal.shows(/Running +nginx /);
    await window.terminal.isReady();
  } finally {
    await window.terminal.type('kubectl delete deployment seen');
    await window.terminal.shows('deleted');
  }
});

test('a kind cluster is switched off and on from the chooser, and comes back with what was in it', async ({
  orrery,
}) => {
  test.setTimeout(600_000);
  const { window } = await orrery.start({}, CHAPTER);
  const { page } = window;
  const dialog = page.getByRole('dialog', { name: 'Clusters' });
  const chooser = page.getByRole('button', { name: 'Choose a cluster' });
  const use = async (): Promise<void> => {
    if (!(await dialog.isVisible())) await chooser.click();
    await dialog.getByRole('button', { name: `Use ${name}`, exact: true }).click();
    await expect(window.part(`Node ${name}-worker2`)).toBeVisible({ timeout: 200_000 });
  };
  await use();
  await window.terminal.shows(new RegExp(`${name} ${CHAPTER} \\$`));
  await window.terminal.type('kubectl create deployment kept --image=nginx:1.27');
  await expect(window.part('Pod kept-.*Running')).toBeVisible({ timeout: 150_000 });
  await chooser.click();
  await dialog.getByRole('button', { name: `Stop ${name}` }).click();
  // What is in use is left first: the simulated cluster is there at once.
  await expect(chooser).toContainText('simulated cluster', { timeout: 60_000 });
  const on = dialog.getByRole('button', { name: `Start ${name}` });
  await expect(on).toBeEnabled({ timeout: 120_000 });
  await page.screenshot({ path: 'test-results/kind-off.png' });
  await on.click();
  await expect(dialog.getByRole('button', { name: `Stop ${name}` })).toBeEnabled({ timeout: 120_000 });
  await use();
  await expect(window.part('Pod kept-.*Running')).toBeVisible({ timeout: 200_000 });
  await window.terminal.type('kubectl delete deployment kept');
  await window.terminal.shows('deployment.apps "kept" deleted');
});
