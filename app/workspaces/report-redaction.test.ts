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
  'kubeadm token delete hunter2',
  'kubectl exec db -- redis-cli -a hunter2',
  'kubectl exec -it db -- redis-server --requirepass hunter2',
  'kubectl exec db -- mysql -uroot -phunter2',
  'kubectl exec db mysql -phunter2',
  'kubectl exec web -- curl -u admin:hunter2 http://shop',
  `kubectl exec web -- sh -c 'psql "password=hunter2"'`,
  'kubectl config set users.u.token hunter2',
  'kubectl set env deploy/web db_pass=hunter2',
  'kubectl annotate pod web pin=hunter2',
  'sed -i s/changeme/hunter2/ secret.yaml',
  'grep hunter2 notes.txt',
  'curl https://shop/?pin=hunter2',
  'ssh worker-1 sudo unknown-tool login hunter2',
  'ssh worker-1 "unknown-tool hunter2"',
  'lab shell worker-1 -c "unknown-tool hunter2"',
  'lab answer hunter2',
  'helm registry login hub -u me -p hunter2',
  'kubectl get pods # the pin is hunter2',
  'lab image login registry.orrery.example -u me -p hunter2',
  'lab image login registry.orrery.example -u me -phunter2',
  'lab image login registry.orrery.example -u me hunter2',
  'lab image login registry.orrery.example -u me:hunter2',
  'lab image login registry.orrery.example -u me -p --hunter2',
  'lab image login registry.orrery.example -u me -p hunter2=x',
  'lab image login registry.orrery.example -u me -p two hunter2',
  'lab image login registry.orrery.example -ume hunter2',
  'lab image login registry.orrery.example -u -p hunter2',
  'lab image login registry.orrery.example -t hunter2',
  'lab image login hunter2',
  'lab image login -p hunter2.org hub.example',
  'lab image login me:hunter2@hub.example',
  'lab image logn hub.example me hunter2',
  'lab login hub.example -p hunter2',
  'lab image push me:hunter2@hub.example/app',
  'lab image build --build-arg PIN= hunter2 .',
  'lab shell worker-1 unknown-tool hunter2',
  'helm registry login hub.example me hunter2',
  'helm install db ./db --set pin= hunter2',
  'crictl pull -u me:hunter2 app',
  'dig -y key:hunter2 shop',
  'PIN= hunter2',
  'kubectl create secret generic db --from-literal=password= hunter2',
  'kubectl create secret generic db pin hunter2',
  'kubectl create secret docker-registry hub --docker-password --hunter2',
  'kubectl set env deploy/web PIN hunter2',
])('removes the value from %s', async (line) => {
  expect(await redacted(line)).not.toContain('hunter2');
});

it.each([
  'kubectl get secret db -n shop -o yaml',
  "kubectl get pods -l app=web -o jsonpath='{.items[*].metadata.name}'",
  'kubectl set image deploy/web nginx=nginx:1.27',
  'kubectl logs -p web -c app --tail=5',
  'kubectl create deployment web --image nginx:1.27 --replicas=3 --dry-run=client -oyaml > web.yaml',
  'kubectl label node worker-1 disk=ssd',
  'kubectl exec -it web -- cat /etc/resolv.conf',
  'ssh worker-1 sudo journalctl -u kubelet',
  'curl -s http://web.shop:8080/healthz',
  'lab image build -t shop:v2 .',
  'lab why --json deployment/web -n shop',
  'mkdir -p charts',
])('keeps %s', async (line) => {
  expect(await redacted(line)).toBe(line);
});

it('keeps the registry and the user of a login', async () => {
  const login = 'lab image login registry.orrery.example -u learner -p';
  expect(await redacted(`${login} hunter2`)).toBe(`${login} [redacted]`);
});

it('keeps the image beside a password', async () => {
  expect(await redacted('kubectl run db --image=mysql:8 --env=MYSQL_ROOT_PASSWORD=hunter2')).toBe(
    'kubectl run db --image=mysql:8 --env=MYSQL_ROOT_PASSWORD=[redacted]',
  );
});

it.each(['sim', 'context'])('says when it has not read the Secrets of a %s cluster', async (provider) => {
  const cluster = { provider, client: { list: () => Promise.reject(new Error('refused')) } } as unknown as Cluster;
  expect(await redactReport({ checks: [], commands: [] }, cluster)).toMatchObject({ areSecretsChecked: false });
});

it('keeps the key of a value', async () => {
  expect(await redacted('k create secret generic db --from-literal=pin=1')).toContain(
    'db --from-literal=pin=[redacted]',
  );
});

it("removes the values of the cluster's Secrets wherever they stand", async () => {
  const client = { list: () => Promise.resolve({ items: [{ data: { pin: btoa('hunter2\n') } }] }) };
  const details = { checks: [`It is ${btoa('hunter2\n')}`], commands: ['kubectl get pod hunter2'] };
  expect(await redactReport(details, { provider: 'sim', client } as unknown as Cluster)).toEqual({
    checks: ['It is [redacted]'],
    commands: ['kubectl get pod [redacted]'],
    areSecretsChecked: true,
  });
});
