import { expect, it } from 'vitest';
import type { Cluster } from '../cluster/cluster.ts';
import { redactReport } from './report-redaction.ts';

const redacted = async (line: string) => (await redactReport({ checks: [], commands: [line] }, undefined)).commands[0];

it.each([
  'kubectl create secret generic db --from-literal=pin=hunter2',
  'k create secert generic db --from-literal "pin=two hunter2"',
  'kubectl create secret generic db \\\n  --from-literal hunter2',
  'kubectl create secret docker-registry hub --docker-password hunter2',
  `kubectl patch secret db --type=json -p '[{"op":"add","path":"/data/pin","value":"hunter2"}]'`,
  'kubectl apply -f - <<EOF\nkind: Secret\nstringData:\n  pin: hunter2\nEOF',
  'echo -n hunter2 > pin.txt',
  'echo hunter2== | base64 -d',
  'base64 <<< hunter2',
  'kubectl create secret generic db --from-literal=pin=$(echo hunter2)',
  'PIN=hunter2',
  'pin=hunter2',
  'export PIN=hunter2',
  'export pin=hunter2',
  '$pin = "hunter2"',
  'kubectl set env deploy/web PIN=hunter2',
  'helm install db ./db --set auth.pin=hunter2',
  'lab http http://admin:hunter2@web',
  'kubeadm join --token hunter2',
])('removes the value from %s', async (line) => {
  expect(await redacted(line)).not.toContain('hunter2');
});

it.each([
  'kubectl get secret db -n shop -o yaml',
  "kubectl get pods -l app=web -o jsonpath='{.items[*].metadata.name}'",
  'kubectl set image deploy/web nginx=nginx:1.27',
])('keeps %s', async (line) => {
  expect(await redacted(line)).toBe(line);
});

it('keeps the key of a value', async () => {
  expect(await redacted('k create secret generic db --from-literal=pin=1')).toContain(
    'db --from-literal=pin=[redacted]',
  );
});

it("removes the values of the cluster's Secrets wherever they stand", async () => {
  const client = { list: () => Promise.resolve({ items: [{ data: { pin: btoa('hunter2\n') } }] }) };
  const details = { checks: [`It is ${btoa('hunter2\n')}`], commands: ['redis-cli -a hunter2 ping'] };
  expect(await redactReport(details, { provider: 'sim', client } as unknown as Cluster)).toEqual({
    checks: ['It is [redacted]'],
    commands: ['redis-cli -a [redacted] ping'],
  });
});
