// Real requests, which go through the cluster's network and past every speaker.
import { OrreryError } from '../../../base/errors/index.ts';
import type { Cluster } from '../../../cluster/cluster.ts';
import { machinesOf } from '../../../cluster/machines.ts';
import type { VisitorOrigin } from '../../../cluster/visitors.ts';
import { CONTROL_PLANE } from './faults.ts';

export interface Route {
  readonly to: string;
  /** `internet`, a node or `NAMESPACE/POD`. By default, the workers in turn. */
  readonly from?: string | undefined;
}

export interface Answers {
  readonly sent: number;
  readonly failed: number;
}

const REQUESTS = 12;
/** A visitor has left by then. */
export const PATIENCE_MS = 3_100;

function originsOf({ from }: Route, cluster: Cluster): VisitorOrigin[] {
  if (from === 'internet') return [{ type: 'internet' }];
  if (from) return [from.includes('/') ? { type: 'pod', pod: from } : { type: 'node', node: from }];
  const workers = machinesOf(cluster)
    .list()
    .filter(({ name, hasPower }) => hasPower && name !== CONTROL_PLANE);
  return workers.map(({ name }) => ({ type: 'node', node: name }));
}

/** Resolves once the cluster's clock has run for `PATIENCE_MS`. A client that no longer runs sends nothing. */
export async function sendRequests(route: Route, cluster: Cluster): Promise<Answers> {
  const origins = originsOf(route, cluster);
  const send = (origin: VisitorOrigin): Promise<boolean[]> =>
    cluster
      .capability('visitors')!
      .send({ url: `http://${route.to}/`, origin })
      .then(
        ({ code }) => [code === 200],
        (error: unknown) => (error instanceof OrreryError ? [] : Promise.reject(error as Error)),
      );
  const turns = origins.flatMap((origin) => Array.from({ length: REQUESTS / origins.length }, () => send(origin)));
  const results = (await Promise.all(turns)).flat();
  return { sent: results.length, failed: results.filter((isAnswered) => !isAnswered).length };
}
