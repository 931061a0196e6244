import { expect, test } from 'vitest';
import { LONG_AGO, objectOf, podOf, whyAbout } from '../testing.ts';

test("a Service's summary keeps the last words of its Pod, between the symptom and the cause", async () => {
  const lastState = { terminated: { exitCode: 1, reason: 'Error', startedAt: LONG_AGO, finishedAt: LONG_AGO } };
  const state = { waiting: { reason: 'CrashLoopBackOff' } };
  const pod = podOf('web', { status: { ready: false, restartCount: 3, state, lastState } });
  const service = objectOf('Service', 'web', { spec: { selector: { app: 'web' }, ports: [{ port: 80 }] } });
  const endpoints = [{ addresses: ['10.244.1.2'], conditions: { ready: false } }];
  const slice = objectOf('EndpointSlice', 'web', { endpoints }, { labels: { 'kubernetes.io/service-name': 'web' } });
  const log = 'exec /start.sh: exec format error';
  const { summary } = await whyAbout([service, slice, pod], { log });
  expect(summary).toMatch(/^Service web .* Its log says: exec \/start.sh: exec format error\. .*#! line/);
});
