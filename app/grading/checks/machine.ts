import { machinesOf, nodesNamed } from '../../cluster/machines.ts';
import type { MachineView, NetworkCut } from '../../contracts/ipc/map.ts';
import { isCut, OUTSIDE } from '../../shared/network-cuts.ts';
import { code } from '../sightings/sighting.ts';
import type { CheckType } from './check.ts';

function isMachineCutOff(one: MachineView, all: readonly MachineView[], cuts: readonly NetworkCut[]): boolean {
  const controlPlanes = all.filter(({ role }) => role === 'control-plane');
  const isCutFrom = ({ name }: MachineView): boolean => isCut(cuts, one.name, name);
  if (controlPlanes.length <= 1) return (one.role === 'control-plane' ? all : controlPlanes).some(isCutFrom);
  // The others stay connected when one of several is cut off.
  return isCut(cuts, one.name, OUTSIDE) || controlPlanes.filter(isCutFrom).length > controlPlanes.length / 2;
}

/** A machine's power and cuts, which the API cannot show. The only control plane node counts as cut off if any node is. */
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
        const isCutOff = isMachineCutOff(one, all, machines.cuts());
        return { node: one.name, state: describe(one.hasPower, isCutOff) };
      });
    const wrong = found.filter(({ state }) => state !== wanted);
    return Promise.resolve({
      passed: wrong.length === 0,
      expected: `${name} ${wanted}`,
      observed: found.map(({ node, state }) => `${node} ${state}`).join(', '),
      seen: {
        detail: wrong.map(({ node, state }) => `${code(node)} is ${state}.`).join(' '),
        about: name,
        fallback: 'At least one machine is not in that state.',
      },
    });
  },
};
