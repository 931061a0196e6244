// Designs of the shop that the chapter's own solutions do not reach.
import path from 'node:path';
import { expect, it } from 'vitest';
import type { Cluster } from '../cluster/cluster.ts';
import { evaluateOver, fillExpressions } from '../grading/checks/expression.ts';
import { loadChapter } from './loader/loader.ts';

const { steps } = loadChapter(path.join(import.meta.dirname, '../../labs/039-run-the-shop')).chapter;
const checks = new Map(steps.flatMap((step) => step.checks).map((check) => [check.id, check]));

function object(kind: string, name: string, rest: object = {}, age = 'old'): { kind: string; metadata: object } {
  return { kind, metadata: { name, namespace: 'default', uid: `${age} ${kind} ${name}` }, ...rest };
}

function holding(...objects: readonly { kind: string }[]): Parameters<typeof evaluateOver>[1] {
  const client = {
    resolveKind: (_version: unknown, kind: string) => ({ kind }),
    list: ({ kind }: { kind: string }) => ({ items: objects.filter((one) => one.kind === kind) }),
  };
  return { cluster: { client } as unknown as Cluster, signal: new AbortController().signal };
}

it.each([
  [true, 'redis', { command: ['redis-server', '--requirepass', '$(DB_PASSWORD)'] }, {}],
  [true, 'pw1', { env: [{ name: 'DB_PASSWORD', value: '$(OTHER)' }] }, { DB_HOST: 'db' }],
  [false, 'pw1', { command: ['sh', '-c', 'redis-server --requirepass "pw1"'] }, {}],
  [false, 'pw1', { readinessProbe: { exec: { command: ['redis-cli', '-a', 'pw1', 'ping'] } } }, {}],
  [false, 'unused', { env: [{ name: 'DB_PASSWORD', value: 'pw1' }] }, {}],
  [false, 'pw1', {}, { 'redis.conf': 'requirepass pw1\n' }],
])('says %s to the password %s beside %j and %j', async (isSecret, password, container, data) => {
  const status = { conditions: [{ type: 'Ready', status: 'True' }] };
  const context = holding(
    object('Secret', 'db', { data: { DB_PASSWORD: btoa(password), DB_HOST: btoa('db') } }),
    object('Pod', 'db', { spec: { containers: [{ name: 'redis', image: 'redis:7', ...container }] }, status }),
    object('ConfigMap', 'settings', { data }),
  );
  expect(await evaluateOver(checks.get('only-secret')!.cel!, context)).toBe(isSecret);
});

it("lets a StatefulSet's claim outlive the rebuild, and names any other old object", async () => {
  const set = { spec: { volumeClaimTemplates: [{ metadata: { name: 'data' } }] } };
  const [claim, stray] = [object('PersistentVolumeClaim', 'data-db-0'), object('PersistentVolumeClaim', 'stray')];
  const before = holding(object('StatefulSet', 'db', set), claim, stray);
  const captured = { old: await evaluateOver(steps.find(({ id }) => id === 'rebuild')!.capture['old']!, before) };
  const { cel, hints_when: hints } = checks.get('all-new')!;
  const rebuilt = [object('StatefulSet', 'db', set, 'new'), claim];
  expect(await evaluateOver(cel!, { ...holding(...rebuilt), captured })).toBe(true);
  const incomplete = { ...holding(...rebuilt, stray), captured };
  expect(await evaluateOver(cel!, incomplete)).toBe(false);
  expect(await fillExpressions(hints[0]!.say, incomplete)).toMatch(/^PersistentVolumeClaim `stray` is still/);
});
