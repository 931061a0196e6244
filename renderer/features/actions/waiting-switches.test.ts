import { expect, test } from 'vitest';
import { withWaitingSwitches } from './waiting-switches.ts';

const START = 'lab component start';
const STOP = 'lab component stop';

test.each([
  ['', `${START} etcd`, `${START} etcd`],
  [`${START} etcd`, `${START} kubelet`, `${START} etcd kubelet`],
  [`${START} etcd kubelet `, `${START} etcd`, `${START} etcd kubelet`],
  [`${START} etcd`, `${STOP} kubelet/worker-1`, `${START} etcd; ${STOP} kubelet/worker-1`],
  [`${START} etcd; ${STOP} kubelet`, `${START} cloud`, `${START} etcd cloud; ${STOP} kubelet`],
  [`${START} etcd`, 'kubectl describe pod/web', 'kubectl describe pod/web'],
  ['kubectl get pods', `${START} etcd`, `${START} etcd`],
  [`${START} etcd; rm notes`, `${START} kubelet`, `${START} kubelet`],
  [START, `${START} etcd`, `${START} etcd`],
])('after "%s", the action "%s" types "%s"', (typed, command, line) => {
  expect(withWaitingSwitches(`playground-1 $ ${typed}`, command)).toBe(line);
});
