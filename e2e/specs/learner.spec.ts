// A slow learner who makes mistakes completes five chapters, from a home folder whose .bashrc names another cluster.
import { expect, test } from '../fixtures/production.ts';
import { KeyboardLearner, Learner } from '../pages/learner.ts';

const LAPTOP = { width: 1280, height: 720 };

test.afterEach(({ orrery, production }) => {
  expect(production).toEqual([]);
  expect(orrery.loggedErrors()).toEqual([]);
});

test(
  'first-app: from the first start, with a typo and a quit halfway',
  { tag: '@landing' },
  async ({ orrery }, info) => {
    let learner = new Learner((await orrery.startAtHome({ warmsUp: true })).window);
    await learner.page.setViewportSize(LAPTOP);
    await learner.press('Start learning');
    await learner.window.isOpen('first-app');
    await learner.run('kubectl create deployment hello --image=ngnix:1.27', 'hello created');
    await learner.isCorrected('deploy', 'must be exactly');
    await learner.page.screenshot({ path: info.outputPath('typo.png') });
    await learner.run('kubectl delete deployment hello', 'deleted');
    await learner.press('kubectl create deployment hello', learner.step('deploy'));
    await learner.window.terminal.shows(/nginx:1.27$/);
    await learner.page.keyboard.press('Enter');
    await learner.isAt('expose');
    await learner.run('kubectl expose deployment hello --port=80', 'exposed');

    await learner.isAt('open-page');
    await learner.answer('open-page', 'hello');
    await expect(learner.step('open-page')).toContainText('Not quite');
    await learner.takeHint('open-page');
    await learner.page.getByRole('tab', { name: 'Preview' }).click();
    const heading = learner.page.getByTitle('Page preview').contentFrame().getByRole('heading');
    await learner.answer('open-page', await heading.innerText());
    await learner.isAt('delete-pod');
    await learner.page.screenshot({ path: info.outputPath('preview.png') });
    await learner.run('kubectl get pods -o name', /^pod\/hello-/m);
    const [pod] = /pod\/hello-\S+/.exec(await learner.window.terminal.text())!;

    await orrery.stop();
    learner = new Learner((await orrery.startAtHome({ warmsUp: true })).window);
    await learner.press(/^Continue$/);
    await learner.window.isOpen('first-app');
    await learner.isAt('delete-pod');
    await learner.run(`kubectl delete ${pod}`, 'deleted');
    await learner.isAt('scale');
    await learner.run('kubectl scale deployment hello --replicas=4', 'scaled');
    await learner.isAt('second-app');
    await learner.run('kubectl create deployment blog --image=httpd:2.4 --replicas=2', 'created');
    await learner.run('kubectl expose deployment blog --port=80', 'exposed');
    await learner.isAt('remove');
    await learner.run('kubectl delete deployment hello', 'deleted');
    await learner.isCorrected('remove', 'a separate object');
    await learner.run('kubectl delete service hello', 'deleted');
    await learner.hasFinished();
    await learner.press('Next chapter');
    await learner.window.isOpen('switch-it-on');
  },
);

