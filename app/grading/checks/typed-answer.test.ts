import { describe, expect, it } from 'vitest';
import { matchesAnswer } from './typed-answer.ts';

/** Question, right answer, what is accepted, what is refused. */
const CASES: readonly (readonly [string, string, string[], string[]])[] = [
  [
    'How many nodes?',
    '3',
    ['3 nodes', '3.', 'Three', '"3"', '3 (1 control plane, 2 workers)', '3 of 4', '3/3'],
    ['2', '13', '3.5', '-3', '2 or 3', 'not 3', '1 2 3', 'worker-3', 'more than 3', ''],
  ],
  ['Which exit code?', '3', ['Exit Code: 3', 'exit code 3', 'exitCode: 3'], ['Exit Code: 137']],
  ['Which node port?', '31234', ['80:31234/TCP', '31234/TCP'], ['80']],
  ['How many seconds?', '90', ['90s', '1m30s', '1.5 minutes', 'about ninety seconds'], ['90 minutes', '90ms', '45 45']],
  [
    'On which node?',
    'control-plane',
    ['control plane', 'the Control-Plane node', 'node/control-plane'],
    ['worker-1', 'not the control plane', 'control-plane, worker-1', 'etcd-control-plane'],
  ],
  [
    'Which path did kubectl GET?',
    '/api/v1/pods',
    ['GET /api/v1/pods', 'api/v1/pods/', 'https://127.0.0.1:6443/api/v1/pods?limit=500'],
    ['/api/v1', '/api/v1/pods/web'],
  ],
  [
    'Which field?',
    'spec.nodeName',
    ['`spec.nodeName`', '.spec.nodename', 'spec.nodeName: worker-1', 'pod.spec.nodeName'],
    ['spec.nodeSelector', 'status.nodeName'],
  ],
  [
    'Which kind owns it?',
    'ReplicaSet',
    ['the ReplicaSet.', 'replica set', 'Controlled By:  ReplicaSet/web-5d'],
    ['Deployment', 'Deployment or ReplicaSet'],
  ],
  [
    'Which Secret is missing?',
    'door',
    ['secret/door', '“door”', 'Error: secret "door" not found'],
    ['doors', 'back-door'],
  ],
  ['What is the value of tier?', 'front', ['tier=front', 'app=shop,tier=front'], ['shop', 'frontend', 'tier=back']],
  ['Which suffix is first?', 'default.svc.cluster.local', ['default.svc.cluster.local.'], ['svc.cluster.local']],
  [
    'What is not available?',
    'Metrics API',
    ['error: Metrics API not available', 'metrics-api'],
    ['API', 'not the Metrics API'],
  ],
  ['Liveness or readiness?', 'liveness', ['Liveness!'], ['liveness readiness']],
  ['Which counter?', 'nr_throttled', ['nr_throttled 52'], ['nr_periods 52', 'nr_periods 52 nr_throttled 52']],
  ['Which variable?', 'DB_HOST', ['$DB_HOST', 'fatal: DB_HOST is not set'], ['db_host', 'Db_Host', 'DB-HOST']],
  ['Which version?', '3.6.0', ['v3.6.0'], ['3.6.1']],
  ['Which address?', '10.96.0.10', ['10.96.0.10:53', 'Address: 10.96.0.10#53'], ['10.96.0.1', '10.96.0.100']],
  ['Which rule?', 'runAsNonRoot=true', ['runAsNonRoot: true'], ['runAsNonRoot=false']],
  [
    'What follows `Active:` in the output?',
    'active (running)',
    ['active (running) since Mon 2027-01-04 11:35:12 UTC; 9min 20s ago', 'Active: active (running) since Mon'],
    ['inactive (dead) since Mon 2027-01-04 11:35:12 UTC; 9min 20s ago', 'active (running) or inactive (dead)'],
  ],
  [
    'What is the ID of the container?',
    'f256e5a1b2c3d',
    ['f256', 'F256E5', 'the ID is f256e5a1', 'f256e5a1b2c3d 2 minutes ago Running nginx'],
    [
      'f25',
      '256e5a',
      'f256e6',
      'f256e5a1b2c3d0',
      'f256 9c1d',
      'f256e5a1b2c3d   Running   nginx   0   9c1d07e4b6a55   web',
    ],
  ],
  [
    'Which range?',
    '10.244.2.0/24',
    ['10.244.2.0/24 via 172.18.0.3 dev eth0'],
    ['10.244.0.0/24 via 172.18.0.2 dev eth0 10.244.2.0/24 via 172.18.0.3 dev eth0', '10.244.2.0/24 is not it'],
  ],
  [
    'What is the address of the DNS server?',
    '10.96.0.10',
    ['nameserver 10.96.0.10', 'NAME   CLUSTER-IP\nkube-dns   10.96.0.10'],
    ['Server: 10.96.0.10 Name: web Address: 10.96.4.7', '10.96.0.10 10.96.0.1'],
  ],
  [
    'Which file is missing?',
    '/etc/kubernetes/old.conf',
    [
      'E0104 11:35:12.000123 1 run.go:72] "command failed" err="stat /etc/kubernetes/old.conf: no such file or directory"',
    ],
    ['/etc/kubernetes/old.conf /etc/kubernetes/scheduler.conf', 'file: /etc/kubernetes/old.conf or another'],
  ],
  ['Which file signs?', 'ca.key', ['-rw------- 1 root root 1675 Jan 4 11:35 ca.key'], ['ca.crt   ca.key   sa.key']],
  [
    'On which port?',
    '2379',
    ['W0104 11:35:12.000123 1 logging.go:55] Err: dial tcp 127.0.0.1:2379: connect: connection refused'],
    ['ports: 2379 2380', 'port: not 2379', 'dial tcp 127.0.0.1:6443: connect: connection refused'],
  ],
  [
    'How many nodes lack CPU?',
    '2',
    ['2 Insufficient cpu', '2027-01-04T11:35:12Z 2 Insufficient cpu'],
    ['0/3 nodes are available: 1 node(s) had untolerated taint(s), 2 Insufficient cpu'],
  ],
  ['Which Pod uses the most?', 'indexer', ['indexer 3m 200Mi'], ['indexer mailer', 'indexer 3m 200Mi\nmailer 1m 9Mi']],
];

describe.each(CASES)('%s %s', (question, correct, accepted, refused) => {
  const isAccepted = (given: string): boolean => matchesAnswer(given, correct, { question });
  it('forgives the form', () => expect(accepted.filter(isAccepted)).toEqual(accepted));
  it('refuses wrong and hedged answers', () => expect(refused.filter(isAccepted)).toEqual([]));
});

it('refuses pasted output that also names a listed mistake', () => {
  const question = { question: 'Which probe?', wrong: { readiness: '' } };
  expect(matchesAnswer('Liveness probe failed: connection refused', 'liveness', question)).toBe(true);
  expect(matchesAnswer('failed: liveness readiness', 'liveness', question)).toBe(false);
});

it('accepts a field with its value, although the value alone is a listed mistake', () => {
  const question = { question: 'Which field says where it runs?', wrong: { 'worker-1': '', hostIP: '' } };
  const isAccepted = (given: string): boolean => matchesAnswer(given, 'nodeName', question);
  const right = ['nodeName: worker-1', '"nodeName": "worker-1",', 'nodeName=worker-1', '`nodeName: worker-1`'];
  expect(right.filter(isAccepted)).toEqual(right);
  expect(['worker-1', 'node: worker-1', 'hostIP: nodeName', 'nodeName: a or hostIP'].filter(isAccepted)).toEqual([]);
});
