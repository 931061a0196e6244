import { execFile } from 'node:child_process';
import path from 'node:path';
import { promisify } from 'node:util';
import { build } from 'esbuild';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { setDisposableTracker } from '../../base/lifecycle/index.ts';
import type { Notice } from '../../contracts/ipc/index.ts';
import type { Cluster } from '../cluster.ts';
import type { OwnershipCapability, Prompter } from './capability.ts';

export interface OwnershipSubject {
  /** A started cluster. Each call is a new connection with the same data folder. */
  connect(prompter: Prompter): Promise<Cluster>;
  /** The administrator's kubeconfig, as a terminal outside Orrery has it. */
  outsideKubeconfig(): string;
  readonly cacheFolder: string;
  /** Leaves out the last cases, which only the `kind` suite runs. */
  readonly isShortPass?: boolean;
}

const KUBECTL = path.resolve(import.meta.dirname, '../../../.cache/tools/kubectl');
const LIMIT_MS = 180_000;
const CONFIG_MAPS = { group: '', version: 'v1', resource: 'configmaps', namespace: 'default' };
const ONE = { id: 'one', title: 'One' };
const TWO = { id: 'two', title: 'Two' };

/** What ownership guarantees, with the real kubectl in both terminals. Run on the simulator as a context, and on kind. */
export function itKeepsOwnership(subject: OwnershipSubject): void {
  const operation = { signal: new AbortController().signal };
  let cluster: Cluster;
  let ownership: OwnershipCapability;
  let notices: Notice[];
  let asked: (readonly string[])[];
  let agrees: boolean;

  const kubectl = async (kubeconfig: string, line: string): Promise<string> => {
    const args = ['--kubeconfig', kubeconfig, '--cache-dir', subject.cacheFolder, ...line.split(' ')];
    return (await promisify(execFile)(KUBECTL, args)).stdout.trim();
  };
  const inside = (line: string): Promise<string> => kubectl(cluster.kubeconfigPath, line);
  const outside = (line: string): Promise<string> => kubectl(subject.outsideKubeconfig(), line);
  const existing = async (what: string): Promise<string[]> =>
    (await outside(`get ${what} --ignore-not-found -o name`)).split('\n').filter(Boolean);
  const connect = async (): Promise<void> => {
    cluster = await subject.connect({
      ask: ({ objects }) => Promise.resolve(asked.push(objects) > 0 && agrees),
      notify: (notice) => notices.push(notice),
    });
    ownership = cluster.capability('ownership')!;
  };

  beforeEach(async () => {
    // The cluster outlives each test.
    setDisposableTracker(undefined);
    [notices, asked, agrees] = [[], [], false];
    await connect();
    await ownership.enter(ONE, operation);
  }, LIMIT_MS);
  afterEach(async () => {
    await ownership.clearAll(operation);
    await outside('delete namespace,configmap,pod -l outside --wait=false');
    await cluster[Symbol.asyncDispose]();
  }, LIMIT_MS);

  it('lists and deletes only what the workspace created, also after a crash', { timeout: LIMIT_MS }, async () => {
    await inside('create namespace shared');
    await inside('create namespace private');
    await inside('create deployment mine --image=nginx:1.27 -n private');
    await inside('create configmap mine -n shared');
    await inside('create configmap reused');
    await outside('create secret generic theirs -n shared');
    await outside('create namespace project');
    await outside('delete configmap reused');
    await outside('create configmap reused');
    await outside('label namespace/shared namespace/project configmap/reused outside=yes');
    // Nothing is left or saved first.
    await cluster[Symbol.asyncDispose]();
    await connect();
    await ownership.enter(ONE, operation);

    expect(await ownership.preview(undefined, operation)).toEqual({
      deleted: ['Namespace private', 'Deployment private/mine', 'ConfigMap shared/mine'],
      recreated: [],
      kept: ['Namespace shared: needed by Secret shared/theirs'],
    });
    await expect(ownership.guarded(() => inside('delete namespace shared'))).rejects.toThrow('Secret shared/theirs');
    await ownership.clear(operation);
    expect(await existing('namespace shared private project')).toEqual(['namespace/shared', 'namespace/project']);
    expect(await existing('secret/theirs configmap/mine -n shared')).toEqual(['secret/theirs']);
    expect(await existing('configmap reused')).toEqual(['configmap/reused']);
  });

  it('sets objects and node settings aside, and brings them back', { timeout: LIMIT_MS }, async () => {
    const node = (await existing('nodes')).at(-1)!;
    const settings = `get ${node} -o jsonpath={.metadata.labels.disk}/{.metadata.labels.team}/{.spec.taints[*].key}`;
    await inside('create deployment web --image=nginx:1.26');
    await inside('set image deployment/web nginx=nginx:1.27');
    await inside('rollout status deployment/web');
    await inside(`label ${node} disk=ssd`);
    await inside(`taint ${node.replace('/', ' ')} gpu:PreferNoSchedule`);
    await outside(`label ${node} team=theirs`);
    await inside('config set-context --current --namespace=kube-public');

    await ownership.enter(TWO, operation);
    expect(await existing('deployments,replicasets,pods')).toEqual([]);
    expect(await outside(settings)).toBe('/theirs/');
    await inside('create deployment web --image=httpd:2.4 --replicas=0');

    expect(await ownership.enter(ONE, operation)).toBe(true);
    expect(await inside('config view --minify -o jsonpath={..namespace}')).toBe('kube-public');
    expect(await outside(settings)).toBe('ssd/theirs/gpu');
    await inside('rollout undo deployment/web -n default');
    expect(await outside('get deployment web -o jsonpath={..image}')).toBe('nginx:1.26');
    await outside(`label ${node} team-`);
  });

  it('rebuilds a checkpoint, and spares a Pod that its ReplicaSet only adopted', { timeout: LIMIT_MS }, async () => {
    await inside('create configmap deleted --from-literal=a=1');
    await inside('create configmap changed --from-literal=a=1');
    const apply = async (value: string): Promise<number> => {
      const body = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'applied' }, data: { value } };
      const headers = { 'content-type': 'application/apply-patch+yaml' };
      const url = '/api/v1/namespaces/default/configmaps/applied?fieldManager=helm';
      return (await cluster.client.raw('PATCH', url, { body, headers })).code;
    };
    await apply('first');
    await ownership.checkpoint('step', operation);
    await apply('second');
    await inside('delete configmap deleted');
    await inside('patch configmap changed -p {"data":{"a":"2"}}');
    await outside('run adopted --image=nginx:1.27 --labels=app=adopter,outside=yes');
    const spec = {
      replicas: 2,
      selector: { matchLabels: { app: 'adopter' } },
      template: {
        metadata: { labels: { app: 'adopter' } },
        spec: { containers: [{ name: 'c', image: 'nginx:1.27' }] },
      },
    };
    const replicaSet = { apiVersion: 'apps/v1', kind: 'ReplicaSet', metadata: { name: 'adopter' }, spec };
    await cluster.client.create({ ...CONFIG_MAPS, group: 'apps', resource: 'replicasets' }, replicaSet);
    await outside('wait replicaset/adopter --for=jsonpath={.status.replicas}=2');

    expect(await ownership.preview('step', operation)).toEqual({
      deleted: ['ReplicaSet adopter'],
      recreated: ['ConfigMap deleted', 'ConfigMap changed', 'ConfigMap applied'],
      kept: [],
    });
    expect(await ownership.rewind(['step'], operation)).toBe(true);
    expect(await outside('get configmap deleted changed -o jsonpath={..data.a}')).toBe('1 1');
    expect(await apply('third')).toBe(200);
    expect(await existing('replicasets,pods')).toEqual(['pod/adopted']);
  });

  it('undoes an exec and a label on a namespace', { timeout: LIMIT_MS }, async () => {
    await inside('create namespace labelled');
    await inside('run entered --image=nginx:1.27');
    await inside('wait pod/entered --for=condition=Ready --timeout=90s');
    await ownership.checkpoint('step', operation);
    await inside('exec entered -- touch /tmp/mark');
    await inside('label namespace labelled mine=yes');
    await outside('label namespace labelled theirs=yes');

    expect((await ownership.preview('step', operation)).recreated).toEqual(['Pod entered']);
    await ownership.rewind(['step'], operation);
    expect(await inside('exec entered -- ls /tmp')).not.toContain('mark');
    expect(await outside('get namespace labelled -o jsonpath={..mine}/{..theirs}')).toBe('/yes');
  });

  it('replaces a Pod that got its node under a label that the reset removes', { timeout: LIMIT_MS }, async () => {
    await inside('create deployment picky --image=nginx:1.27 --replicas=0');
    await inside('patch deployment picky -p {"spec":{"replicas":1,"template":{"spec":{"nodeSelector":{"a":"b"}}}}}');
    await ownership.checkpoint('step', operation);
    await inside('label nodes --all a=b');
    await inside('rollout status deployment/picky');
    await ownership.rewind(['step'], operation);
    expect(await outside('get pods -l app=picky -o jsonpath={..nodeName}')).toBe('');
  });

  it('keeps a command that is typed during a set-up out of its checkpoint', { timeout: LIMIT_MS }, async () => {
    const setUp = vi
      .waitFor(() => expect(notices).toMatchObject([{ id: 'command-waits' }]), LIMIT_MS)
      .then(() => ownership.checkpoint('step', operation));
    ownership.holdTerminal(setUp);
    await inside('create configmap early');
    await setUp;
    expect(await ownership.preview('step', operation)).toMatchObject({ deleted: ['ConfigMap early'] });
  });

  it('asks before a set-up overwrites, and refuses it to a replayed solution', { timeout: LIMIT_MS }, async () => {
    await outside('create configmap taken --from-literal=by=them');
    const apply = (): Promise<unknown> =>
      cluster.client.apply(CONFIG_MAPS, 'taken', {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name: 'taken' },
        data: { by: 'us' },
      });
    await expect(apply()).rejects.toMatchObject({ code: 'in-the-way' });
    await expect(ownership.guarded(() => inside('delete configmap taken'))).rejects.toThrow('is in the way');
    await expect(inside('create configmap taken')).rejects.toThrow('already exists');
    expect(asked).toEqual([['ConfigMap taken']]);
    expect(notices).toMatchObject([{ title: 'ConfigMap taken is in the way' }]);
    expect(await outside('get configmap taken -o jsonpath={.data.by}')).toBe('them');

    agrees = true;
    await ownership.enter(TWO, operation);
    await apply();
    expect(await outside('get configmap taken -o jsonpath={.data.by}')).toBe('us');
  });

  it('spares other people’s objects when its process is killed in any operation', { timeout: LIMIT_MS }, async () => {
    const program = path.join(subject.cacheFolder, 'killed-process.mjs');
    await build({
      entryPoints: [path.join(import.meta.dirname, 'killed-process/testing.ts')],
      outfile: program,
      bundle: true,
      platform: 'node',
      format: 'esm',
      banner: { js: "const require = (await import('node:module')).createRequire(import.meta.url);" },
    });
    const run = (name: string, fatalWrite = 0): Promise<unknown> =>
      promisify(execFile)(process.execPath, [
        program,
        subject.outsideKubeconfig(),
        subject.cacheFolder,
        name,
        `${fatalWrite}`,
      ]);
    const kill = (name: string, fatalWrite: number): Promise<void> =>
      expect(run(name, fatalWrite)).rejects.toMatchObject({ stdout: '', stderr: '' });
    const own = (): Promise<string> => outside('get configmaps -n held -l by=workspace -o jsonpath={..name}');
    const foreign = (): Promise<string> => outside('get namespace/held configmap/theirs -n held -o jsonpath={..uid}');

    await kill('create', 6);
    await outside('create configmap theirs -n held');
    await outside('label namespace held outside=yes');
    const before = await foreign();
    await kill('switch', 2);
    expect(await own()).toBe('a b c');
    await run('switch');
    expect(await own()).toBe('');
    await kill('return', 2);
    expect(await own()).toBe('a');
    await run('return');
    expect(await own()).toBe('a b c d');
    await kill('reset-step', 2);
    await run('reset-step');
    expect(await own()).toBe('a b');
    await kill('reset', 2);
    await run('reset');
    expect(await own()).toBe('');
    expect(await foreign()).toBe(before);
  });

  if (subject.isShortPass) return;

  it('rebuilds a checkpoint that was saved while components were stopped', { timeout: LIMIT_MS }, async () => {
    const components = cluster.capability('components')!;
    const turn = async (action: 'start' | 'stop', id: string): Promise<void> => {
      components[action](id);
      await components.settled?.();
    };
    await inside('create deployment web --image=nginx:1.27');
    await inside('rollout status deployment/web');
    await turn('stop', 'kube-controller-manager');
    await inside('delete pods -l app=web');
    await ownership.checkpoint('no-pods', operation);
    await turn('stop', 'etcd');
    await ownership.checkpoint('no-etcd', operation);
    await ownership.startComponents(operation);
    await inside('label deployment web changed=yes');
    expect((await ownership.preview('no-etcd', operation)).recreated).toEqual(['Deployment web']);

    await inside('label deployment web changed-');
    await vi.waitFor(async () => expect(await existing('pods')).toHaveLength(1), LIMIT_MS);
    await ownership.rewind(['no-pods'], operation);
    expect(await existing('pods')).toEqual([]);
  });

  it('returns Pods to a node whose kubelet was stopped', { timeout: LIMIT_MS }, async () => {
    const components = cluster.capability('components')!;
    const nodesOfPods = async (): Promise<string[]> =>
      (await outside('get pods -l app=web -o jsonpath={.items[*].spec.nodeName}')).split(' ');
    await inside('create deployment web --image=nginx:1.27 --replicas=4');
    await inside('rollout status deployment/web');
    const [node] = await nodesOfPods();
    components.stop(`kubelet/${node}`);
    await components.settled?.();
    await ownership.checkpoint('silent', operation);
    await inside(`cordon ${node}`);
    await inside('delete pods -l app=web --force');
    await inside('rollout status deployment/web');
    expect(await nodesOfPods()).not.toContain(node);

    await ownership.rewind(['silent'], operation);
    expect(await nodesOfPods()).toContain(node);
    expect(components.list().find(({ id }) => id === `kubelet/${node}`)?.running).toBe(false);
  });

  it('undoes the deletion of a claim in use, and an exec in a Deployment', { timeout: LIMIT_MS }, async () => {
    const storage = { storageClassName: 'manual', accessModes: ['ReadWriteOnce'] };
    const size = { storage: '1Mi' };
    const create = (resource: string, kind: string, name: string, spec: object): Promise<unknown> => {
      const ref = { group: '', version: 'v1', resource, ...(kind !== 'PersistentVolume' && { namespace: 'default' }) };
      return cluster.client.create(ref, { apiVersion: 'v1', kind, metadata: { name }, spec } as never);
    };
    await inside('create deployment entered --image=nginx:1.27');
    await create('persistentvolumes', 'PersistentVolume', 'disk', {
      ...storage,
      capacity: size,
      hostPath: { path: '/tmp' },
    });
    await create('persistentvolumeclaims', 'PersistentVolumeClaim', 'disk', {
      ...storage,
      resources: { requests: size },
    });
    await create('pods', 'Pod', 'user', {
      containers: [{ name: 'c', image: 'nginx:1.27' }],
      volumes: [{ name: 'disk', persistentVolumeClaim: { claimName: 'disk' } }],
    });
    await inside('wait pods --all --for=condition=Ready --timeout=90s');
    await ownership.checkpoint('step', operation);
    await inside('exec deployment/entered -- touch /tmp/mark');
    await inside('delete pvc disk --wait=false');

    expect((await ownership.preview('step', operation)).recreated).toEqual([
      'PersistentVolumeClaim disk',
      'Pod user',
      expect.stringMatching(/^Pod entered-/),
    ]);
    await ownership.rewind(['step'], operation);
    await inside('wait pods --all --for=condition=Ready --timeout=90s');
    expect(await inside('exec deployment/entered -- ls /tmp')).not.toContain('mark');
    expect(await outside('get pvc disk -o jsonpath={.spec.volumeName}{..deletionTimestamp}')).toBe('disk');
  });

  it('removes nothing of a playground without asking, and never its claims', { timeout: LIMIT_MS }, async () => {
    const playground = { id: 'playground', title: 'Mine', keepsData: true };
    await ownership.enter(playground, operation);
    await inside('create configmap notes');
    const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Mi' } } };
    const claim = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'data' }, spec };
    await cluster.client.create({ ...CONFIG_MAPS, resource: 'persistentvolumeclaims' }, claim);
    await ownership.vacate(operation);
    expect(await existing('configmap/notes pvc/data')).toHaveLength(2);

    agrees = true;
    await ownership.enter(ONE, operation);
    expect(asked).toEqual([['ConfigMap notes']]);
    expect(await existing('configmap/notes pvc/data')).toEqual(['persistentvolumeclaim/data']);
    await ownership.enter(playground, operation);
    expect(await existing('configmap/notes pvc/data')).toHaveLength(2);
  });

  it('relays exec, and other identities with no more rights than they have', { timeout: LIMIT_MS }, async () => {
    await inside('run shell --image=nginx:1.27');
    await inside('wait pod/shell --for=condition=Ready --timeout=90s');
    expect(await inside('exec shell -- echo hello')).toBe('hello');
    await expect(inside('get secrets --as=dev --as-group=a --as-group=b')).rejects.toThrow('User "dev" cannot list');
    await inside(`config set-credentials robot --token=${await inside('create token default')}`);
    await expect(inside('get secrets --user=robot')).rejects.toThrow('system:serviceaccount:default:default');
  });
}
