import { afterEach, beforeEach, expect, test } from 'vitest';
import { typeOnNode } from '../sim/addons/control-plane/testing.ts';
import { TestLab } from './testing.ts';

let lab: TestLab;
beforeEach(async () => {
  lab = await TestLab.fromTemplate(1);
  lab.cluster.sim.clock.pause();
}, 30_000);
afterEach(() => lab.close());

const MANIFESTS = '/etc/kubernetes/manifests';

test.each(['kube-apiserver', 'kube-scheduler', 'etcd'])(
  '%s does not start without its manifest',
  async (id) => {
    const { sim } = lab.cluster;
    await typeOnNode(sim, `mv ${MANIFESTS}/${id}.yaml /tmp`, 0, 30_000);
    expect(await lab.run(`component start ${id}`)).toContain('its container is not running');
    expect(sim.component(id)?.running).toBe(false);

    await typeOnNode(sim, `mv /tmp/${id}.yaml ${MANIFESTS}`, 0, 30_000);
    expect(sim.component(id)?.running).toBe(true);
    await lab.run(`component stop ${id}`);
    expect(await lab.run(`component start ${id}`)).toBe(`${id} started\n`);
  },
  30_000,
);
