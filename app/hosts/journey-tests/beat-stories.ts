const json = JSON.stringify;
const SERVICE = 'create service hello {"selector":{"app":"hello"},"ports":[{"port":80}]}';
const HELLO = ['create deployment hello nginx:1.27 3', SERVICE, 'advance 10s'];
const BUSYBOX = { name: 'main', image: 'busybox:1.36' };

const pod = (container: object): string =>
  `post pod web ${json({ metadata: { labels: { app: 'hello' } }, spec: { containers: [{ name: 'main', image: 'nginx:1.27', ...container }] } })}`;
const template = (workload: string, container: object): string =>
  `patch ${workload} ${json({ spec: { template: { spec: { containers: [{ name: 'main', ...container }] } } } })}`;
const job = (script: string, spec: object): string =>
  `create job work ${json({ ...spec, template: { spec: { restartPolicy: 'Never', containers: [{ ...BUSYBOX, command: ['sh', '-c', script] }] } } })}`;
const probe = (path: string, port: number): object => ({ httpGet: { path, port }, periodSeconds: 2 });
const STORAGE = { accessModes: ['ReadWriteOnce'], storageClassName: '' };
const MOST_OF_A_NODE = { resources: { requests: { cpu: '3' } } };
const STUCK = template('deployment hello', { image: 'ngnix:1.27' });

/** The last command that is not `advance` is the one that is followed. `POD` stands for a running Pod of `hello`. */
export const STORIES: Readonly<Record<string, readonly string[]>> = {
  create: ['create deployment hello nginx:1.27 3', 'advance 10s'],
  'create fifty': ['create deployment hello nginx:1.27 50', 'advance 20s'],
  'self-healing': [...HELLO, 'delete pod POD', 'advance 10s'],
  delete: [...HELLO, 'delete deployment hello', 'advance 10s'],
  'scale up': [...HELLO, 'patch deployment hello {"spec":{"replicas":5}}', 'advance 10s'],
  'scale down': [...HELLO, 'patch deployment hello {"spec":{"replicas":1}}', 'advance 10s'],
  rollout: [...HELLO, template('deployment hello', { image: 'nginx:1.28' }), 'advance 30s'],
  'rollout with a probe that fails at first': [
    ...HELLO,
    template('deployment hello', {
      command: ['sh', '-c', 'sleep 3; nginx -g "daemon off;"'],
      readinessProbe: probe('/', 80),
    }),
    'advance 40s',
  ],
  'rollout of ten': [
    'create deployment hello nginx:1.27 10',
    'advance 10s',
    template('deployment hello', { image: 'nginx:1.28' }),
    'advance 30s',
  ],
  'rollout by Recreate': [
    ...HELLO,
    'patch deployment hello {"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}',
    template('deployment hello', { image: 'nginx:1.28' }),
    'advance 20s',
  ],
  'stuck rollout': [...HELLO, STUCK, 'advance 620s'],
  'rollout without quota': [
    ...HELLO,
    'create resourcequota few {"hard":{"pods":"1"}}',
    'advance 2s',
    STUCK,
    'advance 20s',
  ],
  'self-healing in a stuck rollout': [...HELLO, STUCK, 'advance 10s', 'delete pod POD', 'advance 10s'],
  rollback: [...HELLO, STUCK, 'advance 10s', template('deployment hello', { image: 'nginx:1.27' }), 'advance 10s'],
  StatefulSet: ['create statefulset db nginx:1.27 3', 'advance 20s'],
  'StatefulSet rollout': [
    'create statefulset db nginx:1.27 2',
    'advance 20s',
    template('statefulset db', { image: 'nginx:1.28' }),
    'advance 30s',
  ],
  DaemonSet: ['create daemonset agent nginx:1.27', 'advance 10s'],
  Job: [job('sleep 1', { completions: 2 }), 'advance 20s'],
  'failing Job': [job('exit 2', { backoffLimit: 1 }), 'advance 40s'],
  Service: [HELLO[0]!, 'advance 10s', SERVICE, 'advance 2s'],
  'Service without Pods': [SERVICE, 'advance 2s'],
  claim: [
    `create volume disk ${json({ ...STORAGE, capacity: { storage: '1Gi' }, hostPath: { path: '/data' } })}`,
    'advance 2s',
    `create claim data ${json({ ...STORAGE, resources: { requests: { storage: '1Gi' } } })}`,
    'advance 5s',
  ],
  autoscaler: [
    ...HELLO,
    `create autoscaler hello ${json({ minReplicas: 4, maxReplicas: 6, scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'hello' } })}`,
    'advance 20s',
  ],
  'drain with a budget': [
    ...HELLO,
    'create budget hello {"maxUnavailable":1,"selector":{"matchLabels":{"app":"hello"}}}',
    'advance 2s',
    'patch node worker-1 {"spec":{"unschedulable":true}} && evict pod POD && evict pod POD && advance 5s && evict pod POD',
    'advance 10s',
  ],
  unschedulable: [pod({ resources: { requests: { cpu: '64' } } }), 'advance 5s'],
  preemption: [
    pod({ ...BUSYBOX, ...MOST_OF_A_NODE, command: ['sleep', '1d'] }),
    `create pod other ${json({ containers: [{ ...BUSYBOX, ...MOST_OF_A_NODE, command: ['sleep', '1d'] }] })}`,
    'advance 10s',
    `create pod urgent ${json({ priorityClassName: 'system-cluster-critical', containers: [{ ...BUSYBOX, ...MOST_OF_A_NODE }] })}`,
    'advance 5s',
  ],
  'refused request': [HELLO[0]!, HELLO[0]!],
  'invalid request': ['post pod web {"spec":{"containers":[{"name":"main"}]}}'],
  'Pod Security': [
    'patch namespace default {"metadata":{"labels":{"pod-security.kubernetes.io/enforce":"baseline"}}}',
    pod({ securityContext: { privileged: true } }),
  ],
  quota: ['create resourcequota few {"hard":{"pods":"2"}}', 'advance 2s', HELLO[0]!, 'advance 20s'],
  'unschedulable without kubelets': [
    'stop kubelet/worker-1',
    'stop kubelet/worker-2',
    'advance 70s',
    HELLO[0]!,
    'advance 5s',
  ],
  'stop a component': ['stop kube-scheduler'],
  'stopped component': [...HELLO, 'stop kube-controller-manager', 'delete pod POD', 'advance 10s'],
  'crash loop': [pod({ ...BUSYBOX, command: ['sh', '-c', 'sleep 1; exit 3'] }), 'advance 120s'],
  'liveness probe': [pod({ livenessProbe: probe('/healthz', 8080) }), 'advance 60s'],
  'readiness probe': [SERVICE, pod({ readinessProbe: probe('/missing', 80) }), 'advance 20s'],
  'failed pull': [pod({ image: 'ngnix:1.27' }), 'advance 30s'],
  'missing ConfigMap': [pod({ envFrom: [{ configMapRef: { name: 'settings' } }] }), 'advance 20s'],
  'node failure': [...HELLO, 'stop kubelet/worker-1', 'advance 380s'],
};
