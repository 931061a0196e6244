import { machinesOf, nodesNamed } from '../../cluster/machines.ts';
import { isCut } from '../../shared/network-cuts.ts';
import type { CheckType } from './check.ts';

/** A machine's power and cuts, which the API cannot show. The control plane counts as cut off if any node is. */
export const machine: CheckType<'machine'> = {
  kind: 'machine',
  run({ name, power, cutOff }, { cluster }) {
    const machines = machinesOf(cluster);
    const names = nodesNamed(machines, name);
    const all = machines.list();
    const describe = (hasPower: boolean, isCutOff: boolean): string =>
      [
        ...(power === undefined ? [] : [hasPower ? 'powered on' : 'powered off']),
        ...(cutOff === undefined ? [] : [isCutOff ? 'cut off' : 'connected']),
      ].join(' and ');
    const wanted = describe(power === 'on', cutOff === true);
    const found = all
      .filter((one) => names.includes(one.name))
      .map((one) => {
        const peers = all.filter(({ role }) => one.role === 'control-plane' || role === 'control-plane');
        const isCutOff = peers.some((peer) => isCut(machines.cuts(), one.name, peer.name));
        return { node: one.name, state: describe(one.hasPower, isCutOff) };
      });
    return Promise.resolve({
      passed: found.every(({ state }) => state === wanted),
      expected: `${name} ${wanted}`,
      observed: found.map(({ node, state }) => `${node} ${state}`).join(', '),
    });
  },
};
