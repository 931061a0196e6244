import { denyAll, manifest, type Manifest } from '../../lab-server/testing.ts';
import { onNode, READY } from './design.ts';
import type { Fault } from './rehearsal-faults.ts';

const startsAfter = (line: string): object => ({ command: ['sh', '-c', `${line}\nexec nginx -g "daemon off;"`] });
const LOGS_IN = startsAfter('[ "$LOGIN" = "shop:pear" ] || { echo "password authentication failed"; exit 1; }');
const LOGIN = { name: 'LOGIN', value: 'shop:$(WORD)' };
const WORD = { name: 'WORD', value: 'pear' };

const startScript = (lineEnd: string): Manifest =>
  manifest('ConfigMap', 'start', { data: { 'start.sh': ['set -e', 'exec nginx -g "daemon off;"', ''].join(lineEnd) } });

/** A claim, and its volume on these nodes. */
function disk(name: string, ...values: string[]): Manifest[] {
  const shared = { storageClassName: name, accessModes: ['ReadWriteOnce'] };
  const nodeSelectorTerms = [{ matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values }] }];
  const place = { hostPath: { path: `/mnt/${name}` }, nodeAffinity: { required: { nodeSelectorTerms } } };
  return [
    manifest('PersistentVolume', name, { spec: { ...shared, ...place, capacity: { storage: '1Gi' } } }),
    manifest('PersistentVolumeClaim', name, { spec: { ...shared, resources: { requests: { storage: '1Gi' } } } }),
  ];
}

const claims = (...names: string[]): object => ({
  volumes: names.map((name) => ({ name, persistentVolumeClaim: { claimName: name } })),
});

export const LASTING_FAULTS: Readonly<Record<string, Fault>> = {
  'a wrong image': {
    inject: { container: { image: 'ngnix:1.27' } },
    says: /ngnix/,
    cure: { container: { image: 'nginx:1.27' } },
  },
  'a wrong target port': {
    inject: { service: { ports: [{ port: 80, targetPort: 8080 }] } },
    says: /targetPort .* is 8080, but .* port 80/,
    cure: { service: { ports: [{ port: 80 }] } },
  },
  'a wrong selector': {
    inject: { service: { selector: { app: 'wbe' } } },
    says: /app=wbe/,
    cure: { service: { selector: { app: 'web' } } },
  },
  'a probe of the wrong path': {
    inject: { container: { readinessProbe: { httpGet: { port: 80, path: '/healthz' }, periodSeconds: 2 } } },
    says: /readiness probe of container app .*healthz.* 404/,
    cure: { container: READY },
  },
  'a missing ConfigMap': {
    inject: { container: { envFrom: [{ configMapRef: { name: 'settings' } }] } },
    says: /ConfigMap settings does not exist/,
    cure: { objects: [manifest('ConfigMap', 'settings')] },
  },
  'a policy that denies everything': {
    inject: { objects: [denyAll('Ingress')] },
    says: /NetworkPolicy deny /,
    cure: { objects: [manifest('NetworkPolicy', 'allow', { spec: { podSelector: {}, ingress: [{}] } })] },
  },
  'too large a request': {
    inject: { container: { resources: { requests: { memory: '900Gi' } } } },
    says: /Insufficient memory/,
    cure: { container: { resources: undefined } },
  },
  'a program that gives up': {
    inject: { container: startsAfter('echo "fatal: the licence has expired"; exit 1') },
    says: /licence has expired/,
    cure: { container: startsAfter('') },
  },
  'a variable that is defined too late': {
    inject: { container: { ...LOGS_IN, env: [LOGIN, WORD] } },
    says: /Move WORD above LOGIN/,
    cure: { container: { env: [WORD, LOGIN] } },
  },
  'a script with Windows line ends': {
    inject: {
      container: { command: ['sh', '/start/start.sh'], volumeMounts: [{ name: 'start', mountPath: '/start' }] },
      pod: { volumes: [{ name: 'start', configMap: { name: 'start' } }] },
      objects: [startScript('\r\n')],
    },
    says: /start\.sh .*Windows line ends/,
    cure: { objects: [startScript('\n')] },
  },
  'a volume where the selector forbids': {
    inject: { pod: { ...onNode('worker-2'), ...claims('east') }, objects: disk('east', 'control-plane', 'worker-1') },
    says: /PersistentVolume east .*nodeSelector .*worker-2/,
    cure: { pod: onNode('worker-1') },
  },
  'two volumes in different places': {
    inject: { pod: claims('left', 'right'), objects: [...disk('left', 'worker-1'), ...disk('right', 'worker-2')] },
    says: /No node can use all .*left .*worker-1.*right .*worker-2/,
    cure: { pod: claims('left') },
  },
};
