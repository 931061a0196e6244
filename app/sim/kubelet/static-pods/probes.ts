// models kubeadm/app/util/staticpod: LivenessProbe, ReadinessProbe, StartupProbe
import type { Container } from '../../../contracts/k8s/index.ts';

interface Probed {
  readonly port: number;
  readonly scheme: 'HTTP' | 'HTTPS';
  readonly startup: string;
  readonly liveness: string;
  readonly readiness?: string;
}

const PORT_NAME = 'probe-port';
const PROBED: Readonly<Record<string, Probed>> = {
  etcd: { port: 2381, scheme: 'HTTP', startup: '/readyz', liveness: '/livez', readiness: '/readyz' },
  'kube-apiserver': { port: 6443, scheme: 'HTTPS', startup: '/livez', liveness: '/livez', readiness: '/readyz' },
  'kube-controller-manager': { port: 10_257, scheme: 'HTTPS', startup: '/healthz', liveness: '/healthz' },
  'kube-scheduler': { port: 10_259, scheme: 'HTTPS', startup: '/livez', liveness: '/livez', readiness: '/readyz' },
};

/** The probes that kubeadm gives a component's container, and their port. */
export function kubeadmProbes(component: string, host = '127.0.0.1'): Partial<Container> {
  const { port, scheme, startup, liveness, readiness } = PROBED[component]!;
  const probe = (path: string, failureThreshold: number) =>
    ({ httpGet: { host, path, port: PORT_NAME, scheme }, failureThreshold, timeoutSeconds: 15 }) as const;
  const slow = { initialDelaySeconds: 10, periodSeconds: 10 };
  return {
    ports: [{ containerPort: port, name: PORT_NAME, protocol: 'TCP' }],
    startupProbe: { ...probe(startup, 24), ...slow },
    livenessProbe: { ...probe(liveness, 8), ...slow },
    ...(readiness && { readinessProbe: { ...probe(readiness, 3), periodSeconds: 1 } }),
  };
}
