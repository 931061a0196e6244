// The same harmless lines beside each kind of failure.
import { describe, expect, test } from 'vitest';
import type { KubeObject } from '../../contracts/k8s/index.ts';
import { LONG_AGO, objectOf, podOf, whyAbout } from './testing.ts';

const NO_HOST = 'dial tcp: lookup collector on 10.96.0.10:53: no such host';
const WARNING = `WARN could not flush traces: ${NO_HOST}`;
const ERROR = `ERROR could not flush traces: ${NO_HOST}`;
const FATAL = 'FATAL the timeout has no unit';
const BLAME = 'Service collector does not exist';
const AROUND = [
  objectOf('Namespace', 'default'),
  objectOf('Service', 'other', { spec: { externalName: 'a.example' } }),
];

const ask = (objects: KubeObject[], lines: string[], capabilities = {}) =>
  whyAbout([...objects, ...AROUND], { log: lines.join('\n'), capabilities });

function exited(exitCode: number, container = {}): KubeObject {
  const lastState = { terminated: { exitCode, reason: 'Error', startedAt: LONG_AGO, finishedAt: LONG_AGO } };
  const state = { waiting: { reason: 'CrashLoopBackOff' } };
  return podOf('web', { container, status: { ready: false, restartCount: 3, state, lastState } });
}

describe('after a crash', () => {
  test.each([
    [[FATAL, WARNING]],
    [[FATAL, ERROR]],
    [[FATAL, 'INFO shutting down', WARNING]],
    [[WARNING, WARNING, FATAL]],
    [['ERROR the timeout has no unit', 'INFO shutting down', WARNING]],
    [['cannot start: the timeout has no unit', WARNING]],
  ])('the heavier line is the answer to %j', async (lines) => {
    const { summary } = await ask([exited(1)], lines);
    expect(summary).toMatch(/Its log says: [^(]*has no unit/);
    expect(summary).not.toContain(BLAME);
  });

  test.each([
    [[WARNING]],
    [[WARNING, WARNING, 'FATAL giving up']],
    [[ERROR, 'FATAL cannot start']],
    [[`failed to get server info: ${NO_HOST}`]],
  ])('the cause is followed from %j', async (lines) => {
    expect((await ask([exited(1)], lines)).summary).toContain(BLAME);
  });

  test.each([0, 143])('a warning is no cause of exit code %i, and an error is', async (code) => {
    expect((await ask([exited(code)], [WARNING])).summary).not.toContain(BLAME);
    expect((await ask([exited(code)], [ERROR])).summary).toContain(BLAME);
  });
});

describe("PostgreSQL's tolerated chmod", () => {
  const pod = exited(1, { securityContext: { runAsUser: 1000 } });
  const SOCKET = "chmod: changing permissions of '/var/run/postgresql': Operation not permitted";
  const DATA = 'chmod: /var/lib/postgresql/data: Operation not permitted';
  const NO_PASSWORD = 'Error: Database is uninitialized and superuser password is not specified.';

  test.each([[[SOCKET, NO_PASSWORD]], [[DATA, SOCKET, NO_PASSWORD]]])('is no cause in %j', async (lines) => {
    expect((await ask([pod], lines)).causes.at(-1)?.summary).toContain('password is not specified');
  });

  test.each([[[DATA]], [[DATA, SOCKET, 'FATAL:  data directory has wrong ownership']]])(
    'is one in %j',
    async (lines) => {
      expect((await ask([pod], lines)).summary).toContain('no permission for /var/lib/postgresql/data');
    },
  );
});

describe('a ready Pod', () => {
  test('has a note for a warning, and a fault for an error', async () => {
    const warned = await ask([podOf('web')], [WARNING, WARNING]);
    expect(warned.verdict).toBe('healthy');
    expect(warned.summary).toContain(`logs warnings. ${BLAME}`);
    expect((await ask([podOf('web')], [ERROR, WARNING])).verdict).toBe('broken');
  });

  test.each([
    ['emerg', 'broken'],
    ['error', 'healthy'],
  ])('that was refused a right, and labels it %s, is %s', async (level, verdict) => {
    const pod = podOf('web', { container: { securityContext: { capabilities: { drop: ['ALL'] } } } });
    const refusal = `2027/01/05 05:02:16 [${level}] 30#30: setgid(101) failed (1: Operation not permitted)`;
    expect((await ask([pod], [refusal])).verdict).toBe(verdict);
  });

  test.each([
    [{ drop: ['ALL'] }, 'It drops all capabilities.'],
    [{ drop: ['ALL'], add: ['CHOWN'] }, 'It drops all capabilities except CHOWN.'],
    [{ drop: ['SETGID'] }, 'It drops SETGID.'],
  ])('with the capabilities %j is told what it drops', async (capabilities, words) => {
    const pod = podOf('web', { container: { securityContext: { capabilities } } });
    const refusal = '2027/01/05 05:02:16 [emerg] 30#30: setgid(101) failed (1: Operation not permitted)';
    expect((await ask([pod], [refusal])).causes.at(-1)?.summary).toContain(words);
  });
});

describe('a failing readiness probe', () => {
  const REFUSED = 'dial tcp 10.244.1.2:80: connect: connection refused';

  async function rootBehind(outcome: string, open: number[], declared: number[] = [], lines = [ERROR, ERROR]) {
    const ports = declared.map((containerPort) => ({ containerPort }));
    const container = { ports, readinessProbe: { httpGet: { port: 80 } } };
    const event = objectOf('Event', 'unhealthy', {
      type: 'Warning',
      reason: 'Unhealthy',
      message: `Readiness probe failed: ${outcome}`,
      involvedObject: { uid: 'Pod/web', fieldPath: 'spec.containers{app}' },
    });
    const sockets = () => Promise.resolve(open.map((port) => ({ address: '0.0.0.0', port, protocol: 'tcp' })));
    const containers = { sockets, hasTagMoved: () => Promise.resolve(false) };
    const { causes } = await ask([podOf('web', { container, status: { ready: false } }), event], lines, { containers });
    return causes.at(-1)?.summary;
  }

  test('ends the chain if it asks the wrong port or path', async () => {
    expect(await rootBehind(REFUSED, [8080])).toMatch(/^The readiness probe/);
    expect(await rootBehind('HTTP probe failed with statuscode: 404', [80])).toMatch(/^The readiness probe/);
  });

  test('leads to the log if the program may open that port later, or reports trouble', async () => {
    expect(await rootBehind(REFUSED, [])).toContain(BLAME);
    expect(await rootBehind(REFUSED, [9090], [80, 9090])).toContain(BLAME);
    expect(await rootBehind('HTTP probe failed with statuscode: 500', [80])).toContain(BLAME);
  });

  test('leads to an error before a later warning', async () => {
    const error = ERROR.replace('collector', 'db');
    expect(await rootBehind(REFUSED, [], [], [error, WARNING, error, WARNING])).toContain('Service db does not exist');
  });
});