test('manifests: in the Editor, with Diff and Apply', async ({ orrery }, info) => {
  const { window } = await orrery.start({}, 'manifests');
  const learner = new Learner(window);
  const generate = (name: string, flags = '') =>
    learner.run(`k create deploy ${name} --image=nginx:1.27 ${flags} --dry-run=client -o yaml > ${name}.yaml`, name);
  // A folder's only manifest opens by itself, and that folds the list of files.
  await window.lead('Editor');
  await expect(learner.code).toHaveAccessibleName('Text of pod.yaml');
  await learner.apply('pod/solo created');

  await learner.isAt('generate');
  await generate('shop');
  await learner.openFile('shop.yaml');
  await learner.replaceLine('replicas: 1', 'replicas: 2');
  await learner.apply('shop created');

  await learner.isAt('explain');
  await learner.openFile('shop.yaml');
  await learner.replaceLine('replicas: 2', 'replicas: 2\n  minReadySecond: 5');
  await expect(window.page.getByRole('button', { name: /Did you mean "minReadySeconds"/ })).toBeVisible();
  await learner.replaceLine('minReadySecond', 'minReadySeconds: 5');
  await learner.press(/^Diff: /);
  await window.terminal.shows(/^\+ +minReadySeconds: 5/m);
  await learner.isCorrected('explain', 'shop.yaml differs from the cluster.');
  const difference = learner.step('explain').getByText('spec.minReadySeconds:');
  await expect(difference).toBeHidden();
  await learner.step('explain').getByText('Details').click();
  await expect(difference).toBeVisible();
  await expect(learner.step('explain')).not.toContainText('Your last command failed');
  await window.page.screenshot({ path: info.outputPath('diff.png') });
  await learner.apply('shop configured');

  await learner.reach('select');
  await learner.run('kubectl wait pod/report-d --for=create', 'condition met');
  await learner.run('kubectl delete pods -l env=test', '"report-c" deleted');
  await learner.isCorrected('select', 'had to stay was deleted');
  await learner.press('Reset step', learner.step('select'));
  await learner.press('Reset step', window.page.getByRole('dialog'));
  await expect(window.notice('The step was reset')).toBeVisible();
  await learner.run('kubectl delete pods -l env=test,team=sales', '"report-d" deleted');

  await learner.isAt('namespace');
  await learner.run('kubectl apply -f shop.yaml -n staging', 'NotFound');
  await learner.run('kubectl create namespace staging', 'created');
  await learner.run('kubectl apply -f shop.yaml -n staging', 'shop created');

  await learner.isAt('write');
  await generate('docs', '-n staging -r 2');
  await learner.openFile('docs.yaml');
  await learner.replaceLine('app: docs', 'tier: front');
  await learner.apply('docs created');
  await learner.isCorrected('write', 'The label is on the Deployment itself');
  await window.lead('Editor');
  await learner.replaceLine(/^ {8}app: docs/, 'app: docs\n        tier: front');
  await learner.apply('docs configured');
  await learner.hasFinished();
});

test('two-halves: by keyboard alone', async ({ orrery }) => {
  const { window } = await orrery.startAtHome();
  const { page } = window;
  const learner = new KeyboardLearner(window);
  await learner.activate(page.locator('[data-workspace="two-halves"]'));
  await window.isOpen('two-halves');
  await learner.answer('count-nodes', '2');
  await expect(learner.step('count-nodes')).toContainText('Not quite');
  await learner.takeHint('count-nodes');
  await learner.run('kubectl get pods -n kube-system', 'kube-proxy-');
  await learner.answer('count-nodes', '3');
  await learner.isAt('find-etcd');
  await learner.answer('find-etcd', 'control-plane');
  await learner.isAt('read-a-log');
  await learner.run('kubectl logs -n kube-system daemonset/kube-proxy', 'Using iptables');
  await learner.answer('read-a-log', 'iptables');
  await learner.isAt('find-the-kubelet');
  await learner.answer('find-the-kubelet', 'active (running)');

  await learner.isAt('name-the-parts');
  await learner.order('name-the-parts', ['kube-proxy']);
  await expect(learner.step('name-the-parts')).toContainText('Not quite');
  await learner.order('name-the-parts', [
    'kube-apiserver',
    'etcd',
    'kube-scheduler',
    'kube-controller-manager',
    'cloud-controller-manager',
    'kubelet',
    'container runtime',
  ]);

  await learner.isAt('leave-a-note');
  await learner.run('lab edit halves.yaml', 'halves.yaml');
  await expect(learner.code).toBeFocused();
  await page.keyboard.insertText(
    'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: halves }\ndata: { decides: control-plane, runs: worker }\n',
  );
  await page.keyboard.press('ControlOrMeta+Shift+Enter');
  await learner.hasFinished();
  await learner.press('All chapters');
  await expect(page.locator('[data-workspace="two-halves"]')).toContainText('Complete');
});

