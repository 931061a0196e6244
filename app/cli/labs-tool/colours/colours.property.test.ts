// Real requests judge the colours of a small app: what works has none, and what still fails is not green.
// ORRERY_FAULT_SEEDS=20 tries more plays.
import path from 'node:path';
import * as fc from 'fast-check';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { setDisposableTracker } from '../../../base/lifecycle/index.ts';
import { addonShape } from '../../../cluster/addons.ts';
import { manifest, podSpec, script } from '../../../lab-server/testing.ts';
import { Bench } from '../bench.ts';
import { simulated } from '../ground.ts';
import { SENDERS, SmallApp, WAYS_IN, type Results, type Sender, type Variant } from './testing.ts';

interface Fault {
  /** The app as it is applied first. */
  readonly start: Variant;
  readonly damage?: (app: SmallApp) => Promise<void>;
  readonly repair: (app: SmallApp) => Promise<void>;
  /** No object or log shows the cause, so only a request can tell whether it is still there. */
  readonly isHidden?: boolean;
}

const HTML = '/usr/share/nginx/html';
const mounting = (mountPath: string, data: object): Variant => ({
  container: { volumeMounts: [{ name: 'v', mountPath }] },
  pod: { volumes: [{ name: 'v', configMap: { name: 'files' } }] },
  others: [manifest('ConfigMap', 'files', { data })],
});

const ORDERS = `#!/bin/sh
fail() { echo "error: $1" >&2; printf 'Status: 503\\r\\n\\r\\n'; exit; }
grep -q open /config/mode || fail "closed"
[ -z "$DB" ] || nc -z -w 1 $DB 6379 || fail "could not connect to $DB:6379"
printf 'Content-Type: text/plain\\r\\n\\r\\nok'`;
const SERVE = 'mkdir -p /w/cgi-bin; echo "$ORDERS" >/w/cgi-bin/orders; chmod +x /w/cgi-bin/*; httpd -f -p 80 -h /w';
const DATABASE = [
  { kind: 'Pod', metadata: { name: 'db', labels: { app: 'db' } }, spec: podSpec({ image: 'redis:7' }) },
  manifest('Service', 'db', { spec: { selector: { app: 'db' }, ports: [{ port: 6379 }] } }),
];

function shop({ mode = 'open', dbHost = '', hasDatabase = false }): Variant {
  const { container, pod, others = [] } = mounting('/config', { mode });
  const env = Object.entries({ ORDERS, DB: dbHost }).map(([name, value]) => ({ name, value }));
  return {
    container: { ...container, ...script(SERVE), env },
    pod,
    others: [...others, ...(hasDatabase ? DATABASE : [])],
    path: '/cgi-bin/orders',
  };
}

/** It admits a Pod that sends nothing, and so is no mistake by itself. */
const ONLY_DATABASE = manifest('NetworkPolicy', 'only-db', {
  spec: {
    podSelector: { matchLabels: { app: 'web' } },
    ingress: [{ from: [{ podSelector: { matchLabels: { app: 'db' } } }] }],
  },
});

const applying = (start: Variant, repaired: Variant): Fault => ({ start, repair: (app) => app.apply(repaired) });
const inFirstPod = (line: string) => (app: SmallApp) => app.kubectl(`exec ${app.pods[0]!.metadata.name} -- ${line}`);

const FAULTS: Readonly<Record<string, Fault>> = {
  'a ConfigMap without index.html': applying(
    mounting(HTML, { 'home.html': 'hi' }),
    mounting(HTML, { 'index.html': 'hi' }),
  ),
  'one Pod without its page': {
    start: {},
    damage: inFirstPod(`mv ${HTML}/index.html /tmp`),
    repair: inFirstPod(`mv /tmp/index.html ${HTML}`),
    isHidden: true,
  },
  'one Pod with an emptied volume': {
    start: {
      container: { volumeMounts: [{ name: 'v', mountPath: HTML }] },
      pod: {
        volumes: [{ name: 'v', emptyDir: {} }],
        initContainers: [
          { name: 'fill', ...script('echo hi >/v/index.html'), volumeMounts: [{ name: 'v', mountPath: '/v' }] },
        ],
      },
    },
    damage: inFirstPod(`mv ${HTML}/index.html /tmp`),
    repair: inFirstPod(`mv /tmp/index.html ${HTML}`),
  },
  'a wrong setting': { ...applying(shop({ mode: 'closed' }), shop({})), isHidden: true },
  'no database': applying(shop({ dbHost: 'db' }), shop({ dbHost: 'db', hasDatabase: true })),
  'a misspelt database': applying(shop({ dbHost: 'bd', hasDatabase: true }), shop({ dbHost: 'db', hasDatabase: true })),
  'a wrong selector': applying({ service: { selector: { app: 'wbe' } } }, {}),
  'a wrong targetPort': applying({ service: { ports: [{ port: 80, targetPort: 8080 }] } }, {}),
  'a NetworkPolicy': {
    start: { others: [...DATABASE, ONLY_DATABASE] },
    repair: (app) => app.kubectl('delete networkpolicy only-db').then(() => app.settle()),
  },
};

