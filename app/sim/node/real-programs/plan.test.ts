// Containment: what a command line may become. Nothing runs here.
import { expect, it } from 'vitest';
import { isPortablePath, type ProgramRequest } from '../../../base/real-programs/protocol.ts';
import { FileTree } from '../../linux/filesystem/file-tree.ts';
import { FileSystem, parentOf } from '../../linux/filesystem/filesystem.ts';
import { planCompletion, planRun } from './plan.ts';

const KUBECONFIG = `current-context: a
contexts: [{name: a, context: {cluster: a}}]
clusters: [{name: a, cluster: {server: 'https://172.18.0.2:6443'}}]`;
const CLUSTER = 'https://cluster.test:1';

type Written = Record<string, string | Uint8Array>;

function place(written: Written = {}) {
  const files = FileSystem.over(new FileTree({ kind: 'ext4', clock: { now: () => 0 } }), false);
  for (const [path, text] of Object.entries({ '/root/.kube/config': KUBECONFIG, ...written })) {
    files.makeDirectories(parentOf(path));
    files.write(path, text);
  }
  return { files, cwd: '/root', env: {}, endpoints: ['172.18.0.2:6443'], cluster: () => CLUSTER, isOnTerminal: false };
}

function plan(line: string, written?: Written, env = {}) {
  const [program, ...args] = line.split(' ');
  return planRun(program as 'kubectl' | 'helm', args, { ...place(written), env }).request;
}

function textOf({ files }: ProgramRequest, file: string): string {
  return Buffer.from(files.find(({ path }) => path === file)!.data!, 'base64').toString();
}

it('refuses whatever listens, runs a program or reaches another server', () => {
  for (const line of [
    'kubectl proxy',
    'kubectl -n a port-forward web 80',
    'kubectl diff -f a.yaml',
    'kubectl apply -f https://example.test/a.yaml',
    'kubectl apply -f a.yaml,"b"',
    'kubectl get pods --cache-dir=/x',
    'kubectl get pods --profile=cpu',
    'kubectl get pods -o go-template-file --template=/x',
    'kubectl kustomize --enable-helm .',
    'kubectl cp -- /x web:/x',
    'kubectl apply -f ..\\..\\x',
    'kubectl apply -f C:x',
    'kubectl config set-credentials a --exec-command=sh',
    'helm plugin list',
    'helm dep update',
    'helm repo add a https://example.test',
    'helm install a oci://example.test/a',
    'helm install a b --repo x',
    'helm template a . --post-renderer x',
    'helm template a . -f https://example.test/v',
    'helm template a . --set-file a={/x}',
  ])
    expect(() => plan(line), line).toThrow('is not simulated');
});

it('rejects unknown commands and flags, so no plug-in is looked for', () => {
  expect(() => plan('kubectl ctx')).toThrow('unknown command "ctx" for "kubectl"');
  expect(() => plan('kubectl create constructor')).toThrow('unknown command');
  expect(() => plan('kubectl get pods --new-flag')).toThrow('unknown flag: --new-flag');
  expect(() => plan('kubectl get -Z')).toThrow("unknown shorthand flag: 'Z' in -Z");
});

it.each([
  ['kubectl -n a logs -fp web', 'logs --namespace=a --follow --previous web'],
  ['kubectl patch -p --kubeconfig=/x', 'patch --patch=--kubeconfig=/x'],
  ['kubectl apply -Rf a,../../../b,-', 'apply --recursive --filename=a,\0/b,-'],
  ['kubectl create cm a --from-file=k=/x,/y', 'create configmap --from-file=k=\0/x,\0/y a'],
  ['kubectl get po -o=jsonpath-file=/x', 'get --output=jsonpath-file=\0/x po'],
  ['kubectl cp web:/a /../../b', 'cp web:/a ./../b'],
])('passes %s with whole flags and private paths', (line, expected) => {
  expect(plan(line).args.join(' ').replace(` --server=${CLUSTER}`, '')).toBe(expected);
});

it('names this cluster, or a server that no client can dial', () => {
  expect(plan('kubectl get pods -s https://172.18.0.2:6443').args).toContain(`--server=${CLUSTER}`);
  for (const line of ['kubectl get pods -s https://example.test', 'kubectl get pods --context none'])
    expect(plan(line).args.filter((arg) => arg.startsWith('--server'))).toEqual(['--server=unreachable://server']);
  expect(plan('helm list --kube-apiserver example.test').args).toEqual([
    'list',
    '--kube-apiserver=unreachable://server',
  ]);
});

it('passes only the known fields of a kubeconfig', () => {
  const planWith = (user: string) =>
    plan('kubectl get pods --kubeconfig /c', { '/c': `users: [{name: a, user: ${user}}]` });
  expect(() => planWith('{exec: {command: sh}}')).toThrow('is not simulated');
  const { data } = planWith('{Exec: {command: sh}, tokenFile: ../../t}').files.find(({ path }) => path === '/c')!;
  expect(JSON.parse(atob(data!)).users[0].user).toEqual({ tokenFile: '\0/t' });
});

it.each([
  'resources: [https://example.test/a]',
  'resources: [github.com/a/b]',
  'Resources: [../../../x]',
  'components: [/x]',
  'patches: [{PATH: "https://example.test/a"}]',
  'patchesStrategicMerge: ["https://example.test/a"]',
  'configMapGenerator: [{fileſ: ["a=https://example.test/a"]}]',
  'transformers: [t.yaml]',
  'helmCharts: [{name: a}]',
])('refuses a base with %s', (text) => {
  const files = { '/k/top/kustomization.yaml': 'resources: [../base]', '/k/base/kustomization.yaml': text };
  expect(() => plan('kubectl apply -k /k/top', files)).toThrow('is not simulated');
});

