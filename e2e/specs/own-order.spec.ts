import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from '../fixtures/app.ts';
import { Learner } from '../pages/learner.ts';

const PLAYED = { timeout: 90_000 };

const finished = (steps: string) => ({
  steps: Object.fromEntries(steps.split(' ').map((id) => [id, { state: 'done' }])),
});
const CHAPTERS = {
  'first-app': finished('deploy expose open-page delete-pod scale second-app remove'),
  'switch-it-on': finished('api apply controllers scheduler runtime kubelet proxy cloud stop'),
};

test('the first hour ends with a cluster to switch on in any order', async ({ orrery }, info) => {
  test.slow();
  writeFileSync(path.join(orrery.data, 'progress.json'), JSON.stringify({ version: 1, chapters: CHAPTERS }));
  const { window } = await orrery.startAtHome();
  const { page, terminal } = window;
  const learner = new Learner(window);
  const picture = (name: string) => page.screenshot({ path: info.outputPath(`${name}.png`) });
  const switchOf = (label: string) => page.locator(`.map-switch[aria-label^="${label}"]`).first();
  await page.setViewportSize({ width: 1366, height: 768 });

  await learner.press(/What if something is switched off/, page.getByRole('region', { name: 'Your first session' }));
  const situation = page.getByRole('article', { name: 'Situation' });
  for (const next of [/^Next/, /^Next/, /^Finish/]) {
    const unsure = situation.getByRole('radio', { name: 'I don’t know' });
    await expect(unsure.first()).toBeEnabled(PLAYED);
    for (const radio of await unsure.all()) await radio.check();
    await learner.press('Play it', situation);
    await expect(situation.getByRole('region', { name: 'Result' })).toBeFocused(PLAYED);
    await learner.press(next, situation);
    await expect(situation.getByRole('region', { name: 'Result' })).toBeHidden();
  }
  await expect(page.getByRole('heading', { name: 'You know how a cluster works' })).toBeVisible();
  await picture('1-ending');
  await learner.press('Try your own order');
  await expect(window.status).toHaveText('0 of 8 components on', PLAYED);
  await expect(page.locator('.map-switch')).toHaveCount(11);
  await learner.run('kubectl get nodes', 'was refused');
  expect(await terminal.text()).not.toContain('memcache');
  await picture('2-all-off');

  for (const [index, label] of ['Start kubelet', 'Start kube-apiserver', 'Start etcd'].entries()) {
    await switchOf(label).click();
    await terminal.shows(
      new RegExp(`\\$ lab component start ${['kubelet', 'kube-apiserver', 'etcd'].slice(0, index + 1).join(' ')}$`),
    );
  }
  await page.keyboard.press('Enter');
  await window.settle(expect(window.status).toHaveText('2 of 8 components on'));
  await learner.run('kubectl apply -f app.yaml', 'service/hello created');
  await picture('3-applied');
  await learner.run('lab component start cloud controllers', 'kube-controller-manager started');
  await learner.run('lab clock skip 120', /\S/);
  await learner.run('lab component start scheduler', 'kube-scheduler started');
  await learner.run('kubectl get pods -o wide', /Pending.*worker-/);
  await picture('4-placed');
  await learner.run('lab component start runtime', 'container-runtime/worker-2 started');
  await window.settle(expect(window.part('Pod hello')).toHaveAccessibleName(/Running/));
  await picture('5-no-proxy');
  await learner.run('lab component start proxy', 'kube-proxy/worker-2 started');
  await window.settle(expect(page.getByRole('region', { name: 'Replay' })).toContainText(/were answered/));
  await expect(page.locator('.map-switch')).toHaveCount(11);
  await picture('6-served');

  await learner.run('lab component stop all', 'For the control plane and all workers');
  await picture('7-all');
  await learner.press('Start again…');
  await learner.press(/^Reset/, page.getByRole('dialog'));
  await expect(window.status).toHaveText('0 of 8 components on', PLAYED);
});

test('in any playground, a stopped component keeps its switch in view', async ({ orrery }, info) => {
  const { window } = await orrery.start({}, 'playground');
  const { page } = window;
  const learner = new Learner(window);
  await page.setViewportSize({ width: 1366, height: 768 });
  await expect(page.locator('.map-switch')).toHaveCount(0);
  await learner.run('lab component stop etcd runtime/worker-1', 'container-runtime/worker-1 stopped');
  await expect(page.locator('.map-switch[aria-label="Start etcd"]')).toBeVisible();
  await expect(page.locator('.map-switch[aria-label="Start container runtime on worker-1"]')).toBeVisible();
  await page.screenshot({ path: info.outputPath('stopped.png') });
});
