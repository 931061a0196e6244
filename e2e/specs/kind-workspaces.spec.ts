import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from '../fixtures/app.ts';

// The `kind` suite runs this, on a cluster with two workers.
const name = process.env['ORRERY_KIND_CLUSTER'] ?? '';
test.skip(!name, 'ORRERY_KIND_CLUSTER names no kind cluster of this machine');

const SLOW = { timeout: 150_000 };

test('on kind, resets, another chapter and a restart leave other people’s objects alone', async ({ orrery }, info) => {
  test.setTimeout(900_000);
  const kubeconfig = path.join(orrery.data, 'outside-kubeconfig');
  writeFileSync(kubeconfig, execFileSync('kind', ['get', 'kubeconfig', '--name', name]));
  const outside = (line: string): string =>
    execFileSync('kubectl', ['--kubeconfig', kubeconfig, ...line.split(' ')], { encoding: 'utf8' }).trim();
  const deployments = (): string => outside('get deployments -o name');
  let { window } = await orrery.start({}, 'first-app');
  const picture = (title: string) => window.page.screenshot({ path: info.outputPath(`${title}.png`) });
  const reachesStep = (step: number) =>
    expect(window.page.getByRole('status').filter({ hasText: `Step ${step} of` })).toBeVisible(SLOW);
  const openChapter = async (id: string, step: number): Promise<void> => {
    await window.choose(id);
    await window.isOpen(id);
    await reachesStep(step);
    await window.terminal.isReady();
  };

  await test.step('chapter 1 begins, while somebody else works in the cluster', async () => {
    await window.page.setViewportSize({ width: 1366, height: 768 });
    await window.page.getByRole('button', { name: 'Choose a cluster' }).click();
    await window.page.getByRole('button', { name: `Use ${name}`, exact: true }).click();
    await window.terminal.shows(new RegExp(`${name} first-app \\$`), SLOW.timeout);
    await reachesStep(1);
    await window.terminal.type('kubectl create deployment hello --image=nginx:1.27');
    await reachesStep(2);
    await window.terminal.type('kubectl create namespace team; kubectl delete deployment hello');
    await window.terminal.shows('"hello" deleted');
    outside('create secret generic theirs -n team');
    outside('create configmap theirs');
  });

  await test.step('Reset step lists what it does, and catches up to the step', async () => {
    await window.step(2).getByRole('button', { name: 'Reset step' }).click();
    const dialog = window.page.getByRole('dialog', { name: 'Reset this step?' });
    await expect(dialog.getByRole('listitem')).toHaveText(['Namespace team: needed by Secret team/theirs'], SLOW);
    await picture('reset-step');
    await dialog.getByRole('button', { name: 'Reset step' }).click();
    await expect(window.notice('The step was reset')).toBeVisible(SLOW);
    expect(deployments()).toBe('deployment.apps/hello');
  });

  await test.step('another chapter starts clean, and Continue returns to kind with its API server stopped', async () => {
    await openChapter('two-halves', 1);
    expect(deployments()).toBe('');
    await window.terminal.type('lab component stop kube-apiserver');
    await expect(window.status).toContainText('kube-apiserver', SLOW);
    await orrery.stop();
    ({ window } = await orrery.start({}, 'two-halves'));
    await expect(window.page.getByRole('region', { name: 'Cluster in use' })).toContainText(name);
    await expect(window.status).toContainText('kube-apiserver is stopped');
    await picture('api-server-stopped');
    await window.terminal.type('lab component start kube-apiserver');
    await expect(window.status).not.toContainText('kube-apiserver', SLOW);
    await expect(() => deployments()).toPass(SLOW);
  });

  await test.step('chapter 1 gets its objects back, and its reset deletes only those', async () => {
    await openChapter('first-app', 2);
    expect(deployments()).toBe('deployment.apps/hello');
    await picture('returned');
    await window.command('Reset chapter');
    const dialog = window.page.getByRole('dialog', { name: 'Reset this chapter?' });
    await expect(dialog.getByRole('region', { name: 'Deleted' }).getByRole('listitem')).toHaveText(
      ['Deployment hello'],
      SLOW,
    );
    await dialog.getByRole('button', { name: 'Reset chapter' }).click();
    await expect(window.notice('The chapter was reset')).toBeVisible(SLOW);
    expect(deployments()).toBe('');
    // These fail if the objects are gone.
    outside('delete configmap theirs');
    outside('delete secret theirs -n team');
    outside('delete namespace team --wait=false');
  });
});
