// What ownership asks and tells the user.
import type { ClusterQuestion, Notice, ResetPreview } from '../../contracts/ipc/index.ts';
import type { SavedObject, WorkspaceRecord } from './ledger.ts';
import { labelOf, type Located } from './object-api.ts';
import type { Unrestored } from './workspace-state.ts';

export type Question = Omit<ClusterQuestion, 'id'>;

export const mayDelete = ({ object }: Located): Question => ({
  title: 'An object is in the way',
  message:
    'This workspace needs the name of an object that it did not create. Deleting that object also deletes what it owns, and cannot be undone.',
  objects: [labelOf(object)],
  action: 'Delete it',
  refusal: 'Keep it',
});

export const maySetAside = ({ title }: WorkspaceRecord, { deleted, kept }: ResetPreview): Question => ({
  title: `Set aside the objects of “${title}”?`,
  message: [
    'They may get in the way here. Orrery saves and deletes them, and creates them again when you return to that playground. Persistent volumes stay. Files and logs inside containers are lost.',
    ...(kept.length > 0 ? [`These stay too. ${kept.join('. ')}.`] : []),
  ].join(' '),
  objects: deleted,
  action: 'Set aside',
  refusal: 'Leave them running',
});

export const nameTaken = ({ object }: Located): Notice => ({
  id: 'name-taken',
  isAboutObjects: true,
  severity: 'warning',
  title: `${labelOf(object)} is in the way`,
  message: 'This workspace did not create it, so no reset deletes it.',
  remedy: 'If you no longer need it, delete it with kubectl and run your command again.',
});

export const staysTheirs = ({ object }: Located, reason: string): Notice => ({
  id: 'stays-theirs',
  isAboutObjects: true,
  severity: 'info',
  title: `${labelOf(object)} does not belong to this workspace`,
  message: `${reason} It stays in the cluster when you reset this workspace or open another.`,
});

export const notRecorded = (error: Error): Notice => ({
  id: 'ownership-not-saved',
  severity: 'warning',
  title: 'The workspace’s record could not be saved',
  message: error.message,
});

export const COMMAND_WAITS: Notice = {
  id: 'command-waits',
  severity: 'info',
  title: 'Your command waits for the set-up',
  message: 'It continues when the cluster is ready. Ctrl+C cancels it.',
};

export const kept = (reasons: readonly string[]): Notice => ({
  id: 'objects-kept',
  isAboutObjects: true,
  severity: 'info',
  title: 'Some objects stay in the cluster',
  message: `${reasons.join('. ')}.`,
});

export const notRestored = (objects: readonly Unrestored[]): Notice => ({
  id: 'objects-not-restored',
  isAboutObjects: true,
  severity: 'warning',
  title: 'Some objects could not be brought back',
  message: `${objects.map(({ saved, reason }) => `${labelOf(saved.manifest)}: ${reason}`).join('. ')}.`,
});

export const notStopped = (id: string, error: Error): Notice => ({
  id: 'not-stopped',
  isAboutObjects: true,
  severity: 'warning',
  title: `${id} could not be stopped again`,
  message: `It was stopped when you left this workspace. ${error.message}`,
});

export function restored({ keepsData }: WorkspaceRecord, objects: readonly SavedObject[]): Notice {
  const has = (kind: string): boolean => objects.some(({ manifest }) => manifest.kind === kind);
  const losses = [
    'Pods are new: their logs, Events and the files in their containers did not come back.',
    has('Service') && 'Services have new cluster IPs.',
    has('Job') && 'Jobs run again.',
    has('PersistentVolumeClaim') && !keepsData && 'Provisioned volumes are empty.',
  ];
  return {
    id: 'objects-restored',
    isAboutObjects: true,
    severity: 'info',
    title: 'Your objects are back',
    message: losses.filter(Boolean).join(' '),
  };
}
