// PostgreSQL as a user other than root. Each piece of advice leads to the next, and the last one to a server that runs.
import { afterEach, beforeEach, expect, test } from 'vitest';
import { deployment, manifest, TestLab } from '../../lab-server/testing.ts';

const DATA = '/var/lib/postgresql/data';
const OWN_DIRECTORY = [{ name: 'PGDATA', value: `${DATA}/own` }];
const volumeMounts = [{ name: 'data', mountPath: DATA }];

let lab: TestLab;
beforeEach(async () => {
  lab = await TestLab.fromTemplate();
  await lab.run('clock pause');
});
afterEach(() => lab.close());

function claim(storageClassName: string): Promise<void> {
  const spec = { storageClassName, accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  return lab.apply('shop', manifest('PersistentVolumeClaim', 'data', { spec }));
}

async function causeWith(securityContext: object, env: object[] = [], pod: object = {}): Promise<string | undefined> {
  const container = {
    image: 'postgres:17-alpine',
    env: [{ name: 'POSTGRES_PASSWORD', value: 'a' }, ...env],
    volumeMounts,
  };
  const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }];
  const strategy = { type: 'Recreate' };
  await lab.apply('shop', deployment(container, { securityContext, volumes, ...pod }, { strategy }));
  await lab.advance(60);
  return lab.rootCause('deploy/web -n shop');
}

test('on a disk, it needs a directory of its own and a group', async () => {
  await claim('cloud-disk');
  expect(await causeWith({ runAsUser: 70 }, OWN_DIRECTORY)).toContain('securityContext.fsGroup');
  expect(await causeWith({ runAsUser: 70, fsGroup: 70 }, OWN_DIRECTORY)).toBe('healthy');
});

test('on a folder of the node, a directory of its own is enough', async () => {
  await claim('standard');
  expect(await causeWith({ runAsUser: 70, fsGroup: 70 })).toMatch(/fsGroup sets only the group.*PGDATA/);
  expect(await causeWith({ runAsUser: 70 }, OWN_DIRECTORY)).toBe('healthy');
});

test('existing data needs the user who wrote it, or an init container that is root', async () => {
  await claim('standard');
  expect(await causeWith({})).toBe('healthy');
  expect(await causeWith({ runAsUser: 999 })).toContain('For existing data, run as the user who wrote it.');
  const chown = { name: 'chown', image: 'busybox', command: ['chown', '-R', '999', DATA], volumeMounts };
  expect(await causeWith({ runAsUser: 999 }, [], { initContainers: [chown] })).toContain('Set runAsUser: 0');
  const asRoot = { ...chown, securityContext: { runAsUser: 0 } };
  expect(await causeWith({ runAsUser: 999 }, [], { initContainers: [asRoot] })).toBe('healthy');
});
