// Advice from the record of what the real kubectl sent.
import { execFile } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { setDisposableTracker } from '../base/lifecycle/index.ts';
import type { FinishedCommand } from '../contracts/explain/command-help.ts';
import { typeOnNode } from '../sim/addons/control-plane/testing.ts';
import { helpWith } from './error-command.ts';
import { DELIVERY, denyAll, deployment, manifest, podSpec, script, service, TestLab } from './testing.ts';

const AS_CI = '--as=system:serviceaccount:default:ci';
const UNTIMED = { startedAt: undefined, endedAt: undefined, exitCode: undefined };

let lab: TestLab;
beforeAll(async () => {
  lab = await TestLab.start(1);
  const client = manifest('Pod', 'client', { spec: podSpec(script('sleep 9999')) });
  const rules = [
    { apiGroups: [''], resources: ['deployments', 'secret'], verbs: ['get'] },
    { apiGroups: [''], resources: ['pods'], verbs: ['get'], resourceNames: ['other'] },
  ];
  await lab.apply(
    'default',
    client,
    deployment(),
    service({ ports: [{ port: 81, targetPort: 84 }] }),
    { ...service(), metadata: { name: 'good' } },
    manifest('Pod', 'redis', { spec: podSpec({ image: 'redis:7' }) }),
    manifest('ServiceAccount', 'ci'),
    manifest('Role', 'ci', { rules }),
    manifest('RoleBinding', 'ci', {
      roleRef: { kind: 'Role', name: 'ci' },
      subjects: [{ kind: 'ServiceAccount', name: 'ci' }],
    }),
  );
  await lab.apply('closed', deployment(), { ...service(), metadata: { name: 'vault' } }, denyAll('Ingress'));
  await lab.apply('mute', client, denyAll('Egress'));
  await lab.advance(40);
}, 120_000);
beforeEach(() => void setDisposableTracker(undefined));
afterAll(() => lab.close());

function kubectl(args: string, signal?: AbortSignal): Promise<FinishedCommand> {
  const env = { KUBECONFIG: lab.cluster.kubeconfigPath, HOME: lab.folder };
  const started = { commandLine: `kubectl ${args}`, cwd: lab.folder, startedAt: Date.now() };
  return new Promise((done) => {
    execFile(path.resolve('.cache/tools/kubectl'), args.split(' '), { env, signal }, (error, stdout, stderr) => {
      const exitCode = signal?.aborted ? 130 : Number(error?.code ?? 0);
      done({ ...started, output: stdout + stderr, exitCode, endedAt: Date.now() });
    });
  });
}

/** Presses Ctrl+C as soon as there is advice on the running command. */
async function interrupted(args: string): Promise<FinishedCommand> {
  const stop = new AbortController();
  const running = { commandLine: `kubectl ${args}`, output: '', isRunning: true, startedAt: Date.now() };
  const finished = kubectl(args, stop.signal);
  try {
    await expect.poll(() => advice(running), DELIVERY).not.toBe('');
  } finally {
    stop.abort();
  }
  return finished;
}

async function advice(command: FinishedCommand): Promise<string> {
  const { explanation, cause, fix } = (await helpWith(command, lab.context)) ?? {};
  return [explanation, cause, fix].join(' ').trim();
}

it.each([
  ['exec client -- wget -qO- web:81', /refuses connections on port 84.*targetPort.*lab why service\/web$/],
  ['exec client -- nc -z web 81', /refuses connections on port 84/],
  ['exec redis -- redis-cli -h web -p 81 ping', /refuses connections on port 84/],
  ['exec client -- wget -T1 -qO- web:84', /84 is its targetPort.* web:81$/],
  ['exec client -- wget -qO- vault', /no Service vault in namespace default.* vault.closed$/],
  ['exec client -- nslookup vault.closed', /nslookup vault.closed.svc.cluster.local$/],
  ['exec client -- wget -qO- good/none', /works. The answer was HTTP 404/],
  ['exec deploy/web -- curl localhost:8080', /its own Pod.*listens on port 80/],
  [`get deployment web ${AS_CI}`, /apiGroups: \[""\], and needs "apps"/],
  [`get secret key ${AS_CI}`, /lowercase plural/],
  [`get pod client ${AS_CI}`, /resourceNames other/],
])('says where "kubectl %s" stopped', async (args, expected) => {
  const command = await kubectl(args);
  expect(await advice(command)).toMatch(expected);
  expect(await advice({ ...command, ...UNTIMED })).toMatch(expected);
});

it.each([
  ['exec client -- wget -qO- vault.closed', /got no answer.*NetworkPolicy deny/],
  ['exec -n mute client -- wget -qO- good.default', /blocks its DNS lookup.*NetworkPolicy deny/],
])('explains the interrupted "kubectl %s"', async (args, expected) => {
  expect(await advice(await interrupted(args))).toMatch(expected);
});

it('names only the symptom where the cause is the task', async () => {
  const command = await kubectl('exec client -- wget -qO- web:81');
  expect(await advice({ ...command, isCauseAsked: true })).toBe('The request from Pod client to web:81 was refused.');
});

