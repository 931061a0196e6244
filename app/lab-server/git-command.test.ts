import { readFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { setDisposableTracker } from '../base/lifecycle/index.ts';
import { FluxError } from '../cluster/git.ts';
import { Renderer } from '../cluster/git/renderer.ts';
import { configMap, FLUX_SHAPE, hasGit, TestRepository } from './git-testing.ts';
import { DELIVERY, deployment, manifest, TestLab } from './testing.ts';

const HELD = { finalizers: ['example.com/hold'] };
const RELEASE = 'patch cm a --type=merge -p {"metadata":{"finalizers":null}}';

describe.skipIf(!hasGit)('lab git and the Flux add-on', () => {
  let lab: TestLab;
  beforeAll(async () => {
    lab = await TestLab.start(1, FLUX_SHAPE);
    lab.cluster.capability('time').pause();
  });
  beforeEach(() => void setDisposableTracker(undefined));
  afterAll(() => lab.close());
  const start = (name: string, files = {}, spec = {}) =>
    new TestRepository(lab, name).start({ 'a.yaml': configMap('a'), ...files }, spec);

  test('creates a repository once, and only under a plain name', async () => {
    expect(JSON.parse(await lab.run('git create empty --json'))).toMatchObject({
      url: 'https://git.orrery.internal/empty.git',
    });
    expect(await lab.run('git create empty')).toContain('already exists');
    expect(await lab.run('git create ../up')).toContain('cannot be the name');
    const repo = new TestRepository(lab, 'empty');
    await repo.configure();
    expect(await repo.ready('GitRepository')).toBe('EmptyGitRepository: git repository is empty');
  });

  test('applies, undoes kubectl, prunes and finalizes', async () => {
    const annotations = { 'kustomize.toolkit.fluxcd.io/prune': 'disabled' };
    const repo = await start('life', { 'sub/b.yml': configMap('b'), 'c.yaml': configMap('c', 'one', { annotations }) });
    await repo.kubectl('patch cm a -p {"data":{"value":"two","extra":"x"}}');
    await repo.kubectl('patch cm a --field-manager=other -p {"data":{"kept":"x"}}');
    await lab.advance(61);
    expect((await repo.get('ConfigMap', 'a'))?.data).toEqual({ value: 'one', kept: 'x' });
    const commit = await repo.push({ 'sub/b.yml': null, 'c.yaml': null });
    expect(await repo.ready()).toBe(`ReconciliationSucceeded: Applied revision: main@sha1:${commit}`);
    expect(await repo.get('Kustomization')).toMatchObject({
      status: { inventory: { entries: [{ id: 'life_a__ConfigMap', v: 'v1' }] } },
    });
    expect(await repo.kubectl('get events -o yaml')).toContain('ConfigMap/life/b deleted');
    await repo.kubectl('delete ks life --wait=false');
    await lab.advance(1);
    expect(await repo.kubectl('get ks,cm -o name')).toBe('configmap/c\nconfigmap/kube-root-ca.crt');
  });

  test('a bad commit says why, and changes nothing', async () => {
    const repo = await start('bad');
    const resources = (...names: string[]) => ({ 'kustomization.yaml': { resources: names } });
    for (const [files, message] of [
      [
        { 'a.yaml': configMap('a', 'two'), 'x.yaml': 'a: [' },
        /^BuildFailed: failed to decode Kubernetes YAML from x.yaml/,
      ],
      [{ 'x.yaml': configMap('x_') }, /^ReconciliationFailed: ConfigMap\/bad\/x_ dry-run failed \(Invalid\)/],
      [resources('gone.yaml'), /^BuildFailed: kustomize build failed: accumulating resources/],
      [resources('../outside.yaml'), /outside the repository/],
      [resources('https://git.orrery.internal/life.git'), /remote base .* is not simulated/],
    ] as const) {
      await repo.push(files);
      expect(await repo.ready()).toMatch(message);
    }
    await repo.configure({ path: './none' }, { ref: { branch: 'none' } });
    expect(await repo.ready()).toMatch(/^ArtifactFailed: kustomization path not found/);
    expect(await repo.ready('GitRepository')).toMatch(
      /^GitOperationFailed: .*couldn't find remote ref "refs\/heads\/none"/,
    );
    await repo.configure({ postBuild: {} });
    expect(await repo.ready()).toContain('spec.postBuild of a Kustomization is not simulated');
    await repo.push({ big: 'x'.repeat(9 * 1024 * 1024) });
    expect(await repo.ready('GitRepository')).toContain('too large');
    await repo.configure({ suspend: true }, { suspend: true });
    await lab.apply('bad', manifest('HelmRelease', 'bad', { spec: {} }));
    expect(await repo.ready('HelmRelease')).toContain('HelmRelease is not simulated');
    expect((await repo.get('ConfigMap', 'a'))?.data).toEqual({ value: 'one' });
  });

  test('a source that fails keeps its artifact, and reports its recovery', async () => {
    const repo = await start('recovery');
    await repo.configure({}, { ref: { branch: 'none' } });
    expect(await repo.kubectl('get gitrepo -o json')).toContain('processing object: new generation 1 -\\u003e 2');
    expect(await repo.ready()).toContain('Applied revision');
    await repo.configure();
    const events = await repo.kubectl('get events');
    expect(events).toMatch(/Succeeded .* stored artifact for commit 'main@sha1:/);
    expect(events).toContain('no changes since last reconciliation');
  });

  test('a failed build is repeated only on request', async () => {
    const render = vi.spyOn(Renderer.prototype, 'render').mockRejectedValueOnce(new FluxError('BuildFailed', 'slow'));
    const repo = await start('slow');
    render.mockRestore();
    await lab.advance(61);
    expect(await repo.ready()).toBe('BuildFailed: slow');
    await repo.kubectl('annotate ks slow reconcile.fluxcd.io/requestedAt=now');
    await lab.advance(1);
    expect(await repo.ready()).toContain('Applied revision');
  });

  test('an object whose deletion was refused is pruned later', async () => {
    const repo = await start('refused');
    const resourceRules = [{ apiGroups: [''], apiVersions: ['v1'], operations: ['DELETE'], resources: ['configmaps'] }];
    const policy = { matchConstraints: { resourceRules }, validations: [{ expression: 'false' }] };
    const binding = { policyName: 'keep', validationActions: ['Deny'] };
    const apiVersion = 'admissionregistration.k8s.io/v1';
    await repo.push({
      'policy.yaml': { apiVersion, ...manifest('ValidatingAdmissionPolicy', 'keep', { spec: policy }) },
      'binding.yaml': { apiVersion, ...manifest('ValidatingAdmissionPolicyBinding', 'keep', { spec: binding }) },
    });
    await repo.push({ 'a.yaml': null });
    expect(await repo.ready()).toMatch(/^PruneFailed: delete failed/);
    await repo.push({ 'binding.yaml': null }, 90);
    expect(await repo.ready()).toContain('Applied revision');
    expect(await repo.get('ConfigMap', 'a')).toBeUndefined();
  });

  test('reads tags and packs, leaves links out, and prunes an emptied repository', async () => {
    const repo = await start('packed', { '.sourceignore': 'junk.yaml', 'junk.yaml': '[' });
    const blob = await repo.git('rev-parse HEAD:junk.yaml');
    const { remote } = lab.cluster.capability('git').locate('packed');
    const link = `update-index --add --cacheinfo 120000,${blob},link.yaml`;
    for (const line of [
      link,
      'commit --amend -m Link',
      'tag -am One v1.2.0',
      'push --force --tags origin main',
      `-C ${remote} gc`,
    ])
      await repo.git(line);
    await repo.configure({}, { ref: { semver: '1.x' } });
    expect(await repo.ready()).toContain(`Applied revision: v1.2.0@sha1:${await repo.git('rev-parse HEAD')}`);
    await repo.push({ 'a.yaml': null }, 0);
    await repo.configure();
    expect(await repo.ready()).toContain('Applied revision: main');
    expect(await repo.get('ConfigMap', 'a')).toBeUndefined();
  });

  test('a push has a journey to its Pod, and Why names a bad commit', async () => {
    const web = (image: string) => ({ 'web.yaml': { apiVersion: 'apps/v1', ...deployment({ image }) } });
    const repo = await start('story', {}, { wait: true });
    await repo.push(web('nginx:1.27'), 50);
    const { beats = [] } = lab.context.explanations.journeys.lastChange() ?? {};
    expect(beats.map(({ summary }) => summary).join('\n')).toMatch(
      /^You pushed.*fetches.*reads.*Deployment web.*ready/s,
    );
    const commit = await repo.push(web('nginx:1.99-none'), 55);
    expect(await repo.ready()).toContain("timeout waiting for: [Deployment/story/web status: 'InProgress']");
    for (const target of ['deployment/web', 'kustomization/story'])
      await expect
        .poll(async () => (await lab.why(`${target} -n story`)).summary, DELIVERY)
        .toContain(commit.slice(0, 7));
  });

  test('rewinding leaves Git alone, and restoring Git keeps the work in a branch', async () => {
    const repo = await start('past');
    const git = lab.cluster.capability('git');
    const { past = {} } = await git.refs();
    await lab.run('snapshot save before');
    await repo.push({ 'a.yaml': configMap('a', 'two') });
    await lab.run('back before');
    await lab.advance(5);
    expect((await repo.get('ConfigMap', 'a'))?.data).toEqual({ value: 'one' });
    await lab.advance(20);
    expect((await repo.get('ConfigMap', 'a'))?.data).toEqual({ value: 'two' });
    repo.write({ 'a.yaml': 'unfinished' });
    await git.restore({ past }, repo.folder);
    expect((await git.refs())['past']).toEqual(past);
    expect(readFileSync(path.join(repo.folder, 'a.yaml'), 'utf8')).toContain('"one"');
    expect(await repo.git('status --short --branch')).toBe('## main...origin/main');
    expect(await repo.git('show before-reset-1:a.yaml')).toBe('unfinished');
  });

  test('work that was not committed comes back with its step', async () => {
    const repo = await start('draft');
    const git = lab.cluster.capability('git');
    repo.write({ 'a.yaml': '# from the step before' });
    const { draft = {} } = await git.refs();
    const saved = await git.saveFiles(repo.folder);
    await repo.push({ 'a.yaml': '# from this step' }, 0);
    await git.restore({ draft }, repo.folder);
    await git.restoreFiles(repo.folder, saved);
    expect(readFileSync(path.join(repo.folder, 'a.yaml'), 'utf8')).toBe('# from the step before');
    expect(await repo.git('status --short')).toBe('M a.yaml');
    expect(await git.saveFiles(lab.folder)).toEqual({});
  });

  test("builds with the Kustomization's options", async () => {
    const files = {
      'app/web.yaml': { apiVersion: 'apps/v1', ...deployment({ image: 'nginx:1.26' }) },
      'app/kustomization.yaml': { resources: ['web.yaml'], images: [{ name: 'nginx', newTag: '1.25' }] },
      'extra/kustomization.yaml': { kind: 'Component', resources: ['../a.yaml'] },
    };
    const metadata = { labels: { team: 'a' }, annotations: { note: 'b' } };
    const repo = await start('options', files, {
      path: './app',
      namePrefix: 'my-',
      nameSuffix: '-2',
      commonMetadata: metadata,
      components: ['../extra'],
      images: [{ name: 'nginx', newTag: '1.27' }],
      patches: [
        { target: { kind: 'Deployment' }, patch: '- { op: add, path: /spec/replicas, value: 0 }' },
        { patch: JSON.stringify(configMap('a', 'patched')) },
      ],
    });
    expect(await repo.ready()).toContain('Applied revision');
    const spec = { replicas: 0, template: { spec: { containers: [{ image: 'nginx:1.27' }] } } };
    expect(await repo.get('Deployment', 'my-web-2')).toMatchObject({ metadata, spec });
    expect((await repo.get('ConfigMap', 'my-a-2'))?.data).toEqual({ value: 'patched' });
  });

  test('dependsOn waits for the healthChecks of another Kustomization', async () => {
    const second = await start('second', {}, { dependsOn: [{ name: 'first', namespace: 'first' }] });
    expect(await second.ready()).toMatch(/^DependencyNotReady: dependency 'first\/first' not found/);
    const healthChecks = [{ apiVersion: 'v1', kind: 'ConfigMap', name: 'late', namespace: 'first' }];
    const first = await start('first', {}, { healthChecks, retryInterval: '5s' });
    await lab.advance(31);
    expect(await first.ready()).toMatch(/^HealthCheckFailed: .*ConfigMap\/first\/late status: 'NotFound'/);
    expect(await second.ready()).toBe("DependencyNotReady: dependency 'first/first' is not ready");
    expect(await second.get('ConfigMap', 'a')).toBeUndefined();
    await lab.apply('first', manifest('ConfigMap', 'late'));
    await lab.advance(30);
    expect(await second.ready()).toContain('Applied revision');
  });

  test('a Job that deletes itself is healthy, and a StatefulSet fails with its Pod', async () => {
    const containers = [{ name: 'job', image: 'busybox:1.36', command: ['true'] }];
    const spec = { ttlSecondsAfterFinished: 0, template: { spec: { restartPolicy: 'Never', containers } } };
    const job = { apiVersion: 'batch/v1', ...manifest('Job', 'once', { spec }) };
    const repo = await start('health', { 'a.yaml': job }, { wait: true, interval: '10m' });
    await lab.advance(20);
    expect(await repo.get('Job', 'once')).toBeUndefined();
    expect(await repo.ready()).toContain('Applied revision');
    const crashing = deployment({ image: 'busybox:1.36', command: ['false'] });
    await repo.push({ 'a.yaml': { ...crashing, apiVersion: 'apps/v1', kind: 'StatefulSet' } }, 300);
    expect(await repo.ready()).toContain("stalled resources: [StatefulSet/health/web status: 'Failed']");
  });

  test('force replaces an immutable object once it is gone', async () => {
    const fixed = (value: string) => ({ 'a.yaml': { ...configMap('a', value, HELD), immutable: true } });
    const repo = await start('force', fixed('one'));
    await repo.push(fixed('two'));
    expect(await repo.ready()).toContain('dry-run failed (Invalid)');
    await repo.configure({ force: true });
    await repo.kubectl(RELEASE);
    await lab.advance(3);
    expect((await repo.get('ConfigMap', 'a'))?.data).toEqual({ value: 'two' });
  });

  test.each([
    { deletionPolicy: 'Orphan', prune: true, deletes: false, waits: false },
    { deletionPolicy: 'MirrorPrune', prune: false, deletes: false, waits: false },
    { deletionPolicy: 'Delete', prune: false, deletes: true, waits: false },
    { deletionPolicy: 'WaitForTermination', prune: false, deletes: true, waits: true },
  ])('deletionPolicy $deletionPolicy with prune $prune', async ({ deletes, waits, ...spec }) => {
    const repo = await start(spec.deletionPolicy.toLowerCase(), { 'a.yaml': configMap('a', 'one', HELD) }, spec);
    await repo.kubectl('delete ks --all --wait=false');
    await lab.advance(1);
    expect(Boolean(await repo.get('Kustomization'))).toBe(waits);
    await repo.kubectl(RELEASE);
    await lab.advance(3);
    expect(await repo.get('Kustomization')).toBeUndefined();
    expect(!(await repo.get('ConfigMap', 'a'))).toBe(deletes);
  });
});
