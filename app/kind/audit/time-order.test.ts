import { expect, it } from 'vitest';
import { VirtualClock } from '../../base/clock/index.ts';
import type { AuditEvent } from '../../cluster/audit-trace/audit-event.ts';
import { TimeOrder } from './time-order.ts';

const eventAt = (seconds: string): AuditEvent => ({
  stage: 'ResponseComplete',
  verb: 'create',
  requestURI: '/api/v1/namespaces/default/pods',
  stageTimestamp: `2026-01-01T00:00:${seconds}Z`,
});

it('puts a cause from a lagging log before its effect', async () => {
  const clock = new VirtualClock({ start: 0, paused: true });
  const servers: string[] = [];
  const order = new TimeOrder(clock, (_, server) => servers.push(server));
  order.take(eventAt('01.000900'), 'effect');
  await clock.advance(200);
  order.take(eventAt('01.200000'), 'later');
  order.take(eventAt('01.000100'), 'cause');
  await clock.advance(1_000);
  expect(servers).toEqual(['cause', 'effect', 'later']);
  clock.dispose();
});
