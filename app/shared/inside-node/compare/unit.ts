// A systemd unit that a node needs, against its package, its files and its process.
import type { NodeSetup, UnitFacts } from '../../../contracts/inspection/node-facts.ts';

export type UnitName = 'kubelet' | 'containerd';

export interface UnitComparison {
  readonly unit: UnitFacts;
  /** Why it does no work. `no-files`: kubeadm has not set the kubelet up. */
  readonly difference: 'not-installed' | 'no-files' | 'stopped' | 'failing' | 'no-cri' | undefined;
  /** A file has changed since the process read it, so the repair may only lack a restart. */
  readonly isEdited: boolean;
}

export function compareUnit(name: UnitName, { kubelet, runtime, servesCri }: NodeSetup): UnitComparison {
  const unit = name === 'kubelet' ? kubelet : runtime;
  const { activity, files } = unit;
  const found = { unit, isEdited: files.some(({ isChangedSinceStart }) => isChangedSinceStart) };
  if (activity === 'running') return { ...found, difference: name === 'kubelet' || servesCri ? undefined : 'no-cri' };
  const lacksFiles = name === 'kubelet' && activity !== 'not-installed' && files.every(({ onDisk }) => !onDisk);
  return { ...found, difference: lacksFiles ? 'no-files' : activity };
}
