import { OrreryError } from '../../base/errors/index.ts';
import type { RequestRecord } from '../../cluster/visitors.ts';
import type { CheckSpecs } from '../../contracts/lab/index.ts';
import { FIRST_ERROR_CODE } from '../../explain/traffic/outcome.ts';
import { failureSighting, NO_ADDRESS, responseSighting } from '../sightings/http-sightings.ts';
import { requestEnd } from '../sightings/request-end.ts';
import { targetSighting, type Target } from '../sightings/request-targets.ts';
import { inParagraphs, type Sighting } from '../sightings/sighting.ts';
import type { CheckContext, CheckResult, CheckType } from './check.ts';
import { fillExpressions } from './expression.ts';

/** The providers' errors for a request that never left its sender. */
export const NOT_SENT = ['unknown-pod', 'unknown-node', 'machine-off', 'no-http-client', 'not-sent'];

/** A request from inside the cluster, and what must come back. */
export const http: CheckType<'http'> = {
  kind: 'http',
  async run({ times = 1, ...request }, context) {
    let result = await once.run(request, context);
    for (let sent = 1; sent < times && result.passed; sent++) result = await once.run(request, context);
    return result;
  },
};

interface Sent {
  readonly url: string;
  readonly spec: CheckSpecs['http'];
  /** The response's status, or the error with which the request failed. */
  readonly outcome: number | string;
  readonly record: RequestRecord | undefined;
}

/** Adds where the request ended, and what it was sent to. One that is meant to fail has no target to blame. */
async function withPath(
  seen: Sighting,
  { url, spec, outcome, record }: Sent,
  context: CheckContext,
): Promise<Sighting> {
  const target: Target = spec.fails ? {} : await targetSighting(url, spec, outcome, context).catch((): Target => ({}));
  const errorStatus = !spec.fails && typeof outcome === 'number' && outcome >= FIRST_ERROR_CODE ? outcome : undefined;
  const end = record && (await requestEnd(record, spec.pod, errorStatus, context).catch(() => undefined));
  // With a response, the target is a route or a Service that did pass the request on.
  const serviceSays = end && typeof outcome === 'string' ? end.serviceSays : 'more';
  const ofTarget: Target = serviceSays === 'nothing' || end?.starting ? {} : target;
  const lead = end?.starting ?? ofTarget.lead;
  const ofRecord = serviceSays === 'same' && (lead ?? ofTarget.detail) ? '' : end?.sentence;
  const path = [ofRecord, ofTarget.detail].filter(Boolean).join(' ');
  const ending = inParagraphs([lead, path]);
  const detail = inParagraphs([lead, seen.detail, path]);
  return { ...seen, objects: target.objects ?? [], ...(ending && { ending, detail }) };
}

const once: CheckType<'http'> = {
  kind: 'http',
  async run(spec, context) {
    const { url: written, host, node, pod, code, body, changes, fails, error: expectedError = '' } = spec;
    const { cluster } = context;
    const url = await fillExpressions(written, context).catch(() => undefined);
    if (url === undefined)
      return {
        passed: false,
        expected: 'an HTTP response',
        observed: 'there is no such address',
        seen: NO_ADDRESS,
      };
    const target = host ? `${url} (host ${host})` : url;
    const expected = fails
      ? `no answer from ${target}`
      : `${target} answers ${code ?? 200}${body ? ` with ${body}` : ''}`;
    const failed = (observed: string, symptom: string): CheckResult => ({
      passed: false,
      expected,
      observed,
      seen: { symptom },
    });
    const inside = cluster.capability('inside');
    if (!inside)
      return failed(
        'this cluster does not support requests from inside',
        'Orrery cannot send requests inside this cluster.',
      );
    if (cluster.capability('time')?.state.paused)
      return {
        ...failed('the cluster clock is paused', 'No request can be sent while the clock is paused.'),
        error: 'paused',
      };
    let record: RequestRecord | undefined;
    try {
      const answer = await inside.get(url, {
        silent: true,
        // The other checks read the new Service, so a request by the old rules would be about another state.
        awaitsRules: true,
        onRecord: (recorded) => (record = recorded),
        ...(node ? { node } : {}),
        ...(pod ? { pod } : {}),
        ...(host ? { headers: { Host: host } } : {}),
      });
      const matches = !fails && answer.code === (code ?? 200) && (body === undefined || answer.body.includes(body));
      if (matches && changes) {
        if (!context.memory.has(url)) context.memory.set(url, answer.body);
        if (context.memory.get(url) === answer.body)
          return {
            ...failed(`still ${answer.body.slice(0, 80)}`, 'The response has not changed so far.'),
            expected: 'a response that changes',
          };
      }
      return {
        passed: matches,
        expected,
        observed: `${answer.code}: ${answer.body.slice(0, 80)}`,
        ...(!matches && {
          seen: await withPath(
            responseSighting(url, spec, answer),
            { url, spec, outcome: answer.code, record },
            context,
          ),
        }),
      };
    } catch (error) {
      const observed = error instanceof Error ? error.message : String(error);
      const wasSent = !(error instanceof OrreryError && NOT_SENT.includes(error.code));
      if (fails && wasSent && observed.includes(expectedError)) return { passed: true, expected, observed };
      const seen = {
        ...(await withPath(failureSighting(url, spec, observed), { url, spec, outcome: observed, record }, context)),
        ...(!wasSent && { symptom: 'No test request could be sent.' }),
      };
      if (fails && !wasSent)
        return { passed: false, expected, observed: `no request was sent: ${observed}`, seen, lacksWitness: true };
      return { passed: false, expected, observed, seen };
    }
  },
};