const ACTIONS = {
  repair: (app: SmallApp, fault: Fault) => fault.repair(app),
  restart: (app: SmallApp) => app.kubectl('rollout restart deployment web').then(() => app.settle()),
  'delete the Pods': (app: SmallApp) => app.kubectl('delete pod -l app=web --wait=false').then(() => app.settle()),
  wait: (app: SmallApp) => app.settle(),
};

/** Each seed plays every fault with every action once, and draws the rest. */
const SEEDS = Array.from({ length: Number(process.env['ORRERY_FAULT_SEEDS'] ?? 1) }, (_, index) => index + 1);
const PAIRS = Object.keys(FAULTS).flatMap((fault) =>
  (Object.keys(ACTIONS) as (keyof typeof ACTIONS)[]).map((action) => ({ fault, action })),
);
const circumstances = fc.record({
  replicas: fc.constantFrom(1, 2, 3),
  wayIn: fc.constantFrom(...WAYS_IN),
  firstSender: fc.constantFrom(...SENDERS),
  lastSender: fc.constantFrom(...SENDERS),
});
const drawn = await Promise.all(SEEDS.map((seed) => fc.sample(circumstances, { seed, numRuns: PAIRS.length })));
const PLAYS = drawn
  .flat()
  .map((one, index) => ({ ...PAIRS[index % PAIRS.length]!, ...one, namespace: `play-${index}` }));

let bench: Bench;
beforeAll(async () => {
  bench = new Bench({ tools: path.resolve('.cache/tools'), labCommand: '', runtime: '' }, simulated);
  await bench.start();
  await bench.openCluster({ etcdMembers: 1, ...addonShape() });
}, 120_000);
// The tests share a running cluster.
beforeEach(() => void setDisposableTracker(undefined));
afterAll(() => bench.dispose());

/** A container's request colours only what the app then fails to do. */
const isSeen = (sender: Sender, { hasFailure }: Results): boolean => hasFailure && sender !== 'container';

async function expectColoured(app: SmallApp, { failingPods }: Results): Promise<void> {
  const failing = [app.entrance, ...failingPods.map((name) => `Pod/${name}`)];
  expect(Object.keys(await app.colours()), 'what fails is not green').toEqual(expect.arrayContaining(failing));
}

test.for(PLAYS)(
  '$fault, $action: $replicas behind $wayIn, asked by $firstSender and $lastSender',
  { timeout: 60_000 },
  async ({ fault: name, action, firstSender, lastSender, namespace, ...plan }, { onTestFinished }) => {
    const fault = FAULTS[name]!;
    const app = new SmallApp(bench, namespace, plan);
    onTestFinished(() => app.remove());
    await app.apply(fault.start);
    await fault.damage?.(app);
    const first = await app.requestAllPods(firstSender);
    if (isSeen(firstSender, first)) await expectColoured(app, first);

    await ACTIONS[action](app, fault);
    if (action === 'repair' && !fault.isHidden)
      expect(await app.colours(), 'a visible repair needs no request').toEqual({});
    if (action === 'repair') expect(await app.request(lastSender), 'the repair works').toBe(true);
    const colours = await app.colours();
    const last = await app.requestAllPods(lastSender);

    if (action === 'repair') expect(last.hasFailure, 'the repair works at every Pod').toBe(false);
    if (!last.hasFailure && first.hasFailure) {
      expect(colours, 'what has been repaired has no colour').toEqual({});
      expect(await app.colours(), 'what works has no colour').toEqual({});
    }
    if (last.hasFailure && isSeen(firstSender, first) && (action === 'wait' || !fault.isHidden))
      expect(Object.keys(colours), 'what has not been repaired keeps its colour').toContain(app.entrance);
    if (isSeen(lastSender, last)) await expectColoured(app, last);
  },
);
