import { expect, test } from '../fixtures/app.ts';
import { accessibilityProblems } from '../pages/accessibility.ts';
import { Learner } from '../pages/learner.ts';

const LAPTOP = { width: 1366, height: 768 };

test('an answer and a prediction are pointed at in the diagram', async ({ orrery }, info) => {
  const { window } = await orrery.start();
  await window.useRealTime();
  const { page } = window;
  const learner = new Learner(window);
  const question = learner.step('find-etcd');
  await page.setViewportSize(LAPTOP);
  await learner.answer('count-nodes', '2');
  await expect(learner.step('count-nodes')).toContainText('any that runs beside the control plane');
  await learner.answer('count-nodes', '3');
  await learner.isAt('find-etcd');

  await test.step('by mouse, with two wrong turns', async () => {
    await learner.press('Point at it', question);
    await window.part('etcd').click();
    await expect(question).toContainText('That is not a node');
    await page.screenshot({ path: info.outputPath('pointing.png') });
    expect(await accessibilityProblems(page, 'article')).toEqual([]);
    await window.part('Node worker-1').click();
    await expect(question).toContainText(/Not quite.*The NODE column/);
    await learner.press('Point at it', question);
    await window.part('Node control-plane').click();
    for (const id of ['read-a-log', 'find-the-kubelet', 'name-the-parts']) {
      await learner.isAt(id);
      await learner.press('Skip', learner.step(id));
    }
  });

  const prediction = page.getByRole('group', { name: 'Prediction' });
  await test.step('by keyboard', async () => {
    const point = prediction.getByRole('button', { name: 'Point at it' });
    const diagram = page.getByRole('group', { name: /^Cluster diagram/ });
    await point.press('Enter');
    await expect(diagram).toBeFocused();
    await page.keyboard.press('Escape');
    await expect(point).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(diagram).toBeFocused();
    await window.part('kube-scheduler').press('Enter');
    await expect(prediction).toContainText(/You chose\s*kube-scheduler\s*Result\s*Do the step/);
  });

  await learner.run(
    'k create configmap halves --from-literal=decides=control-plane --from-literal=runs=worker',
    'created',
  );
  await expect(prediction).toContainText('Not quite. Assigns each new Pod to a node');
  await expect(
    page.getByRole('region', { name: 'Replay' }).getByRole('button', { name: /^(Pause|Show live)$/ }),
  ).toBeVisible();
  await page.screenshot({ path: info.outputPath('replay.png') });
});

test('components that the learner has met stay on the map in other chapters', async ({ orrery }, info) => {
  const { window } = await orrery.start({}, 'manifests');
  const learner = new Learner(window);
  await window.page.setViewportSize(LAPTOP);
  await expect(window.part('Node worker-1')).toBeVisible();
  await expect(window.part('kube-scheduler')).toBeHidden();
  await window.openChapter('two-halves');
  await learner.answer('count-nodes', '3');
  await learner.isAt('find-etcd');

  await window.openChapter('manifests');
  await learner.run('kubectl apply -f pod.yaml', 'created');
  await learner.isAt('generate');
  await expect(window.part('kube-scheduler')).toBeVisible();
  await window.page.screenshot({ path: info.outputPath('kept.png') });

  await test.step('until they are switched off, also in the next step', async () => {
    await window.page.getByRole('button', { name: 'Components', exact: true }).click();
    await learner.press('Skip', learner.step('generate'));
    await expect(learner.step('generate')).toContainText('Skipped');
    await expect(window.part('kube-scheduler')).toBeHidden();
  });
});

test(
  'a result stays in view until the reader goes on, and then the next subject is framed',
  { tag: '@landing' },
  async ({ orrery }, info) => {
    const { window } = await orrery.start({}, 'a-service-is-a-query');
    const { page } = window;
    const learner = new Learner(window);
    const card = (name: string) =>
      page.locator('#stage-view .view-item', { hasText: 'Deployment' }).filter({ hasText: name });
    await page.setViewportSize(LAPTOP);
    await learner.answer('read-labels', 'front');
    const spoiler = page.getByText('the selector and the labels disagree');
    await expect(spoiler).toBeHidden();
    await learner.answer('nothing-found', 'unset');
    await expect(spoiler).toBeVisible();
    await learner.run(
      `k patch svc shop -p '{"spec":{"selector":{"app":"shop"},"ports":[{"port":80,"targetPort":80}]}}'`,
      'patched',
    );
    await learner.isAt('take-one-out');
    await learner.step('take-one-out').evaluate((step) => step.scrollIntoView({ block: 'end' }));
    await learner.reach('take-one-out');
    await expect(page.getByRole('tab', { name: 'Objects' })).toHaveAttribute('aria-selected', 'true');
    await learner.run('k label $(k get pods -o name | head -1) app=aside --overwrite', 'labeled');
    await learner.isAt('write-a-service');
    await learner.waitForFolding();

    await learner.run('k get deployments -o name', 'deployment.apps/shop');
    expect(await window.terminal.text()).not.toContain('reviews');
    await expect(page.getByRole('button', { name: 'Start this step' })).toBeAttached();
    await page.screenshot({ path: info.outputPath('result.png') });

    await learner.step('write-a-service').scrollIntoViewIfNeeded();
    await expect(page.getByRole('button', { name: 'Start this step' })).toBeHidden();
    await window.isLedBy('Map');
    await expect(card('reviews-stable')).toBeInViewport({ ratio: 0.99 });
    await expect(card('reviews-beta')).toBeInViewport({ ratio: 0.99 });
    await expect(page.getByRole('tab', { name: 'Objects' })).toHaveAttribute('aria-selected', 'true');
    await page.screenshot({ path: info.outputPath('framed.png') });
  },
);

test('a picture that would give the answer away comes with the right answer', async ({ orrery }) => {
  const { window } = await orrery.start({}, 'the-only-memory');
  const { page } = window;
  const learner = new Learner(window);
  const inside = page.getByRole('dialog', { name: 'Look inside' });
  const key = '/registry/configmaps/default/note';
  await page.setViewportSize(LAPTOP);
  await learner.run('k create configmap note', 'created');
  for (const step of ['remember', 'conflict']) await learner.press('Skip', learner.step(step));
  await learner.answer('find-the-key', '/note');
  await expect(learner.step('find-the-key')).toContainText('Not quite');
  await expect(inside).toBeHidden();

  const pki = '/etc/kubernetes/pki/etcd';
  const etcdctl = `etcdctl --cacert=${pki}/ca.crt --cert=${pki}/server.crt --key=${pki}/server.key`;
  await learner.run(`k exec -n kube-system etcd-control-plane -- ${etcdctl} get ${key} --keys-only`, /^\/registry/m);
  await learner.answer('find-the-key', key);
  await expect(inside).toContainText(key);
  await learner.step('lose-the-memory').scrollIntoViewIfNeeded();
  await expect(inside).toBeHidden();
});
