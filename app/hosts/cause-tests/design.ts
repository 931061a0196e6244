import type { Random } from '../../base/clock/index.ts';
import { deployment, manifest, podSpec, script, service, type Manifest } from '../../lab-server/testing.ts';

/** How an app differs from the healthy one. A field that is undefined is removed. */
export interface Change {
  readonly container?: object;
  readonly pod?: object;
  readonly workload?: object;
  readonly service?: object;
  readonly kind?: string;
  readonly sidecar?: object;
  readonly objects?: readonly Manifest[];
  /** `lab` commands, which run once the app is up. */
  readonly commands?: readonly string[];
}

export const READY = { readinessProbe: { httpGet: { port: 80 }, periodSeconds: 1 } };
export const preStop = (action: object): object => ({ lifecycle: { preStop: action } });
export const WAITS = preStop({ sleep: { seconds: 5 } });
export const onNode = (name: string): object => ({ nodeSelector: { 'kubernetes.io/hostname': name } });
export const budget = (name: string, rule: object, app = 'web'): Manifest =>
  manifest('PodDisruptionBudget', name, { spec: { selector: { matchLabels: { app } }, ...rule } });

export function autoscaler(target: string, averageUtilization: number, maxReplicas: number): Manifest {
  const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name: target };
  const metrics = [
    { type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization } } },
  ];
  return manifest('HorizontalPodAutoscaler', target, { spec: { scaleTargetRef, maxReplicas, metrics } });
}

export const sidecar = (name: string, fields: object = {}, first = ''): object => ({
  name,
  ...script(`${first}trap exit TERM; sleep 99999 & wait`),
  resources: { requests: { cpu: '1m' } },
  ...fields,
});

/** The default of five minutes on a lost node would only make the tests slow. */
export const LEAVES_SOON = {
  tolerations: [
    { key: 'node.kubernetes.io/unreachable', operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 10 },
  ],
};

/** Two nginx Pods that take three seconds to start, and survive a rollout. */
const HEALTHY: Change = {
  container: { command: ['sh', '-c', 'sleep 3; exec nginx -g "daemon off;"'], ...READY, ...WAITS },
  pod: LEAVES_SOON,
  workload: { replicas: 2 },
};

/** Each resembles a fault, and does the app no harm. All their names contain `decoy`. */
const LOOK_ALIKES: readonly Change[] = [
  { sidecar: sidecar('decoy-probe', { readinessProbe: { exec: { command: ['true'] }, periodSeconds: 5 } }) },
  { sidecar: sidecar('decoy-hook', preStop({ exec: { command: ['sleep', '5'] } })) },
  { sidecar: sidecar('decoy-failing-hook', preStop({ exec: { command: ['decoy'] } })) },
  { sidecar: sidecar('decoy-log', {}, 'echo "error: decoy: connection refused"; ') },
  {
    container: {
      env: [
        { name: 'DECOY_URL', value: 'http://$(DECOY)/' },
        { name: 'DECOY', value: 'x' },
      ],
    },
  },
  { objects: [manifest('Pod', 'decoy-crash', { spec: podSpec(script('exit 1')) })] },
  { objects: [manifest('Pod', 'decoy-pending', { spec: podSpec({}, onNode('decoy')) })] },
  { objects: [manifest('Service', 'decoy', { spec: { selector: { app: 'decoy' }, ports: [{ port: 80 }] } })] },
  { objects: [budget('decoy', { maxUnavailable: 0 }, 'decoy'), autoscaler('decoy', 50, 2)] },
  { objects: [manifest('NetworkPolicy', 'decoy', { spec: { podSelector: { matchLabels: { app: 'decoy' } } } })] },
];

export const drawLookAlikes = (random: Random): Change[] => LOOK_ALIKES.filter(() => random.next() < 0.4);

/** Later changes win. Sidecars stand first, where a careless reader expects the app. */
export function manifestsOf(...changes: Change[]): Manifest[] {
  const all = [HEALTHY, ...changes];
  const merged = (part: 'container' | 'pod' | 'workload' | 'service'): object =>
    all.reduce((fields, change) => ({ ...fields, ...change[part] }), {});
  const byName = new Map(
    all.flatMap(({ sidecar: one }) => (one ? [[(one as { name: string }).name, one] as const] : [])),
  );
  const containers = [...byName.values(), { name: 'app', image: 'nginx:1.27', ...merged('container') }];
  const workload = deployment({}, { ...merged('pod'), containers }, merged('workload'));
  const kind = all.findLast((change) => change.kind)?.kind ?? workload.kind;
  return [...all.flatMap(({ objects = [] }) => objects), service(merged('service')), { ...workload, kind }];
}

/** For a node's shell. It leaves 1000 MiB free. */
export const FILL_DISK = `fallocate -l $(df -k / | awk '/^.dev/ { print int($4 / 1024) - 1000 }')M /var/log/dump`;
