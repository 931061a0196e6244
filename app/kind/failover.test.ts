import { expect, it, vi } from 'vitest';
import { VirtualClock } from '../base/clock/index.ts';
import { Failover } from './failover.ts';

it('reconnects once the load balancer has dropped a lost server, and not when one returns', async () => {
  const clock = new VirtualClock({ start: 0, paused: true });
  const closeConnections = vi.fn();
  let turn = 0;
  const probe = (): Promise<boolean> => Promise.resolve(clock.now() >= 6_000 || ++turn % 3 > 0);
  const failover = new Failover({ clock, signal: new AbortController().signal, probe, closeConnections });
  failover.sawServers(['a', 'b', 'c']);
  failover.sawServers(['b', 'c']);
  await clock.advance(5_000);
  expect(closeConnections).not.toHaveBeenCalled();
  await clock.advance(2_000);
  failover.sawServers(['a', 'b', 'c']);
  await failover.settled();
  expect(closeConnections).toHaveBeenCalledOnce();
  clock.dispose();
});
