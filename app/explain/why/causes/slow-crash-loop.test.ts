import { expect, test } from 'vitest';
import type { KubeObject } from '../../../contracts/k8s/index.ts';
import { objectOf, podOf, whyAbout, whyOver } from '../testing.ts';

const ago = (minutes: number): string => new Date(Date.now() - minutes * 60_000).toISOString();

function restarted({ restartCount = 430, running = 7, lasted = 12, reason = 'Error', age = 5_000 } = {}): KubeObject {
  const terminated = { exitCode: 137, reason, startedAt: ago(running + lasted), finishedAt: ago(running) };
  const status = { restartCount, state: { running: { startedAt: ago(running) } }, lastState: { terminated } };
  return podOf('tunnel', {
    container: { livenessProbe: { tcpSocket: { port: 80 } } },
    status,
    metadata: { namespace: 'kube-system', creationTimestamp: ago(age) },
  });
}

test('between two restarts, a note has their count and the last reason, and is listed even for a system Pod', async () => {
  const pod = restarted({ reason: 'OOMKilled' });
  const { verdict, summary } = await whyAbout([pod]);
  expect(verdict).toBe('healthy');
  expect(summary).toMatch(/^Pod tunnel is not counted as unhealthy\. Note: .* 430 times.* after 12m \(OOMKilled/);
  const service = objectOf('Service', 'tunnel', { spec: { selector: { app: 'web' } } }, { namespace: 'kube-system' });
  expect((await whyOver([pod, service]).problemsWithLogs()).warned()).toMatchObject([{ object: { kind: 'Pod' } }]);
});

test.each([
  ['Container app failed liveness probe, will be restarted', 8, true],
  ['Container app failed liveness probe, will be restarted', 50, false],
  ['Liveness probe failed: timeout', 8, true],
  ['Liveness probe failed: timeout', 50, false],
])('after the event "%s" %i minutes ago, naming the probe is %s', async (message, minutes, isNamed) => {
  const involvedObject = { uid: 'Pod/tunnel', fieldPath: 'spec.containers{app}' };
  const event = objectOf('Event', 'probe', { message, lastTimestamp: ago(minutes), involvedObject });
  const { summary } = await whyAbout([restarted(), event]);
  expect(summary.includes('exit code 137). The kubelet reports that it failed its liveness probe')).toBe(isNamed);
});

test.each([{ restartCount: 2 }, { running: 40 }, { lasted: 0.1 }, { lasted: 600 }, { reason: 'Unknown' }, { age: 50 }])(
  'with %o, it is no loop',
  async (difference) => {
    expect((await whyAbout([restarted(difference)])).summary).toMatch(/^Pod tunnel is running and ready\. This check/);
  },
);
