import { expect, test } from 'vitest';
import { commandWithoutValues } from './command-title.ts';

test.each([
  ['kubectl apply -f pod.yaml', 'kubectl apply -f pod.yaml'],
  ['kubectl set env deploy/db password=hunter2', 'kubectl set env deploy/db …'],
  ['echo hunter2 | kubectl create secret generic db --from-file=p=/dev/stdin', 'kubectl create secret generic …'],
  ['kubectl apply -f - <<EOF\nstringData: { p: hunter2 }\nEOF', 'kubectl apply -f - …'],
  ['systemctl stop containerd', 'systemctl stop containerd'],
  ['kubeadm token create abcdef.0123456789abcdef', 'kubeadm token create …'],
  ['kubeadm token create --print-join-command | sh', 'What happened'],
  ['kubectl get secrets -o json | kubectl replace -f -', 'kubectl replace -f - …'],
  ['kubectl delete pod web | tee log', 'kubectl delete pod web …'],
  ['TOKEN=hunter2 ./deploy.sh', 'What happened'],
])('the title of %s holds no value', (command, title) => {
  expect(commandWithoutValues(command)).toBe(title);
});
