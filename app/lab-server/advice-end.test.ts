// The advice under the terminal ends with the failure that it explains.
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { setDisposableTracker } from '../base/lifecycle/index.ts';
import type { FinishedCommand } from '../contracts/explain/command-help.ts';
import { adviceEnd } from '../explain/errors/advice-end.ts';
import { helpWith } from './error-command.ts';
import { DELIVERY, deployment, manifest, service, TestLab } from './testing.ts';

let lab: TestLab;
beforeAll(async () => {
  lab = await TestLab.start(1);
  await lab.apply('default', deployment(), service({ ports: [{ port: 80, targetPort: 81 }] }));
  await lab.advance(30);
}, 120_000);
// The tests share a running cluster.
beforeEach(() => void setDisposableTracker(undefined));
afterAll(() => lab.close());

async function endOf(commandLine: string, output: string, more: Partial<FinishedCommand> = {}) {
  const command = { commandLine, output, exitCode: 1, ...more };
  const explain = () => helpWith(command, lab.context);
  const help = await explain();
  expect(help).toBeDefined();
  return adviceEnd(command, help!, lab.context.explanations, explain);
}

it('is not watched after a typo', async () => {
  expect(await endOf('kubectl get pdos', `error: the server doesn't have a resource type "pdos"`)).toBeUndefined();
});

it('outlasts a wrong repair of a Service, and ends with the right one', async () => {
  const hasEnded = (await endOf('lab http web', await lab.run('http web')))!;
  await lab.apply('default', service({ ports: [{ port: 80, targetPort: 82 }] }));
  await lab.advance(10);
  expect(await hasEnded()).toBe(false);
  await lab.apply('default', service({ ports: [{ port: 80, targetPort: 80 }] }));
  await lab.advance(10);
  await expect.poll(hasEnded, DELIVERY).toBe(true);
});

it('ends when the same user succeeds with the request that was refused', async () => {
  const read = (user: string) =>
    lab.cluster.client.raw('GET', '/api/v1/namespaces/default/services/web', {
      headers: { 'user-agent': 'kubectl/v1.35.0', 'impersonate-user': user },
    });
  const allow = (name: string) =>
    manifest('RoleBinding', name, {
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'view' },
      subjects: [{ kind: 'User', name }],
    });
  const { message } = JSON.parse((await read('jane')).body) as { message: string };
  const hasEnded = (await endOf('kubectl get service web --as jane', `Error from server (Forbidden): ${message}`, {
    isCauseAsked: true,
  }))!;
  await lab.apply('default', allow('jane'), allow('joe'));
  await lab.advance(5);
  expect((await read('joe')).code).toBe(200);
  expect(await hasEnded()).toBe(false);
  expect((await read('jane')).code).toBe(200);
  expect(await hasEnded()).toBe(true);
});

it('ends with the lock-out of the administrator, also where the advice names no cause', async () => {
  await lab.run('snapshot save whole');
  const bindings = { group: 'rbac.authorization.k8s.io', version: 'v1', resource: 'clusterrolebindings' };
  await lab.cluster.client.delete(bindings, 'kubeadm:cluster-admins');
  await lab.advance(5);
  const refusal =
    'Error from server (Forbidden): pods is forbidden: User "kubernetes-admin" cannot list resource "pods" in API group "" at the cluster scope';
  const onNode = { node: 'control-plane', exitCode: undefined, isCauseAsked: true };
  const hasEnded = (await endOf('kubectl get pods -A', refusal, onNode))!;
  expect(await hasEnded()).toBe(false);
  await lab.run('back whole');
  await lab.advance(10);
  await expect.poll(hasEnded, DELIVERY).toBe(true);
}, 60_000);

it('ends when a stopped component runs again', async () => {
  await lab.run('component stop kube-scheduler');
  await lab.apply('default', deployment({ image: 'nginx:1.26' }));
  await lab.advance(10);
  const output = 'error: timed out waiting for the condition';
  const hasEnded = (await endOf('kubectl rollout status deployment/web --timeout=5s', output))!;
  expect(await hasEnded()).toBe(false);
  await lab.run('component start kube-scheduler');
  await lab.advance(30);
  await expect.poll(hasEnded, DELIVERY).toBe(true);
}, 60_000);
