import type { ScenarioId } from '../../contracts/explain/rehearsal.ts';
import { manifest } from '../../lab-server/testing.ts';
import { autoscaler, budget, onNode, preStop, READY, sidecar, WAITS, type Change } from './design.ts';

export interface Fault {
  /** Without one, the fault shows at once, and Why is asked about the Service. */
  readonly scenario?: ScenarioId;
  readonly inject: Change;
  /** Matches the cause and the advice, which `cure` then follows. */
  readonly says: RegExp;
  readonly cure: Change;
}

const SURGE = { workload: { strategy: { type: 'RollingUpdate', rollingUpdate: { maxUnavailable: 0, maxSurge: 1 } } } };
const ONE_MAY_GO = budget('web', { maxUnavailable: 1 });
const FIRST_WORKER = { matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values: ['worker-1'] }] };
const HUDDLED = {
  affinity: {
    nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, preference: FIRST_WORKER }] },
  },
};
const SPREAD = {
  affinity: undefined,
  topologySpreadConstraints: [
    {
      maxSkew: 1,
      topologyKey: 'kubernetes.io/hostname',
      whenUnsatisfiable: 'DoNotSchedule',
      nodeTaintsPolicy: 'Honor',
      labelSelector: { matchLabels: { app: 'web' } },
    },
  ],
};
const BUSY: Change = {
  container: {
    image: 'busy:v1',
    command: undefined,
    readinessProbe: { httpGet: { port: 80 }, periodSeconds: 5 },
    resources: { limits: { cpu: '200m' } },
  },
  workload: { replicas: 1 },
  commands: ['stand-in busy:v1 --cpu 50ms'],
};
const SCALES = { objects: [autoscaler('web', 40, 6)] };

const servesThen = (line: string): object => ({
  command: ['sh', '-c', `trap exit TERM QUIT; nginx -g "daemon off;" & ${line}`],
});

const hookFault = (container: object, says: RegExp): Fault => ({
  scenario: 'rollout',
  inject: { container },
  says,
  cure: { container: WAITS },
});