it('does not take the record of another Pod, address, error or time', async () => {
  const command = await kubectl('exec client -- wget -qO- http://web:81');
  const reasonOf = async (change: Partial<FinishedCommand>) =>
    (await helpWith({ ...command, ...change }, lab.context))?.reasons?.[0];
  expect(await reasonOf({})).toBe('recorded-pod-request');
  for (const change of [
    { commandLine: 'kubectl exec deploy/web -- wget -qO- http://web:81' },
    { commandLine: 'kubectl exec -n mute client -- wget -qO- http://web:81' },
    { commandLine: 'kubectl exec client -- wget -qO- http://good' },
    { commandLine: 'kubectl exec client -- wget -qO- http://web:82' },
    { commandLine: 'kubectl exec client -- false', output: 'command terminated with exit code 1' },
    { output: 'error: unknown flag: --x', ...UNTIMED },
    { startedAt: command.endedAt! + 1, endedAt: undefined },
  ])
    expect(await reasonOf(change), JSON.stringify(change)).not.toBe('recorded-pod-request');
});

it('explains a refusal that was not printed, unless another client may have got it', async () => {
  const allowed = await kubectl('get services');
  const refused = await kubectl(`get services ${AS_CI}`);
  expect(await advice({ ...refused, output: '' })).toContain('no permission to list services');
  expect(await advice({ ...allowed, output: '^C', exitCode: 130, endedAt: refused.endedAt })).toBe('');
  expect(await advice({ ...refused, commandLine: 'sleep 9', output: '^C', exitCode: 130 })).toBe('');
});

it('explains a pipeline’s refused rollback, also in a step that asks for a failure', async () => {
  writeFileSync(path.join(lab.folder, 'ci.yaml'), 'serviceAccount: ci');
  const undo = await kubectl(`rollout undo deployment/web ${AS_CI}`);
  const output = `[step 1/1] kubectl wait pod/client\nerror: timed out waiting for the condition\n[onFailure 1/1] kubectl rollout undo deployment/web\n${undo.output}`;
  const commandLine = 'kubectl apply -f role.yaml; lab pipeline ci.yaml';
  expect(await helpWith({ ...undo, commandLine, output }, lab.context)).toMatchObject({
    explanation: expect.stringMatching(/stopped at "kubectl rollout undo.*API group apps/),
    fix: `kubectl auth can-i --list ${AS_CI}`,
    mayBeIntended: false,
  });
});

it('tells a kubelet’s 401 from the API server’s', async () => {
  await typeOnNode(
    lab.cluster.sim,
    'sed -i /clientCAFile/d /var/lib/kubelet/config.yaml; systemctl restart kubelet',
    1,
    20_000,
  );
  await kubectl('config set-credentials stranger --token=wrong');
  const proxied = await kubectl('get --raw /api/v1/nodes/worker-1/proxy/pods');
  const logs = await kubectl('logs client');
  const stranger = await kubectl('logs client --user=stranger');
  for (const command of [proxied, logs])
    expect(await advice({ ...command, ...UNTIMED })).toMatch(/login works.*kubelet on worker-1/);
  expect(await advice({ ...stranger, ...UNTIMED })).toContain('the token of this context');
});

it('names the call that an interrupted command waited for', async () => {
  await lab.run('network cut worker-1');
  expect(await advice(await interrupted('logs client'))).toMatch(/kubelet on worker-1, and has had no answer.*cut/);
});

it('says when one apply writes an object twice, although it succeeds', async () => {
  const folder = path.join(lab.folder, 'twice');
  const write = (file: string, size: string, namespace = 'default'): void => {
    mkdirSync(path.dirname(path.join(folder, file)), { recursive: true });
    const map = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'size', namespace }, data: { size } };
    writeFileSync(path.join(folder, file), JSON.stringify(map));
  };
  write('map.yaml', '1');
  write('map_backup.yaml', '1');
  expect(await advice(await kubectl(`apply -f ${folder}`))).toBe('');
  write('map.yaml', '2');
  expect(await advice(await kubectl(`apply -f ${folder}`))).toMatch(/size twice, from .*map_backup.yaml came last/);
  write('map_backup.yaml', '3', 'mute');
  await kubectl(`apply -f ${folder}`);
  write('map_backup.yaml', '4', 'mute');
  expect(await advice(await kubectl(`apply -f ${folder}`))).toBe('');

  // Only the record shows what a subfolder added.
  write('map_backup.yaml', '2');
  write('old/map.yaml', '1');
  expect(await advice(await kubectl(`apply -R -f ${folder}`))).toMatch(/several times, and the last definition wins/);
  const [first, second] = [await kubectl(`apply -f ${folder}/map.yaml`), await kubectl(`apply -f ${folder}/old`)];
  const commandLine = `${first.commandLine}; ${second.commandLine}`;
  expect(await advice({ ...first, commandLine, output: first.output + second.output, endedAt: second.endedAt })).toBe(
    '',
  );
});
