// What the API server fills in. A finding leaves it out, because finding the field may be the exercise.
import { isDeepStrictEqual } from 'node:util';
import type { Field } from '../findings/cel-scope.ts';
import { isMap } from '../findings/values.ts';

/** By the field's name. The test beside this file compares them with what the API server does. */
const DEFAULTS: Readonly<Record<string, readonly unknown[]>> = {
  allocateLoadBalancerNodePorts: [true],
  backoffLimit: [6],
  completionMode: ['NonIndexed'],
  completions: [1],
  concurrencyPolicy: ['Allow'],
  defaultMode: [420],
  dnsPolicy: ['ClusterFirst'],
  enableServiceLinks: [true],
  externalTrafficPolicy: ['Cluster'],
  failedJobsHistoryLimit: [1],
  failureThreshold: [3],
  imagePullPolicy: ['IfNotPresent', 'Always'],
  internalTrafficPolicy: ['Cluster'],
  ipFamilies: [['IPv4']],
  ipFamilyPolicy: ['SingleStack'],
  manualSelector: [false],
  maxSurge: ['25%'],
  maxUnavailable: ['25%'],
  minReplicas: [1],
  parallelism: [1],
  partition: [0],
  periodSeconds: [10],
  persistentVolumeReclaimPolicy: ['Retain'],
  podManagementPolicy: ['OrderedReady'],
  podReplacementPolicy: ['TerminatingOrFailed'],
  policyTypes: [['Ingress']],
  preemptionPolicy: ['PreemptLowerPriority'],
  priority: [0],
  progressDeadlineSeconds: [600],
  protocol: ['TCP'],
  reclaimPolicy: ['Delete'],
  restartPolicy: ['Always'],
  revisionHistoryLimit: [10],
  schedulerName: ['default-scheduler'],
  scheme: ['HTTP'],
  serviceAccount: ['default'],
  serviceAccountName: ['default'],
  sessionAffinity: ['None'],
  storageClassName: ['standard'],
  successfulJobsHistoryLimit: [3],
  successThreshold: [1],
  suspend: [false],
  terminationGracePeriodSeconds: [30],
  terminationMessagePath: ['/dev/termination-log'],
  terminationMessagePolicy: ['File'],
  timeoutSeconds: [1],
  type: ['RollingUpdate', 'Opaque'],
  volumeBindingMode: ['Immediate'],
  volumeMode: ['Filesystem'],
  whenDeleted: ['Retain'],
  whenScaled: ['Retain'],
};

const withNumbers = (value: unknown): unknown => (typeof value === 'bigint' ? Number(value) : value);

function isTargetPortItsPort({ object }: Field, value: unknown): boolean {
  const { ports = [] } = (object as { spec?: { ports?: { port: unknown; targetPort: unknown }[] } }).spec ?? {};
  return ports.some(({ port, targetPort }) => targetPort === value && port === value);
}

/** Admission adds these to the lists of every Pod. */
export function isAddedEntry(entry: unknown): boolean {
  if (!isMap(entry)) return false;
  const isGraceToleration = withNumbers(entry['tolerationSeconds']) === 300;
  return isGraceToleration || String(entry['name']).startsWith('kube-api-access-');
}

export function isDefault(field: Field, value: unknown): boolean {
  const name = field.steps.at(-1) ?? '';
  if (isMap(value))
    return Object.entries(value).every(([key, inner]) => isDefault({ ...field, steps: [...field.steps, key] }, inner));
  if (value === '') return true;
  if (Array.isArray(value) && value.every(isAddedEntry)) return true;
  if (name === 'targetPort') return isTargetPortItsPort(field, value);
  if (name.startsWith('clusterIP')) return String(value) !== 'None';
  return Object.hasOwn(DEFAULTS, name) && DEFAULTS[name]!.some((one) => isDeepStrictEqual(one, withNumbers(value)));
}
