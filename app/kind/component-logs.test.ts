// The lines are from kind 1.34.3.
import { expect, test } from 'vitest';
import { ComponentLogs } from './component-logs.ts';

const secondsOf = (time: string): number => Date.parse(`2027-01-03T${time}Z`) / 1_000;
const logsAt = (time: string, ...lines: string[]) =>
  new ComponentLogs([`clock ${secondsOf(time)}`, ...lines].join('\r\n'));
const LONG_AGO = secondsOf('03:00:00');

const SCHEDULER = String.raw`error kube-scheduler 2027-01-03T03:30:42.004764735Z stderr F E0103 03:30:42.004674       1 schedule_one.go:1128] "Error updating pod" err="pods \"x\" is forbidden: User \"system:kube-scheduler\" cannot patch resource \"pods/status\" in API group \"\" in the namespace \"default\"" logger="UnhandledError" pod="default/x"`;
const KUBELET = String.raw`error kubelet 2027-01-03T03:30:44+0000 dev-worker kubelet[867]: E0103 03:30:44.680430     867 kubelet_node_status.go:107] "Unable to register node with API server" err="Post \"https://dev-control-plane:6444/api/v1/nodes\": dial tcp 172.18.0.2:6444: connect: connection refused" node="dev-worker"`;
const MANAGER =
  'error kube-controller-manager 2027-01-03T03:30:42.53828482Z stderr F E0103 03:30:42.538071       1 leaderelection.go:448] error retrieving resource lock kube-system/kube-controller-manager: Unauthorized';

test.each([
  ['kube-scheduler', 'permission', /^schedule_one.go:1128\] "Error updating pod"/],
  ['kubelet', 'address', /^kubelet_node_status.go:107\] .*:6444/],
  ['kube-controller-manager', 'credential', /^leaderelection.go:448\] .*Unauthorized$/],
])('%s is refused for its %s', (program, kind, line) => {
  const logs = logsAt('03:30:50', SCHEDULER, KUBELET, MANAGER);
  expect(logs.refusal(program, LONG_AGO)).toEqual({ kind, line: expect.stringMatching(line) });
  expect(logs.refusal('kube-proxy', LONG_AGO)).toBeUndefined();
});

test('a component without a credential is anonymous, and lacks no permission', () => {
  const logs = logsAt('03:30:50', SCHEDULER.replace('system:kube-scheduler', 'system:anonymous'));
  expect(logs.refusal('kube-scheduler', LONG_AGO)?.kind).toBe('anonymous');
});

test('an error is no refusal once the tries have ended, or if the API server was away or had just started', () => {
  expect(logsAt('03:32:00', SCHEDULER).refusal('kube-scheduler', LONG_AGO)).toBeUndefined();
  for (const servedSince of [Infinity, secondsOf('03:30:40')])
    expect(logsAt('03:30:50', SCHEDULER).refusal('kube-scheduler', servedSince)).toBeUndefined();
});

test("a node's own lack of a permission is ordinary, and hides no earlier refusal", () => {
  const ordinary = SCHEDULER.replace('error kube-scheduler', 'error kubelet').replace('kube-scheduler', 'node:a');
  expect(logsAt('03:30:50', ordinary).refusal('kubelet', LONG_AGO)).toBeUndefined();
  expect(logsAt('03:30:50', KUBELET, ordinary).refusal('kubelet', LONG_AGO)?.kind).toBe('address');
});

test('a program that has exited gives its reason', () => {
  const last = 'last kube-apiserver 2027-01-03T03:33:10.1Z stderr F Error: unknown flag: --no-such-flag';
  const logs = logsAt('03:33:15', 'restarted kube-apiserver yes', last);
  expect([logs.isRestarted('kube-apiserver'), logs.isRestarted('etcd')]).toEqual([true, false]);
  expect(logs.exitReason('kube-apiserver')).toBe('unknown flag: --no-such-flag');
});

test.each([
  ['auto-restart', 1, '03:29:59', true],
  ['auto-restart-queued', 40, '03:29:59', true],
  ['start-pre', 40, '03:29:58', true],
  ['running', 40, '03:29:59', true],
  ['running', 40, '03:29:00', false],
  ['running', 0, '03:29:59', false],
  ['start-pre', 0, '03:00:00', false],
  ['dead', 40, '03:29:59', false],
])(
  'a unit that is %s after %i restarts, last started at %s, is in a crash loop: %s',
  (state, count, time, isLooping) => {
    const start = `ExecMainStartTimestamp Sun 2027-01-03 ${time}.237278 UTC`;
    const lines = [`SubState ${state}`, `NRestarts ${count}`, start].map((line) => `unit kubelet ${line}`);
    const logs = logsAt('03:30:00', ...lines);
    expect([logs.keepsRestarting('kubelet'), logs.keepsRestarting('containerd')]).toEqual([isLooping, false]);
  },
);