it.each([
  'kubectl kustomize /k -o /k',
  'kubectl cluster-info dump --output-directory=out --namespaces=..\\..\\x',
  'helm repo add ..\\..\\x',
  'helm repo add nul.x',
  'helm package /chart',
  'helm template a \u00a0/chart',
  'helm template a /..\u2003',
  'helm template /chart --name-template={{getHostByName"example.test"}}',
])('lets no program make up a name: %s', (line) => {
  const files = { '/k/kustomization.yaml': '{}', '/chart/Chart.yaml': 'name: ..\\..\\x' };
  expect(() => plan(line, files)).toThrow('is not simulated');
});

it('keeps the file of kustomize -o from the program, whose disk could have a folder of that name', () => {
  const { request, outputFile } = planRun('kubectl', ['kustomize', '/k', '-o', '/K'], place({ '/k/a': '' }));
  expect(request.args).toEqual(['kustomize', `--server=${CLUSTER}`, '\0/k']);
  expect(outputFile).toBe('/K');
});

it('names only kubeconfigs that it wrote, so a disk that ignores case finds no other', () => {
  const unchecked = { '/a/Config': 'users: [{name: a, user: {exec: {command: marker}}}]' };
  const alone = plan('kubectl apply -f /a/Config', unchecked, { KUBECONFIG: '/a/config' });
  expect(alone.kubeconfigs).toEqual(['/a/config']);
  expect(JSON.parse(textOf(alone, '/a/config'))).toMatchObject({ users: [] });
  const second = plan('kubectl apply -f /a/Config', unchecked, { KUBECONFIG: '/a/config:.kube/config' });
  expect(second.kubeconfigs).toEqual(['/root/.kube/config']);
  expect(() => plan('kubectl get pods --kubeconfig /a;b', { '/a;b': KUBECONFIG })).toThrow('is not simulated');
});

it.each(['/k/KUSTOMIZATION.yaml', '/K/kustomization.yaml', '/k/kustom\u0131zation.yml', '/k/Kustom\u200cization'])(
  'refuses the unchecked %s beside a kustomization',
  (file) => {
    const files = { '/k/a': '', [file]: 'resources: [/x]' };
    expect(() => plan(`kubectl kustomize /k --client-key ${file}`, files)).toThrow('is not simulated');
    expect(textOf(plan(`kubectl create cm a --from-file ${file}`, files), file)).toBe('resources: [/x]');
  },
);

it('gives kustomize an inline patch as a file, so that it cannot be taken for a URL', () => {
  const patch = 'https://example.test/a#: b\nc: d';
  const files = { '/k/kustomization.yaml': JSON.stringify({ patchesStrategicMerge: [patch, 'own.yaml'] }) };
  const request = plan('kubectl kustomize /k', files);
  expect(textOf(request, '/k/kustomization.yaml')).toBe(
    '{"patchesStrategicMerge":[".inline-patch-1.yaml","own.yaml"]}',
  );
  expect(textOf(request, '/k/.inline-patch-1.yaml')).toBe(patch);
});

it("keeps helm from loading what a chart's schema refers to", () => {
  const validates = (schema: string | Uint8Array) =>
    !plan('helm template a /chart', { '/chart/values.schema.json': schema }).args.includes('--skip-schema-validation');
  expect(validates('{"properties": {"a": {"$ref": "#/b"}}}')).toBe(true);
  expect(validates('{"properties": {"a": {"$ref": "file:///x"}}}')).toBe(false);
  expect(validates(Uint8Array.of(0x1f, 0x8b))).toBe(false);
});

it('leaves the completion of paths to the shell', () => {
  for (const words of [
    ['apply', '../'],
    ['get', '--kubeconfig=/x'],
    ['cp', 'a'],
  ])
    expect(planCompletion('kubectl', words, place())).toBeUndefined();
});

it('knows the paths that would leave a folder on some system', () => {
  expect(['/', '/a/.b', '/a b/c.yaml'].every(isPortablePath)).toBe(true);
  expect(['', 'a', '/..', '/a/.. ', '/a\\b', '/a:b', '/NUL.txt', '//a'].filter(isPortablePath)).toEqual([]);
});

const REPOSITORIES = '/root/.config/helm/repositories.yaml';
const BUILT_IN = { url: 'http://127.0.0.1:2', index: 'the built-in index' };

function renderHome(written: Written): ProgramRequest {
  return planRun('helm', ['template', 'a', '.'], { ...place(written), chartRepository: BUILT_IN }).request;
}

it("gives helm no URL or file name from the node's repositories, even inside a chart's folder", () => {
  const index = '/root/.cache/helm/repository/r-index.yaml';
  const request = renderHome({
    [REPOSITORIES]: 'repositories: [{name: r, url: "http://127.0.0.1:1", caFile: /x, URL: "https://example.test"}]',
    [index]: 'entries: {a: [{urls: ["https://example.test"]}]}',
  });
  expect(JSON.parse(textOf(request, REPOSITORIES))).toEqual({ repositories: [{ name: 'r', url: BUILT_IN.url }] });
  expect(textOf(request, index)).toBe(BUILT_IN.index);
});

it.each([
  ['{name: r, url: "https://example.test"}', 'is not simulated'],
  ['{name: r, url: "http://127.0.0.1:1@example.test"}', 'is not simulated'],
  ['{name: ../r, url: "http://127.0.0.1:1"}', 'is not simulated'],
  ['{name: r}', `cannot load ${REPOSITORIES}`],
  ['{', `cannot load ${REPOSITORIES}`],
])('refuses the stored repository %s', (entry, message) => {
  expect(() => renderHome({ [REPOSITORIES]: `repositories: [${entry}]` })).toThrow(message);
});
