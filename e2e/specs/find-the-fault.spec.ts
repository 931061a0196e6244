import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from '../fixtures/app.ts';
import { Learner } from '../pages/learner.ts';

const CHAPTER = 'find-the-fault';

test('a learner follows the worked example, and is told in an incident that kubectl hid the events', async ({
  orrery,
}, info) => {
  const drawn = { shift: ['too-hungry', 'wrong-host', 'sealed-volume'] };
  writeFileSync(
    path.join(orrery.data, 'progress.json'),
    JSON.stringify({ version: 1, chapters: { [CHAPTER]: { drawn } } }),
  );
  const { window } = await orrery.start({}, CHAPTER);
  const { page } = window;
  await page.setViewportSize({ width: 1366, height: 768 });
  const learner = new Learner(window);
  const choose = (step: string, name: string) => learner.step(step).getByRole('button', { name, exact: true }).click();
  const picture = (name: string) => page.screenshot({ path: info.outputPath(`${name}.png`) });

  await learner.run('kubectl exec -n shop deploy/front -- curl -sS -m 9 http://invoices.shop', 'Failed to connect');
  await picture('1-request');
  await choose('reproduce', 'The name is found, but the connection fails');
  await learner.run('kubectl get pods -n shop -o wide', 'CreateContainerConfigError');
  await choose('first-no', 'Reaching it through the Service');
  await expect(learner.step('first-no')).toContainText('follows from an earlier failure');
  await picture('2-first-no');
  await choose('first-no', 'Starting its container');
  await learner.run('kubectl describe pods -n shop -l app=invoices --show-events', 'Warning');
  await picture('3-events');
  await learner.run('kubectl set env deploy/invoices -n shop --from=configmap/billing --keys=currency', 'updated');

  await window.settle(expect(learner.step('shift-1')).toBeAttached());
  await learner.reach('shift-1');
  await expect(learner.step('shift-1')).toContainText('show no reviews');
  await expect(learner.step('shift-1')).not.toContainText(/Pending|CPU/);
  await learner.run('kubectl -n shop describe pod reviews', 'Burstable');
  const advice = page.getByRole('status', { name: 'Help with the last command' });
  await expect(advice).toContainText('reviews is only the start of a name');
  await picture('4-hidden-events');
  await learner.run('kubectl -n shop describe pod reviews --show-events', 'FailedScheduling');
  await choose('shift-1', 'Does it have a node?');
  await choose('shift-1', "No node has enough CPU left for the Pod's request");
  await expect(learner.step('shift-1').getByRole('group', { name: 'Where it stopped' })).toContainText('Insufficient');
  await expect(learner.step('shift-1').getByRole('button', { name: 'Solution' })).toBeVisible();
  await expect(learner.step('shift-1')).toContainText('Now repair it');
  await picture('5-route');
  await learner.run('kubectl set resources deployment reviews -n shop --requests=cpu=50m', 'updated');
  await window.settle(expect(learner.step('shift-2')).toBeAttached());

  await learner.reach('shift-2');
  await learner.run('kubectl exec -n shop deploy/front -- curl -sS -m 9 http://orders.shop', 'something went wrong');
  await choose('shift-2', 'Do requests get the right answer?');
  await learner.run('kubectl logs -n shop -l app=orders', "bad address 'database'");
  await picture('6-evidence');
  await choose('shift-2', 'The app calls the database by a name that no Service has');
  await expect(learner.step('shift-2')).toContainText('only half of the repair');
  await picture('7-diagnosed');
  await learner.press('Skip', learner.step('shift-2'));

  await learner.reach('shift-3');
  await learner.press('Skip', learner.step('shift-3'));
  const score = page.getByRole('heading', { name: '1 of 3 fixed without help' });
  await score.scrollIntoViewIfNeeded();
  await expect(score).toBeVisible();
  await picture('8-score');
});
