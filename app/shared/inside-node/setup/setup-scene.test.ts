import { expect, test } from 'vitest';
import type { SetupInside } from '../../../contracts/explain/inside-node.ts';
import type { ConfigFile, NodeSetup } from '../../../contracts/inspection/node-facts.ts';
import { nodeScene } from '../scene.ts';
import { fileOf, NODE, NOW, SETUP, textOf, unitWith, WITH_SCHEDULER } from '../testing.ts';
import { setupScene } from './setup-scene.ts';

const FOCUS = { details: [], subject: [], names: {}, height: 330 };
const SWAP = { swap: { isOn: true, isOnAfterBoot: true } };
const BAD_CNI = { podNetwork: { files: ['05-bad.conflist', '10-good.conflist'], invalidFile: '05-bad.conflist' } };
const UNPARSED = { onDisk: {}, error: 'line 47: no end', isChangedSinceStart: true };
const UNPARSED_CONFIG = config({}, UNPARSED);

function config(settings: Record<string, string>, change?: Partial<ConfigFile>): Partial<NodeSetup> {
  return { kubelet: unitWith(fileOf('/config.yaml', { cgroupDriver: 'systemd', ...settings }, change)) };
}

function insideOf(change: Partial<NodeSetup> = {}, pods = {}): SetupInside {
  const facts = { node: NODE, at: NOW, api: { pods: [], services: [] }, machine: { ...SETUP, ...change } };
  return { part: 'setup', facts, pods: { ...WITH_SCHEDULER, ...pods } };
}

const blamedIn = (inside: SetupInside): string[] =>
  nodeScene(inside).verdicts.flatMap(({ subject, verdict }) => (verdict === 'differs' ? subject : []));

test.each<[string, Partial<NodeSetup>, string[], RegExp]>([
  ['nothing wrong', {}, [], /agrees with what is on its disk/],
  ['swap that its kubelet allows', { ...SWAP, ...config({ failSwapOn: 'false' }) }, [], /swap on/],
  ['swap that it forbids', SWAP, ['Swap'], /refuses to start with it/],
  ['swap and a syntax error', { ...SWAP, ...UNPARSED_CONFIG }, ['config.yaml'], /cannot be parsed .*line 47/],
  ['an unknown key', config({ 'a.b': '5' }, { unknownKeys: ['a'] }), ['a.b'], /does not know the key a.b/],
  [
    'the wrong cgroup driver',
    { runtime: unitWith(fileOf('/config.toml', { SystemdCgroup: 'false' })) },
    ['SystemdCgroup'],
    /false, should be true/,
  ],
  ['a bad first CNI file', BAD_CNI, ['Pod network'], /That is 05-bad.conflist, which is not valid/],
  ['a connection that proves nothing', { reachesApiServer: { unreadable: 'Frozen.' } }, [], /What can be read/],
])('a node with %s', (_, change, blamed, drawn) => {
  const inside = insideOf(change);
  expect(blamedIn(inside)).toEqual(blamed);
  const text = textOf(inside, {}, insideOf());
  expect(text).toMatch(drawn);
  expect(text).not.toContain('| not set');
  expect(text.includes('now in effect')).toBe(blamed.length === 0 && 'swap' in change);
});

test('a missing etcd is blamed, and the kubeconfig that reaches no server is not', () => {
  expect(blamedIn(insideOf({ reachesApiServer: false }, { controlPlane: ['etcd'] }))).toEqual(['etcd']);
  expect(blamedIn(insideOf({ reachesApiServer: false }))).toEqual(['kubelet.conf']);
});

test.each([
  ['is presented', NOW + 2, NOW + 2, undefined],
  ['was renewed in time', NOW + 2, NOW + 1, undefined],
  ['was renewed too late', NOW + 2, NOW - 1, 'failed'],
])('the row of a certificate that %s', (_, notAfter, servedNotAfter, tone) => {
  const certificate = { role: 'api-server', path: 'apiserver.crt', commonName: '', notAfter, servedNotAfter } as const;
  const { groups } = setupScene(insideOf({ certificates: [certificate] }), { ...FOCUS, details: ['kubelet'] });
  expect(groups.flatMap(({ rows }) => rows).find(({ name }) => name === 'apiserver.crt')?.effect.tone).toBe(tone);
});

test('a repaired row keeps its earlier state, without the objection to it', () => {
  const text = textOf(insideOf(), {}, insideOf(SWAP));
  expect(text).toMatch(/Swap \| .* \| off, was on$/m);
});

test.each([
  [330, []],
  [190, ['kernel', 'tools']],
])('in %i pixels, the healthy groups %j fold, and a fault stays', (height, folded) => {
  const scene = setupScene(insideOf(BAD_CNI), { ...FOCUS, height });
  expect(scene.folded.map(({ id }) => id)).toEqual(folded);
  expect(scene.groups.map(({ id }) => id)).toContain('pod-network');
});