test('path-of-apply: with a prediction and lab trace', async ({ orrery, production }, info) => {
  const { window } = await orrery.start({}, 'path-of-apply');
  const { page } = window;
  const learner = new Learner(window);
  await page.setViewportSize(LAPTOP);
  const prediction = page.getByRole('group', { name: 'Prediction' }).first();
  await learner.press('Yes, kubectl waits', prediction);
  await learner.run('k apply -f pod.yml', 'does not exist');
  await learner.run('k apply -f pod.yaml', 'pod/web created');
  await learner.isAt('who-filled-it');
  await expect(prediction).toContainText(/You said\s*Yes.*Not quite.*Result\s*kubectl prints/, { timeout: 90_000 });
  await page.screenshot({ path: info.outputPath('journey.png') });
  await learner.answer('who-filled-it', 'schedulerName');
  await expect(learner.step('who-filled-it')).toContainText('That says who chooses');
  await learner.answer('who-filled-it', '.spec.nodeName');

  await learner.isAt('order-the-hops');
  await page.keyboard.press('F10');
  await learner.run('lab trace', /etcd stored Pod web[^]*scheduler bound[^]*kubelet/);
  await page.keyboard.press('F10');
  await learner.order('order-the-hops', [
    'sends the Pod',
    'fills in defaults',
    'stores the Pod',
    'without a node',
    'binds the Pod',
    'its new Pod',
    'pulls the image',
    'starts the container',
  ]);
  await learner.isAt('reach-it');
  await learner.run('kubectl expose pod web --port=80', 'exposed');

  await learner.isAt('stuck-twice');
  await learner.openFile('shop.yaml');
  await learner.apply('BadRequest');
  await learner.replaceLine('port: 80', '- containerPort: 80');
  await learner.apply('pod/shop created');
  await learner.press('Open shop.yaml');
  await learner.replaceLine('image:', 'image: nginx:1.27');
  await learner.apply('pod/shop configured');
  await learner.press(/^The scheduler$/, learner.step('stuck-twice'));
  await expect(learner.step('stuck-twice')).toContainText('Not quite');
  await learner.press('The container runtime', learner.step('stuck-twice'));
  await learner.hasFinished();

  // The mock was there all along: a deliberate request is the only one that it has seen.
  await learner.run('kubectl --kubeconfig ~/prod get --raw /deliberate', 'this is production');
  expect(production.splice(0)).toEqual(['/deliberate']);
});

test('a-service-is-a-query: with a scratch Pod, a long break and a visit to the playground', async ({ orrery }) => {
  const { window } = await orrery.start({}, 'a-service-is-a-query');
  const learner = new Learner(window);
  await learner.run('kubectl run scratch --image=nginx:1.27', 'created');
  await learner.answer('read-labels', 'Front ');
  await learner.isAt('nothing-found');
  await learner.run('lab clock skip 300; echo status=$?', 'status=0');
  await learner.answer('nothing-found', '<unset>');
  await learner.isAt('fix-the-query');
  await learner.run('kubectl set selector service shop app=shop', 'updated');
  await learner.isAt('fix-the-port');
  await learner.takeHint('fix-the-port');

  await window.page.keyboard.press('ControlOrMeta+Shift+H');
  await learner.press('Open the playground');
  await window.isOpen('playground-1');
  await learner.run('kubectl get pods', 'No resources found');
  await window.openChapter('a-service-is-a-query');
  await learner.isAt('fix-the-port');
  await expect(learner.step('fix-the-port')).toBeInViewport();
  await expect(learner.step('fix-the-port').getByRole('list', { name: 'Hints' })).toBeVisible();
  await window.terminal.shows('selector updated');

  await window.terminal.type('kubectl edit service shop');
  await expect(learner.code).toBeFocused();
  await window.page.keyboard.press('ControlOrMeta+End');
  await learner.replaceLine(/^ +targetPort:/, 'targetPort: 80');
  await learner.press('Save and close');
  await learner.isAt('take-one-out');
  await learner.run('kubectl label pod scratch app=aside', 'labeled');
  await learner.isCorrected('take-one-out', 'that the Deployment created');
  await learner.run('kubectl get pods -o name', 'pod/shop-');
  const [pod] = /pod\/shop-\S+/.exec(await window.terminal.text())!;
  await learner.run(`kubectl label ${pod} app=aside --overwrite`, 'labeled');

  await learner.reach('write-a-service');
  await learner.run('kubectl create service clusterip reviews --tcp=8080:80', 'created');
  await learner.isCorrected('write-a-service', 'other Pods too');
  await learner.run('kubectl set selector service reviews app=reviews,track=stable', 'updated');
  await learner.hasFinished();
});
