import { OrreryError } from '../../base/errors/index.ts';
import { failureSighting, NO_ADDRESS, responseSighting } from '../sightings/http-sightings.ts';
import { targetSighting } from '../sightings/request-targets.ts';
import type { Sighting } from '../sightings/sighting.ts';
import type { CheckResult, CheckType } from './check.ts';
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

/** Adds what the request was sent to. One that is meant to fail has no target to blame. */
async function withTarget(seen: Sighting, ...request: Parameters<typeof targetSighting>): Promise<Sighting> {
  const { objects = [], detail } = request[1].fails ? {} : await targetSighting(...request).catch((): Sighting => ({}));
  return { ...seen, objects, ...(detail && { detail: `${seen.detail} ${detail}` }) };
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
    try {
      const answer = await inside.get(url, {
        silent: true,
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
          seen: await withTarget(responseSighting(url, spec, answer), url, spec, answer.code, context),
        }),
      };
    } catch (error) {
      const observed = error instanceof Error ? error.message : String(error);
      const wasSent = !(error instanceof OrreryError && NOT_SENT.includes(error.code));
      const seen = {
        ...(await withTarget(failureSighting(url, spec, observed), url, spec, observed, context)),
        ...(!wasSent && { symptom: 'No test request could be sent.' }),
      };
      if (fails && !wasSent)
        return { passed: false, expected, observed: `no request was sent: ${observed}`, seen, lacksWitness: true };
      return { passed: fails === true && observed.includes(expectedError), expected, observed, seen };
    }
  },
};
