import { expect, it } from 'vitest';
import { OrreryError } from '../../base/errors/index.ts';
import { FactReader } from './fact-reader.ts';
import { readArchitecture } from './read-architecture.ts';
import { KUBEADM } from './testing.ts';

const ENDPOINTS = [{ subsets: [{ addresses: [{ ip: '192.0.2.1' }, { ip: '192.0.2.2' }] }] }];

/** Its clock stands at the fixture's time, far from this computer's. */
function readerOf(codeOf: (path: string) => number): FactReader {
  const { nodes, pods, leases, nodeLeases, health, now } = KUBEADM;
  const lists = Object.entries({
    nodes,
    pods,
    'kube-system/leases': leases,
    'kube-node-lease/leases': nodeLeases,
    kubernetes: ENDPOINTS,
  });
  const raw = (_: string, path: string) => {
    const items = lists.find(([end]) => path.endsWith(end))?.[1];
    const body = items ? JSON.stringify({ items }) : health!.body;
    return Promise.resolve({ code: codeOf(path), headers: { date: new Date(now).toUTCString() }, body });
  };
  return new FactReader({ client: { raw } });
}

it('judges Leases by the server’s clock', async () => {
  expect(readArchitecture(await readerOf(() => 200).read(String))).toEqual(readArchitecture(KUBEADM));
});

it.each([403, 404])('reads the API servers’ addresses, and does without them after a %i', async (code) => {
  expect((await readerOf(() => 200).read(String)).apiAddresses).toEqual(['192.0.2.1', '192.0.2.2']);
  const facts = await readerOf((path) => (path.includes('endpoints') ? code : 200)).read(String);
  expect(readArchitecture(facts)).toEqual(readArchitecture(KUBEADM));
});

it('asks only once for what is forbidden', async () => {
  const asked: string[] = [];
  const reader = readerOf((path) => {
    asked.push(path);
    return path.startsWith('/api') ? 403 : 200;
  });
  await reader.read(String);
  asked.length = 0;
  expect(await reader.read(String)).toMatchObject({ nodes: undefined, pods: undefined, leases: undefined });
  expect(asked).toEqual(['/readyz?verbose']);
});

it.each([401, 502])('takes %i for an outage, which keeps the places and fails no component', async (failure) => {
  let code = 200;
  const reader = readerOf(() => code);
  const before = readArchitecture(await reader.read(String));
  code = failure;
  const { outage, components } = readArchitecture(await reader.read(String));
  expect(outage).toContain(`${failure}`);
  expect(components).toMatchObject(before.components.map(({ place }) => ({ place, state: 'unknown' })));
  code = 200;
  expect(readArchitecture(await reader.read(String))).toEqual(before);
});

it('takes a sign-in that expires in the middle of a reading for an outage', async () => {
  const reader = readerOf((path) => {
    if (path.startsWith('/api')) throw new OrreryError('credential-command', 'Your sign-in has expired.');
    return 200;
  });
  expect((await reader.read(String)).outage).toContain('Your sign-in has expired.');
});
