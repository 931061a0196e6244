import { mkdtempSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { setDisposableTracker } from '../base/lifecycle/index.ts';
import { addonShape } from '../cluster/addons.ts';
import type { Pod } from '../contracts/k8s/index.ts';
import { REGISTRY_HOST } from '../shared/registry.ts';
import { DELIVERY, deployment, manifest, podSpec, service, TestLab } from './testing.ts';

const PUBLIC = `${REGISTRY_HOST}/public/shop`;
const PRIVATE = `${REGISTRY_HOST}/team/shop`;
const LOGIN = `image login ${REGISTRY_HOST} -u learner -p open-sesame`;

let lab: TestLab;
beforeAll(async () => void (lab = await TestLab.start(2, addonShape(['dns']))), 60_000);
// The tests share a running cluster.
beforeEach(() => void setDisposableTracker(undefined));
afterAll(() => lab.close());

function build(name: string, word: string): Promise<string> {
  const folder = mkdtempSync(path.join(lab.folder, 'context-'));
  writeFileSync(path.join(folder, 'Dockerfile'), `FROM busybox:1.36\nCMD ["echo", "${word}"]`);
  return lab.run(`image build --cwd=${folder} -q -t ${name} .`);
}

let started = 0;
/** What a new Pod prints, or why it cannot start. */
async function outcome(container: object, spec: object = {}): Promise<string> {
  const name = `p${started++}`;
  const ownSpec = { restartPolicy: 'Never', nodeName: 'worker-1', ...spec };
  await lab.apply('test', manifest('Pod', name, { spec: podSpec(container, ownSpec) }));
  await lab.advance(8);
  const pod = lab.cluster.sim.apiServer.cache.list<Pod>('pods', 'test').find(({ metadata }) => metadata?.name === name);
  const waiting = pod?.status?.containerStatuses?.[0]?.state?.waiting;
  if (waiting) return waiting.message ?? '';
  return (await lab.cluster.client.raw('GET', `/api/v1/namespaces/test/pods/${name}/log`)).body.trim();
}

async function withSecret(username: string, password: string): Promise<object> {
  const stringData = { '.dockerconfigjson': JSON.stringify({ auths: { [REGISTRY_HOST]: { username, password } } }) };
  await lab.apply('test', manifest('Secret', password, { type: 'kubernetes.io/dockerconfigjson', stringData }));
  return { imagePullSecrets: [{ name: password }] };
}

describe('the simulated registry', { timeout: 60_000 }, () => {
  it('takes an image only under its own name, and from an account that may push', async () => {
    expect(await build(`${PUBLIC}:v0`, 'zero')).toContain('once you push it');
    expect(await lab.run(`image push ${PUBLIC}:v0`)).toContain('no basic auth credentials');
    expect(await lab.run(`image login ${REGISTRY_HOST} -u learner -p wrong`)).toContain('401 Unauthorized');
    expect(await lab.run('image login other.example -u learner -p open-sesame')).toContain('is not simulated');
    await lab.run(`image login ${REGISTRY_HOST} -u cluster -p pull-only`);
    expect(await lab.run(`image push ${PUBLIC}:v0`)).toContain('requested access to the resource is denied');
    expect(await lab.run(LOGIN)).toBe('Login Succeeded\n');
    expect(await lab.run(`image push ${PUBLIC}:v9`)).toContain('tag does not exist');
    await build('plain:v1', 'plain');
    expect(await lab.run('image push plain:v1')).toContain('docker.io/library/plain');
    expect(await lab.run('image list')).not.toContain('IN THE REGISTRY');
  });

  it('gives nodes nothing that was not pushed', async () => {
    await build(`${PUBLIC}:unpushed`, 'never');
    expect(await outcome({ image: `${PUBLIC}:unpushed` })).toMatch(/shop:unpushed: not found$/);
    expect(await lab.rootCause(`pod/p${started - 1} -n test`)).toContain(`lab image push ${PUBLIC}:unpushed`);
    expect(await outcome({ image: `${PUBLIC}:unpushed`, imagePullPolicy: 'Never' })).toContain('is not present');
  });

  it("moves a reused tag, while each node keeps its copy, also in the cluster's file", async () => {
    const image = `${PUBLIC}:v1`;
    await lab.run(LOGIN);
    await build(image, 'old');
    const [digest] = /sha256:\w+/.exec(await lab.run(`image push ${image}`))!;
    expect(await outcome({ image })).toBe('old');
    await build(image, 'new');
    await lab.run(`image push ${image}`);
    await lab.run(`image remove ${image}`);
    for (const verb of ['export', 'open']) await lab.run(`snapshot ${verb} ${path.join(lab.folder, 'a.orrery')}`);
    expect(await outcome({ image })).toBe('old');
    expect(await outcome({ image }, { nodeName: 'worker-2' })).toBe('new');
    expect(await outcome({ image: `${image}@${digest}` }, { nodeName: 'worker-2' })).toBe('old');
    expect(await outcome({ image, imagePullPolicy: 'Always' })).toBe('new');
    expect(await outcome({ image })).toBe('new');
  });

  it('asks every Pod for credentials to a private repository, even if the node has the image, also after reopening', async () => {
    const image = `${PRIVATE}:v1`;
    await lab.run(LOGIN);
    await build(image, 'private');
    await lab.run(`image push ${image}`);
    expect(await outcome({ image })).toContain('no basic auth credentials');
    expect(await outcome({ image }, await withSecret('cluster', 'wrong'))).toContain('401 Unauthorized');
    expect(await outcome({ image }, await withSecret('cluster', 'pull-only'))).toBe('private');
    expect(await outcome({ image })).toContain('no basic auth credentials');

    for (const verb of ['export', 'open']) await lab.run(`snapshot ${verb} ${path.join(lab.folder, 'b.orrery')}`);
    expect(await outcome({ image })).toContain('no basic auth credentials');
    const withoutPull = { image, imagePullPolicy: 'Never' };
    expect(await outcome(withoutPull, await withSecret('cluster', 'pull-only'))).toBe('private');
  });
});

it('on a cluster without add-ons, Why says how to reach an app anyway', async () => {
  const defaultBackend = { service: { name: 'web', port: { number: 80 } } };
  const balanced = { ...service(), spec: { ...(service() as { spec?: object }).spec, type: 'LoadBalancer' } };
  await lab.apply('bare', deployment({}), balanced, manifest('Ingress', 'web', { spec: { defaultBackend } }));
  await lab.advance(30);
  for (const target of ['service/web', 'ingress/web'])
    expect((await lab.why(`${target} -n bare`)).commands).toContain('kubectl port-forward service/web 8080:80 -n bare');
}, 60_000);

describe('names and tags', { timeout: 60_000 }, () => {
  it('says of each tag whether the nodes have it', async () => {
    expect(await build(`both:v1 -t ${PUBLIC}:both`, 'both')).toBe(
      `Built both:v1 and loaded it on every node.\nBuilt ${PUBLIC}:both. Nodes can pull it once you push it.\n`,
    );
  });

  it.each(['reused:v1', `${PUBLIC}:reused`])('notices Pods that run an older build of %s', async (image) => {
    const isPushed = image.startsWith(PUBLIC);
    const release = async (word: string): Promise<string> => {
      const output = await build(image, word);
      if (isPushed) await lab.run(`image push ${image}`);
      return output;
    };
    await lab.run(LOGIN);
    await release('first');
    await outcome({ image, command: ['sleep', '3600'] });
    const why = (): Promise<string> => lab.run(`why pod/p${started - 1} -n test`);
    expect(await release('first')).not.toContain('Note');
    await expect.poll(why, DELIVERY).toMatch(/running and ready\. This check/);
    expect((await release('second')).includes('running Pods keep the earlier')).toBe(!isPushed);
    expect(await why()).toContain(`runs an older build of ${image}`);
  });

  it('does not advise pushing a digest', async () => {
    await outcome({ image: `${PUBLIC}@sha256:${'0'.repeat(64)}` });
    await expect.poll(() => lab.rootCause(`pod/p${started - 1} -n test`), DELIVERY).toContain('Use the digest');
  });

  it('states the limits of a name', async () => {
    expect(await lab.run(`image push ${'a'.repeat(256)}`)).toContain('256 characters, and the limit is 255');
    expect(await lab.run(`image push a:${'a'.repeat(129)}`)).toContain('129 characters, and the limit is 128');
  });
});
