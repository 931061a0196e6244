// The bundled kubectl and helm, typed on a node of a cluster that this test starts.
import { randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { RealClock } from '../../../base/clock/index.ts';
import { CHARTS } from '../../../lab-server/charts/catalog.ts';
import { serveCharts } from '../../../lab-server/charts/repository.ts';
import { RemotePrograms } from '../../../lab-server/remote-programs.ts';
import { SimProvider } from '../../../sim/provider/sim-provider.ts';
import { ProgramRunner } from './program-runner.ts';

const WAIT = { timeout: 60_000 };
let folder: string;
let cluster: SimProvider;
let runner: ProgramRunner;
let programs: RemotePrograms;
let runs = 0;
/** A file of the learner's computer. */
let secret: string;

beforeEach(async () => {
  // In lower case, like the file names that kustomize makes.
  folder = path.join(tmpdir(), `orrery-node-programs-${randomUUID()}`);
  mkdirSync(folder);
  const kubeconfigPath = path.join(folder, 'kubeconfig');
  cluster = new SimProvider({ kubeconfigPath, workers: 1, seed: 1, clock: new RealClock(), setup: { addons: [] } });
  await cluster.start({ report() {} }, new AbortController().signal);
  secret = path.join(folder, 'secret.yaml');
  writeFileSync(secret, 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: canary}\n');
  logIn();
});

function logIn(): void {
  const options = { tools: path.resolve('.cache/tools'), lendTerminal: undefined };
  runner = new ProgramRunner(options, (run, event) => programs.receive(run, event));
  programs = new RemotePrograms(cluster, (run, order) => {
    runs = run;
    runner.take(run, order);
  });
}

afterEach(async () => {
  runner.dispose();
  await cluster[Symbol.asyncDispose]();
  rmSync(folder, { recursive: true });
});

function open(command?: string, { node = 'control-plane', isLogin = true } = {}) {
  const shell = cluster.capability('nodeShell').open(node, command, isLogin ? programs : undefined)!;
  const session = { text: '', done: Promise.resolve(''), type: (keys: string) => shell.write(Buffer.from(keys)) };
  session.done = (async () => {
    for await (const bytes of shell.output) session.text += Buffer.from(bytes).toString().replaceAll('\r', '');
    return session.text;
  })();
  return session;
}
const run = (command: string, options = {}) => open(command, options).done;

it('reads heredocs and files, and writes into pipes and files', async () => {
  const output = await run(`k create cm a --from-file=h=/etc/hostname --dry-run=client -o yaml > a.yaml
    kubectl apply -f a.yaml
    cat <<Y | kubectl create -f -
{apiVersion: v1, kind: ConfigMap, metadata: {name: b}}
Y
    kubectl -n default get cm a -ojson | jq -r .data.h
    kubectl apply -f /root/missing.yaml; echo $?`);
  expect(output).toBe(
    'configmap/a created\nconfigmap/b created\ncontrol-plane\n\nerror: the path "/root/missing.yaml" does not exist\n1\n',
  );
});

it("edits in the node's editor", async () => {
  const output = await run(`kubectl create cm edited --from-literal=a=old
    KUBE_EDITOR='sed -i s/old/new/' kubectl edit cm edited
    kubectl get cm edited -o jsonpath={.data.a}; ls /tmp`);
  expect(output).toBe('configmap/edited created\nconfigmap/edited edited\nnew');
});

it('completes with Tab and stops a watch at Ctrl+C, also after ssh', async () => {
  const session = open(undefined, { node: 'worker-1' });
  await expect.poll(() => session.text, WAIT).toContain('#');
  session.type('ssh control-plane\r');
  await expect.poll(() => session.text, WAIT).toContain('root@control-plane');
  session.type('k get node wor\t');
  await expect.poll(() => session.text, WAIT).toContain('node worker-1 ');
  session.type('-w\r');
  await expect.poll(() => session.text, WAIT).toMatch(/worker-1 +Ready/);
  session.type('\u0003echo $? on $(hostname)\rexit\rexit\r');
  expect(await session.done).toContain('130 on control-plane');
});

it("takes credentials and the server from the node's kubeconfig", async () => {
  expect(await run('kubectl get nodes', { node: 'worker-1' })).toContain('server localhost:8080 was refused');
  const asKubelet = 'kubectl --kubeconfig /etc/kubernetes/kubelet.conf auth whoami';
  expect(await run(asKubelet, { node: 'worker-1' })).toContain('system:node:worker-1');
  const output = await run(`cp .kube/config c; export KUBECONFIG=c
    kubectl config set-cluster kubernetes --server=https://172.18.0.2:6444; grep 6444 c; kubectl get nodes`);
  expect(output).toContain('    server: https://172.18.0.2:6444\n');
  expect(output).toContain('server 172.18.0.2:6444 was refused');
});

it('builds a kustomization and installs a chart', async () => {
  const output = await run(`mkdir -p k/base k/prod; cd k; echo A=1 > base/env
    echo 'configMapGenerator: [{name: c, envs: [env]}]' > base/kustomization.yaml
    printf 'resources: [../base]\nnamePrefix: prod-\n' > prod/kustomization.yaml
    kubectl apply -k prod; helm create site; helm install site ./site | grep STATUS`);
  expect(output).toMatch(/^configmap\/prod-c-\w+ created\nCreating site\nSTATUS: deployed\n$/);
});

it('applies an inline patch, writes the result into a file and packages a chart', async () => {
  const output = await run(`mkdir k; echo '{apiVersion: v1, kind: ConfigMap, metadata: {name: c}}' > k/c.yaml
    printf 'resources: [c.yaml]\npatchesStrategicMerge:\n- |\n  %s\n  data: {a: patched}\n' 'apiVersion: v1
  kind: ConfigMap
  metadata: {name: c}' > k/kustomization.yaml
    kubectl kustomize k -o out.yaml 2> /dev/null; kubectl kustomize . -o out.yaml 2> /dev/null; grep patched out.yaml
    ls -A k; helm create site; helm package site; helm show chart site-0.1.0.tgz | grep ^appV`);
  expect(output).toMatch(/^ {2}a: patched\nc.yaml\s+kustomization.yaml\nCreating site\n/);
  expect(output).toMatch(/saved it to: \/root\/site-0.1.0.tgz\nappVersion: 1.16.0\n$/);
});

it("lets no object's name choose a file of the learner's computer", async () => {
  const name = `x/${'../'.repeat(16)}${secret.replace('.yaml', '')}`;
  const output = await run(`mkdir k out; echo 'resources: [c.yaml]' > k/kustomization.yaml
    echo '{apiVersion: v1, kind: ConfigMap, metadata: {name: ${name}}}' > k/c.yaml
    kubectl kustomize k -o out`);
  expect(readFileSync(secret, 'utf8')).toContain('canary');
  expect(output).toContain('kubectl kustomize -o with a folder on a node is not simulated');
});

it('shows differences, masks Secrets and changes nothing', async () => {
  const output = await run(`make() { kubectl create secret generic s --from-literal=a=$1 --dry-run=client -o yaml; }
    make old | kubectl apply -f -
    make old | kubectl diff -f -; echo same $?
    { make new; echo ---; echo '{apiVersion: v1, kind: ConfigMap, metadata: {name: c}}'; } > all.yaml
    kubectl diff -f all.yaml; echo different $?
    kubectl diff -f missing.yaml; echo failed $?
    kubectl get cm c; ls /tmp`);
  expect(output).toMatch(/^secret\/s created\nsame 0\ndiff -u -N \/tmp\/LIVE-\d+\/v1.ConfigMap.default.c /);
  expect(output).toContain('\n+kind: ConfigMap\n');
  expect(output.match(/^[-+] .*\*.*/gm)).toEqual(["-  a: '*** (before)'", "+  a: '*** (after)'"]);
  expect(output).not.toMatch(/^[-+] .*last-applied/m);
  expect(output).toMatch(/different 1\n.*does not exist\nfailed 2\n.*"c" not found\n$/);
});

it('starts on a base host without kubectl, from which ssh keeps the right to run it', async () => {
  const output = await run('kubectl get ns; ssh control-plane kubectl get ns default -o name', { node: 'base' });
  expect(output).toMatch(/kubectl: command not found\nnamespace\/default\n$/);
});

it("builds an image from the node's files only", async () => {
  writeFileSync(path.join(folder, 'Dockerfile'), 'FROM nginx:1.27\n');
  const output = await run(`lab image build -t theirs:1 ${folder}
    mkdir site; cd site; echo hello > page; printf 'FROM nginx:1.27\\nCOPY page /\\n' > Dockerfile
    lab image build -t mine:1 . | tail -n 1; lab snapshot export ${folder}/out`);
  expect(output).toMatch(/must be a directory.*\nBuilt mine:1 .*\n.*Type exit first, because lab snapshot runs/);
  expect(await run('lab image list', { isLogin: false })).toContain('is not simulated');
});

it('keeps the built-in Helm repository on the node for a later login, which may find it on another port', async () => {
  async function inNewLogin(command: string): Promise<string> {
    runner.dispose();
    logIn();
    const repository = await serveCharts(0);
    programs.chartRepository = () => Promise.resolve(repository);
    return run(command).finally(() => repository.server.close());
  }
  const { name } = CHARTS[0]!;
  const added = await inNewLogin('helm repo add own $(lab charts); cat .config/helm/repositories.yaml');
  expect(added).toContain('name: own');
  const later = await inNewLogin(`helm pull own/${name} --untar && ls ${name}; helm repo add own $(lab charts)
    ssh worker-1 helm repo list; helm repo remove own; helm repo list`);
  expect(later).toMatch(/Chart.yaml.*same configuration.*no repositories.*has been removed.*no repositories/s);
});

it("reads and writes nothing of the learner's computer", async () => {
  const climbing = `${'../'.repeat(12)}${secret}`;
  const written = path.join(folder, 'written');
  const output = await run(`ln -s ${secret} link; mkdir -p ${folder}
    kubectl create --dry-run=client -f ${climbing} -f link -f ${secret}
    cp .kube/config own; export KUBECONFIG=own
    kubectl config set users.other.client-key ${climbing}; kubectl config view --flatten | grep -c canary
    kubectl --kubeconfig ${written} config set-context here; grep -c here ${written}`);
  expect(output).not.toContain('canary');
  expect(output).toContain(`"${secret}" does not exist`);
  expect(output).toContain(`open ${secret}: no such file`);
  expect(output).toMatch(/created.\n1\n$/);
  expect(existsSync(written)).toBe(false);
  expect(readFileSync(secret, 'utf8')).toContain('canary');
});

it("runs nothing for a chapter's command or script, but does for the learner's script", async () => {
  const before = runs;
  const script = 'kubectl version --client';
  const setup = `echo '${script}' | tee theirs.sh > .bashrc; chmod +x theirs.sh; ${script}`;
  expect(await run(setup, { isLogin: false })).toContain('is not simulated');
  for (const command of [
    './theirs.sh',
    '. theirs.sh',
    'echo true >> theirs.sh; sh theirs.sh',
    `. theirs.sh; ${script}`,
  ])
    expect(await run(command)).toContain('is not simulated');
  const prompt = open();
  await expect.poll(() => prompt.text, WAIT).toContain('#');
  prompt.type('exit\r');
  await prompt.done;
  expect(runs).toBe(before);
  expect(await run(`echo '${script}' > mine.sh; sh mine.sh`)).toContain('Client Version');
});
