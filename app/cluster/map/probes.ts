import type { ProbeSpecView } from '../../contracts/ipc/map.ts';
import type { Container, Probe } from '../../contracts/k8s/index.ts';

const KINDS = ['startup', 'liveness', 'readiness'] as const;

export function probesOf(container: Container): ProbeSpecView[] {
  return KINDS.flatMap((kind) => {
    const probe = container[`${kind}Probe`];
    return probe ? [{ kind, action: actionOf(probe) }] : [];
  });
}

function actionOf({ httpGet, tcpSocket, grpc, exec }: Probe): string {
  if (httpGet) return `GET ${httpGet.path ?? '/'}`;
  if (tcpSocket) return `TCP ${tcpSocket.port}`;
  return grpc ? `gRPC ${grpc.port}` : (exec?.command ?? []).join(' ');
}
