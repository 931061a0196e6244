// The map, `lab component` and Why say the same of a component.
import { setImmediate } from 'node:timers/promises';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { DELIVERY, deployment, TestLab } from '../../lab-server/testing.ts';
import { componentState } from '../../shared/map/overlays/components/captions.ts';
import { typeOnNode } from '../../sim/addons/control-plane/testing.ts';

let lab: TestLab;
beforeEach(async () => {
  lab = await TestLab.fromTemplate(1);
  await lab.run('clock pause');
});
afterEach(async () => {
  await lab.close();
  await setImmediate();
});

const STATES = [
  {
    state: 'stopped',
    script: 'mv /etc/kubernetes/manifests/NAME.yaml /root/',
    seconds: 30,
    map: /^stopped$/,
    list: /^stopped /,
    why: /NAME is stopped, so/,
  },
  {
    state: 'crashing',
    script: "sed -i 's/^    - NAME$/&\\n    - --no-such-flag/' /etc/kubernetes/manifests/NAME.yaml",
    seconds: 45,
    map: /^crashing$/,
    list: /^crashing /,
    why: /NAME keeps crashing, so[^]*unknown flag: --no-such-flag/,
  },
  {
    state: 'waiting for its Lease',
    holder: 'another',
    script: 'true',
    seconds: 25,
    map: /^waits for its Lease$/,
    list: /^running +waits for the Lease/,
    why: /NAME waits for its Lease[^]*In progress/,
  },
  {
    state: 'running and refused',
    script:
      'sed -i s/:6443/:6444/ /etc/kubernetes/{scheduler,controller-manager}.conf; crictl stop $(crictl ps -q --name NAME)',
    seconds: 40,
    map: /^runs, but cannot use the API server$/,
    list: /^running +runs, but cannot use the API server/,
    why: /NAME runs, but .*Its log says: .*:6444/,
  },
];
const CASES = ['kube-scheduler', 'kube-controller-manager'].flatMap((name) => STATES.map((one) => ({ name, ...one })));

test('the list of problems quotes the log of a crashing component', async () => {
  await typeOnNode(lab.cluster.sim, STATES[1]!.script.replaceAll('NAME', 'kube-scheduler'), 0, 45_000);
  await expect.poll(() => lab.run('why'), DELIVERY).toMatch(/Its log says: .*--no-such-flag/);
});

test.each(CASES)('$name is $state', async ({ name, holder, script, seconds, map, list, why }) => {
  const leases = { group: 'coordination.k8s.io', version: 'v1', resource: 'leases', namespace: 'kube-system' };
  const spec = { holderIdentity: holder, leaseDurationSeconds: 600 };
  if (holder)
    await lab.cluster.client.apply(leases, name, {
      apiVersion: 'coordination.k8s.io/v1',
      kind: 'Lease',
      metadata: { name },
      spec,
    });
  await typeOnNode(lab.cluster.sim, script.replaceAll('NAME', name), 0, seconds * 1_000);
  await lab.apply('default', deployment());
  await lab.advance(1);
  const parts = new Map(
    lab.cluster
      .capability('components')!
      .list()
      .map((part) => [part.id, part]),
  );
  expect(componentState(name, parts, 'sim').spoken).toMatch(map);
  expect(new RegExp(`^${name} +(.*)`, 'm').exec(await lab.run('component list'))?.[1]).toMatch(list);
  await expect.poll(() => lab.run('why deploy/web'), DELIVERY).toMatch(new RegExp(why.source.replace('NAME', name)));
});
