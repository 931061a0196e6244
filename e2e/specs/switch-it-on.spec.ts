import { expect, test } from '../fixtures/app.ts';
import { Learner } from '../pages/learner.ts';

const ALARMS = '.map-item:is([data-state="failed"], [data-state="stopped"]), .map-item [data-tone="bad"]';

test('a cluster is switched on from the map, and its visitors outlast a restart @landing', async ({ orrery }) => {
  const { window } = await orrery.start({}, 'switch-it-on');
  const { page, terminal } = window;
  const learner = new Learner(window);
  const switchOf = (label: string) => page.locator(`.map-switch[aria-label^="${label}"]`).first();

  await expect(window.status).toHaveText('0 of 8 components on');
  await expect(window.part('Node worker-1')).toBeVisible();
  await expect(window.part('kubelet on worker-1, off')).toBeVisible();
  await expect(page.locator(ALARMS)).toHaveCount(0);

  await learner.press('It cannot connect');
  await switchOf('Start etcd').click();
  await terminal.shows(/\$ lab component start etcd$/);
  await expect(window.status).toHaveText('0 of 8 components on');
  await page.keyboard.press('Enter');
  await window.settle(expect(window.status).toHaveText('1 of 8 components on'));
  await learner.run('lab component start kube-apiserver', 'started');
  await learner.run('kubectl get nodes', 'worker-2');
  await expect(learner.chapter).toContainText('It cannot connect. Correct.');

  // Too early: it has no runtime yet.
  await switchOf('Start kubelet').click();
  await terminal.shows(/\$ lab component start kubelet$/);
  await page.keyboard.press('Enter');
  await expect(page.getByRole('region', { name: 'Replay' })).toContainText('the container runtime is off');
  await expect(page.locator(ALARMS)).toHaveCount(0);

  await learner.run('kubectl apply -f app.yaml', 'service/hello created');
  const ofRuntime = learner.chapter.getByRole('group', { name: 'Prediction' }).nth(4);
  await learner.press('The Pods start running', ofRuntime);
  await learner.run('lab component start control-plane container-runtime kube-proxy', 'kube-proxy/worker-2 started');
  await window.settle(expect(window.part('Deployment hello')).toHaveAccessibleName(/wants 2, has 2$/));
  await learner.run('kubectl get pods', 'Running');
  await learner.isAt('proxy');
  await expect(ofRuntime).toContainText('The Pods start running. That may have come true');
  await learner.run('lab http hello.default', 'HTTP 200');
  // If the load balancer is ready by then, the next step closes with this one.
  await window.settle(expect(learner.step('proxy')).toHaveClass(/done/));
  // A listing counts only once the cloud has done its work.
  await learner.run('kubectl wait service/hello --for=jsonpath={.status.loadBalancer.ingress}', 'condition met');
  await learner.run('kubectl get services', 'LoadBalancer');
  await learner.isAt('stop');

  await window.part('kube-scheduler').hover();
  await expect(switchOf('Stop kube-scheduler')).toBeVisible();
  await learner.run('lab component stop control-plane', 'cloud-controller-manager stopped');
  await learner.hasFinished();
  await learner.step('stop').scrollIntoViewIfNeeded();
  await learner.press('Skip the summary');
  await expect(learner.chapter.getByRole('button', { name: /^Next/ }).first()).toBeInViewport();

  await orrery.stop();
  const { window: again } = await orrery.start({}, 'switch-it-on');
  await expect(again.status).toHaveText('3 of 8 components on');
  await expect(again.part('Pod hello')).toBeVisible();
  await expect(again.page.getByRole('region', { name: 'Replay' })).toContainText(
    /All of the last \d+ requests were answered/,
  );
});
