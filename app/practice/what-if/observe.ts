// Reads outcomes through the `Cluster` port, so the simulator and kind are asked alike. What cannot be read is an error.
import { OrreryError } from '../../base/errors/index.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { machinesOf } from '../../cluster/machines.ts';
import { isUnreadable, type Readable } from '../../contracts/inspection/node-facts.ts';
import type { Observed } from '../../contracts/practice/index.ts';
import { namesOfNodes } from '../../course/place.ts';
import { NOT_SENT } from '../../grading/checks/http.ts';

/** If half of them fail, all or none get an answer once in half a million runs. */
const VISITS = 20;
const VISIT_TIMEOUT_MS = 3_000;

function poweredWorkers(cluster: Cluster): string[] {
  const controlPlane = namesOfNodes(cluster)['CONTROL_PLANE'];
  const machines = machinesOf(cluster).list();
  return machines.filter(({ name, hasPower }) => hasPower && name !== controlPlane).map(({ name }) => name);
}

function readable<Fact>(fact: Readable<Fact>): Fact {
  if (isUnreadable(fact)) throw new Error(fact.unreadable);
  return fact;
}

export async function observeContainers(cluster: Cluster, workload: string): Promise<Observed> {
  const counts = new Map<string, number>();
  for (const node of poweredWorkers(cluster)) {
    const { sandboxes } = readable(await cluster.capability('nodeFacts')!.pods(node));
    const own = readable(sandboxes).filter(({ pod }) => pod.startsWith(`default/${workload}-`));
    counts.set(node, own.flatMap(({ containers }) => containers).filter(({ state }) => state === 'running').length);
  }
  const places = [...counts].map(([node, count]) => `${count} on ${node}`);
  const total = [...counts.values()].reduce((sum, count) => sum + count, 0);
  return { value: String(total), output: `Running containers of ${workload}: ${places.join(', ')}.` };
}

async function isAnswered(cluster: Cluster, host: string, from: string): Promise<boolean> {
  const origin = from.includes('/') ? { pod: from } : { node: from };
  try {
    const options = { ...origin, silent: true, timeoutMs: VISIT_TIMEOUT_MS };
    return (await cluster.capability('inside')!.get(`http://${host}/`, options)).code === 200;
  } catch (error) {
    if (error instanceof OrreryError && NOT_SENT.includes(error.code)) throw error;
    return false;
  }
}

/** @param from by default, the workers in turn */
export async function observeVisitors(cluster: Cluster, host: string, from: string | undefined): Promise<Observed> {
  const origins = from === undefined ? poweredWorkers(cluster) : [from];
  if (origins.length === 0) throw new Error('No worker has power, so no visitor can be sent.');
  const visits = Array.from({ length: VISITS }, (_, turn) =>
    isAnswered(cluster, host, origins[turn % origins.length]!),
  );
  const answered = (await Promise.all(visits)).filter(Boolean).length;
  return {
    value: { 0: 'none', [VISITS]: 'all' }[answered] ?? 'some',
    output: `${answered} of ${VISITS} requests from ${origins.join(' and ')} to ${host} got an answer.`,
  };
}

export const countIn = (output: string, pattern: string): string =>
  String([...output.matchAll(new RegExp(pattern, 'gm'))].length);

/** Rows that agree give one value. */
export function textIn(output: string, pattern: string): string {
  const values = [...output.matchAll(new RegExp(pattern, 'gm'))].map(([whole, group = whole]) => group);
  return [...new Set(values)].sort().join(', ') || 'not listed';
}

/** By the pattern's first group, what its second adds up to: the number that it is, or else 1 if it matched. */
export function tallyIn(output: string, pattern: string): Map<string, number> {
  const tally = new Map<string, number>();
  for (const [, name = '', found] of output.matchAll(new RegExp(pattern, 'gm'))) {
    const amount = found === undefined ? 0 : /^\d+$/.test(found) ? Number(found) : 1;
    tally.set(name, (tally.get(name) ?? 0) + amount);
  }
  return tally;
}