export const REHEARSAL_FAULTS: Readonly<Record<string, Fault>> = {
  'no hook': hookFault({ lifecycle: undefined }, /no preStop hook\. Give container app a preStop hook that waits 5 s/),
  'a hook that cannot start': hookFault(
    preStop({ exec: { command: ['sleep 15'] } }),
    /hook of container app failed .*"sleep 15".*not found.*use the action sleep/,
  ),
  'a hook that does not wait': hookFault(preStop({ exec: { command: ['true'] } }), /app was too short.*waits 5 s/),
  'too short a grace period': {
    scenario: 'rollout',
    inject: {
      container: {
        image: 'slow:v1',
        command: undefined,
        readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: 1 },
        ...preStop({ exec: { command: ['sleep', '5'] } }),
      },
      pod: { terminationGracePeriodSeconds: 1 },
      commands: ['stand-in slow:v1 --response 2.5s'],
    },
    says: /grace period of \d s ran out.*to 30/,
    cure: { pod: { terminationGracePeriodSeconds: 30 } },
  },
  'no readiness probe': {
    scenario: 'bad-release',
    inject: { container: { readinessProbe: undefined } },
    says: /no readiness probe.*container app a readiness probe that tests port 80/,
    cure: { container: READY },
  },
  'a probe that tests nothing': {
    scenario: 'rollout',
    inject: {
      container: {
        command: ['sh', '-c', 'sleep 8; exec nginx -g "daemon off;"'],
        readinessProbe: { exec: { command: ['true'] }, periodSeconds: 1 },
      },
    },
    says: /probe of container app \(true\) passed while port 80 was closed.*tests port 80/,
    cure: { container: READY },
  },
  'a Service that ignores readiness': {
    scenario: 'rollout',
    inject: { service: { publishNotReadyAddresses: true } },
    says: /Remove publishNotReadyAddresses/,
    cure: { service: { publishNotReadyAddresses: undefined } },
  },
  'a stopped kube-proxy': {
    scenario: 'rollout',
    inject: { commands: ['component stop kube-proxy/worker-2'] },
    says: /kube-proxy on worker-2 is stopped/,
    cure: { commands: ['component start kube-proxy/worker-2'] },
  },
  Recreate: {
    scenario: 'rollout',
    inject: { workload: { strategy: { type: 'Recreate' } } },
    says: /strategy Recreate.*maxUnavailable: 0 and maxSurge: 1/,
    cure: SURGE,
  },
  'all Pods at once': {
    scenario: 'rollout',
    inject: {
      container: preStop({ sleep: { seconds: 2 } }),
      workload: { strategy: { rollingUpdate: { maxUnavailable: '100%' } } },
    },
    says: /maxUnavailable of 100%.*maxUnavailable: 0 and maxSurge: 1/,
    cure: SURGE,
  },
  'a StatefulSet of one': {
    scenario: 'rollout',
    inject: { kind: 'StatefulSet', workload: { replicas: 1, serviceName: 'web' } },
    says: /^StatefulSet web has one Pod.*Run two replicas/,
    cure: { workload: { replicas: 2 } },
  },
  'one replica': {
    scenario: 'drain',
    inject: { container: preStop({ sleep: { seconds: 2 } }), workload: { replicas: 1 } },
    says: /has one Pod.*two replicas, with a PodDisruptionBudget of maxUnavailable: 1/,
    cure: { workload: { replicas: 2 }, objects: [ONE_MAY_GO] },
  },
  'no budget': {
    scenario: 'drain',
    inject: { container: preStop({ sleep: { seconds: 2 } }), pod: HUDDLED },
    says: /No PodDisruptionBudget kept.*maxUnavailable: 1/,
    cure: { objects: [ONE_MAY_GO] },
  },
  'two generous budgets': {
    scenario: 'drain',
    inject: { pod: HUDDLED, objects: [ONE_MAY_GO, budget('second', { maxUnavailable: 2 })] },
    says: /second.*more than one PodDisruptionBudget/,
    cure: { objects: [budget('second', { maxUnavailable: 2 }, 'other')] },
  },
  'a node selector': {
    scenario: 'drain',
    inject: { pod: onNode('worker-1'), objects: [ONE_MAY_GO] },
    says: /nodeSelector .*worker-1/,
    cure: { pod: { nodeSelector: undefined } },
  },
  'a local traffic policy': {
    scenario: 'drain',
    inject: { pod: SPREAD, service: { internalTrafficPolicy: 'Local' } },
    says: /Set internalTrafficPolicy: Cluster/,
    cure: { service: { internalTrafficPolicy: 'Cluster' } },
  },
  'all Pods on one node': {
    scenario: 'node-loss',
    inject: { pod: HUDDLED },
    says: /ran only on worker-1.*spread them/,
    cure: { pod: SPREAD },
  },
  'no autoscaler': {
    scenario: 'load',
    inject: BUSY,
    says: /CPU limit of 200m.*no autoscaler.*Add a HorizontalPodAutoscaler/,
    cure: SCALES,
  },
  'a blind autoscaler': {
    scenario: 'load',
    inject: { ...BUSY, ...SCALES, sidecar: sidecar('shipper', { resources: undefined }) },
    says: /Container shipper .* has no cpu request/,
    cure: { sidecar: sidecar('shipper') },
  },
  'too low a maximum': {
    scenario: 'load',
    inject: { ...BUSY, objects: [autoscaler('web', 40, 2)] },
    says: /maxReplicas of 2.*Raise maxReplicas/,
    cure: SCALES,
  },
  'a target out of reach': {
    scenario: 'load',
    inject: { ...BUSY, objects: [autoscaler('web', 150, 6)] },
    says: /had added no Pod.*lower target/,
    cure: SCALES,
  },
  'a crash during the rush': {
    scenario: 'load',
    inject: { container: servesThen('sleep 60; echo "fatal: too many open files"; exit 3') },
    says: /Container app of Deployment web ended .*too many open files/,
    cure: { container: servesThen('wait') },
  },
  'a liveness probe that kills': {
    scenario: 'bad-release',
    inject: {
      container: {
        ...servesThen('touch /tmp/alive; sleep 40; rm /tmp/alive; wait'),
        livenessProbe: { exec: { command: ['cat', '/tmp/alive'] }, periodSeconds: 3 },
      },
    },
    says: /liveness probe of Deployment web \(cat .tmp.alive\) failed/,
    cure: { container: { livenessProbe: undefined } },
  },
  'no quota for a further Pod': {
    scenario: 'rollout',
    inject: {
      container: { resources: { requests: { 'ephemeral-storage': '1Mi' } } },
      objects: [manifest('ResourceQuota', 'disk', { spec: { hard: { 'requests.ephemeral-storage': '2Mi' } } })],
    },
    says: /ResourceQuota disk would be exceeded/,
    cure: { objects: [manifest('ResourceQuota', 'disk', { spec: { hard: { 'requests.ephemeral-storage': '9Mi' } } })] },
  },
};
