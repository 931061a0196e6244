import { afterEach, expect, test, vi } from 'vitest';
import { OrreryError } from '../base/errors/index.ts';
import type { Capabilities } from '../cluster/cluster.ts';
import type { Visit } from '../contracts/explain/traffic.ts';
import type { Explanations } from '../explain/explanations.ts';
import { followRequest } from '../explain/request/follow.ts';
import { findEntry } from '../explain/traffic/entry.ts';
import { LatestRequest } from '../explain/traffic/latest-request.ts';
import { SeenFailures } from '../explain/traffic/seen-failures.ts';
import { SentRequests } from '../explain/traffic/sent-requests.ts';
import { mapTraffic } from '../explain/traffic/traffic-map.ts';
import { objectOf, podOf, whyOver } from '../explain/why/testing.ts';
import { clusterOf, replica, sceneOf, trafficTo } from '../shared/map/testing.ts';
import type { LabContext } from './command.ts';
import { httpCommand } from './http-command.ts';

const to = 'http://10.96.0.9:8000';
const from = 'worker-1';
const pod = replica('web', 1, 1);
const OBJECTS = [
  objectOf('Node', from, { status: { conditions: [{ type: 'Ready', status: 'True' }] } }),
  objectOf('Service', 'web', {
    spec: { clusterIP: '10.96.0.9', selector: { app: 'web' }, ports: [{ port: 8000, protocol: 'TCP' }] },
  }),
  objectOf(
    'EndpointSlice',
    'web',
    { addressType: 'IPv4', ports: [{ port: 8000, protocol: 'TCP' }], endpoints: [{ addresses: ['10.244.1.2'] }] },
    { labels: { 'kubernetes.io/service-name': 'web' } },
  ),
  podOf(pod.name, { spec: { nodeName: from } }),
];

let opened: { dispose(): void }[];
afterEach(() => opened.forEach((one) => one.dispose()));

/** Its objects are sound, as they are when the app listens on 127.0.0.1. */
function kindCluster() {
  const app = { refuses: true };
  const get = () =>
    app.refuses ? Promise.reject(new Error('Connection refused')) : Promise.resolve({ code: 200, body: '' });
  const why = whyOver(OBJECTS, { provider: 'kind', capabilities: { inside: { get } } as unknown as Capabilities });
  const context = why.lastKnown();
  const journeys = { noteRequest() {} };
  const sources = { cluster: context.cluster, why, journeys, visitors: { state: 'unavailable' } } as Explanations;
  const explanations = Object.assign(sources, {
    latestRequest: new LatestRequest(sources),
    seenFailures: new SeenFailures(sources),
    sentRequests: new SentRequests(context.cluster),
  });
  opened = [explanations.latestRequest, explanations.seenFailures, explanations.sentRequests];
  const linesOf = (request: Pick<Visit, 'path' | 'failure'> | undefined): string[] => {
    const cluster = clusterOf(1, [pod]);
    const traffic = { ...trafficTo(cluster), map: mapTraffic(findEntry({ to, from }, context), context).map };
    const { links } = sceneOf(cluster, { overlays: ['traffic'], traffic, request });
    return links.filter(({ id }) => id.startsWith('request/')).map(({ state }) => state);
  };
  return { app, context, explanations, linesOf };
}

test('on kind, a followed request is drawn whole only if it was answered', async () => {
  const { app, explanations, linesOf } = kindCluster();
  const follow = async () => (await followRequest(explanations, to, { from, withCauses: false })).route;
  expect(linesOf(await follow())).toEqual(['failed', 'failed']);
  app.refuses = false;
  expect(linesOf(await follow())).toEqual(['used', 'used']);
});

test('on kind, a refused lab http breaks the paths until one succeeds', async () => {
  const { app, context, explanations, linesOf } = kindCluster();
  const send = () => httpCommand.run([to, from], { cluster: explanations.cluster, explanations } as LabContext);
  await expect(send()).rejects.toThrow('refused');
  expect(explanations.sentRequests.latest).toEqual([{ host: '10.96.0.9', node: from, isUnresolved: false }]);
  expect(linesOf(explanations.latestRequest.draw(context)?.request)).toEqual(['failed', 'failed']);
  app.refuses = false;
  await send();
  expect(explanations.sentRequests.latest.at(-1)?.code).toBe(200);
  expect(explanations.latestRequest.draw(context)).toBeUndefined();
});

test.each([[[]], [['--trace']]])('on kind, a name that no Service has is noted as such: %j', async (flags) => {
  const { explanations } = kindCluster();
  const { cluster } = explanations;
  vi.spyOn(cluster.capability('inside')!, 'get').mockRejectedValue(new OrreryError('unknown-host', 'No Service.'));
  const lab = { cluster, explanations, gate: { verdict: () => 'refuse' } } as unknown as LabContext;
  await Promise.allSettled([httpCommand.run(['wbe.default', from, ...flags], lab)]);
  expect(explanations.sentRequests.latest).toEqual([{ host: 'wbe.default', node: from, isUnresolved: true }]);
});
