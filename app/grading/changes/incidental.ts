// Changes to an object that a task lets the learner edit, which its list need not name.
import type { Deployment, Service } from '../../contracts/k8s/index.ts';
import type { Fields } from './decided-fields.ts';
import type { FieldChange } from './field-changes.ts';

/** Whether the task's checks, files or correct solutions contain this word. */
export type Mentions = (word: string) => boolean;

/** What a field becomes when the object is written again without it. */
const DEFAULTS: Readonly<Record<string, readonly unknown[]>> = {
  terminationGracePeriodSeconds: [30],
  imagePullPolicy: ['IfNotPresent'],
  minReadySeconds: [0],
  progressDeadlineSeconds: [600],
  revisionHistoryLimit: [10],
  strategy: ['RollingUpdate', '25%'],
  updateStrategy: ['RollingUpdate', 0, 1],
};

/** Allowed where the task mentions the field, so that a wrong value costs only its check's points. */
const ON_REQUEST = [
  ...Object.keys(DEFAULTS),
  '+resources',
  '+fsGroup',
  '+readinessProbe',
  '+livenessProbe',
  '+startupProbe',
];

/** What a correct change of the first field can also need. */
const IMPLIED: Readonly<Record<string, string>> = {
  image: 'imagePullPolicy',
  // A quota or a full node can leave no room for the extra Pod of a rolling update.
  resources: 'spec.strategy',
  affinity: 'spec.strategy',
  ingressClassName: 'annotations.kubernetes.io/ingress.class',
  volumes: '+securityContext.fsGroup',
};

/** The patterns that are allowed beside those of an object's list. */
export function incidentalPatterns(fields: Fields, listed: readonly string[], mentions: Mentions): string[] {
  const template = (fields as Deployment).spec?.template;
  // The extra Pod of a rolling update may be unable to attach a claim that the old Pod still uses.
  const mayMountClaim =
    listed.includes('volumes') && template?.spec?.volumes?.some(({ persistentVolumeClaim }) => persistentVolumeClaim);
  return [
    'spec.ports.*.name',
    '+containers.*.ports',
    // A workload's selector must match its template, whose labels are compared.
    ...(template ? ['spec.selector'] : []),
    ...(mayMountClaim ? ['spec.strategy'] : []),
    ...listed.flatMap((pattern) => IMPLIED[pattern] ?? []),
    ...ON_REQUEST.filter((pattern) => mentions(pattern.replace('+', ''))),
  ];
}

export function isBackToDefault({ path, how, value }: FieldChange): boolean {
  return path
    .split('.')
    .some((field) => Object.hasOwn(DEFAULTS, field) && (how === 'removed' || DEFAULTS[field]!.includes(value)));
}

/** A label that `kubectl create`, `run` or `expose` adds, or that the task asks for. */
export function isExpectedLabel(name: string, fields: Fields, change: FieldChange, mentions: Mentions): boolean {
  const [, template, key] = /^(spec\.(?:.+\.)?template\.)?metadata\.labels\.(.+)/.exec(change.path) ?? [];
  if (key === undefined || change.how === 'removed' || (template && change.how === 'changed')) return false;
  const value = String(change.value);
  const selected = (fields as Deployment).spec?.template?.metadata?.labels ?? (fields as Service).spec?.selector;
  return (
    (['app', 'run'].includes(key) && value === name) ||
    (!template && selected?.[key] === value) ||
    (mentions(key) && mentions(value))
  );
}
