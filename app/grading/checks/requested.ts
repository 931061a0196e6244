import type { Check, CheckSpecs } from '../../contracts/lab/index.ts';
import type { SentRequest } from '../../explain/traffic/sent-requests.ts';
import { code, type Sighting } from '../sightings/sighting.ts';
import type { CheckContext, CheckType } from './check.ts';
import { fillExpressions, kindOfPlural } from './expression.ts';
import { listObjects } from './objects.ts';

const NONE_SEEN: Sighting = { fallback: 'Orrery has seen no such request from you since the other checks passed.' };

/** Why a request does not count. It is about what the learner has just seen, so it gives nothing away. */
type Miss = string | undefined;

async function missOfRead({ resource = '', namespace, name }: SentRequest, context: CheckContext): Promise<Miss> {
  const has = async (kind: string, sought: string, within?: string): Promise<boolean> =>
    (await listObjects({ kind, namespace: within }, context)).some(({ metadata }) => metadata.name === sought);
  if (namespace && !(await has('Namespace', namespace))) return `There is no namespace ${code(namespace)}.`;
  const kind = kindOfPlural(resource);
  if (!kind || !name || (await has(kind, name, namespace))) return undefined;
  return `There is no ${kind} ${code(name)}${namespace ? ` in namespace ${code(namespace)}` : ''}.`;
}

function missOfRequest({ host, isUnresolved, code: status }: SentRequest, wanted: number | undefined): Miss {
  if (isUnresolved) return `Your request was not sent, because the name ${code(host)} has no address.`;
  if (wanted === undefined || status === wanted) return undefined;
  return `Your request to ${code(host)} got ${status === undefined ? 'no response' : `the status ${status}`}.`;
}

async function missesOfRequests(
  { to = [], from, code: wanted }: CheckSpecs['requested'],
  context: CheckContext,
): Promise<Miss[]> {
  const sent = (context.requests ?? []).filter(({ node, resource }) => !resource && (!from || node === from));
  const hosts: string[] = [];
  // An expression may give a list of hosts.
  for (const written of sent.length > 0 ? to : []) hosts.push(...(await fillExpressions(written, context)).split(','));
  return sent
    .filter(({ host, isUnresolved }) => isUnresolved || hosts.some((one) => host === one || host.startsWith(`${one}.`)))
    .map((request) => missOfRequest(request, wanted));
}

/** The learner has tried it out. The grader leaves out the requests from before the step's work was done. */
export const requested: CheckType<'requested'> = {
  kind: 'requested',
  async run(spec, context) {
    const { reads = [] } = spec;
    // A real cluster's audit log may be off, and leaves out some reads. There, the learner is trusted.
    if (reads.length > 0 && context.cluster.provider !== 'sim') return { passed: true, expected: '', observed: '' };
    const read = (context.requests ?? []).filter(({ resource }) => resource && reads.includes(resource));
    const misses = [
      ...(await Promise.all(read.map((request) => missOfRead(request, context)))),
      ...(await missesOfRequests(spec, context)),
    ];
    if (misses.includes(undefined)) return { passed: true, expected: '', observed: '' };
    const symptom = misses.at(-1);
    return { passed: false, expected: '', observed: '', seen: symptom ? { symptom } : NONE_SEEN };
  },
};

/** For grading the work alone, where nobody watches the experiment. */
export function withoutRequests<Goal extends { readonly checks: readonly Check[] }>(goal: Goal): Goal {
  return { ...goal, checks: goal.checks.filter((check) => !check.requested) };
}
