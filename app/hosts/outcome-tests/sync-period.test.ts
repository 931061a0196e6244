import { expect, test } from 'vitest';
import { deployment, service, TestLab } from '../../lab-server/testing.ts';

const STEP_SECONDS = 0.02;

// On kind, the writes of a rollout were 1.01 to 1.15 s apart, except when one of them was slow.
test('in a rollout, the new Pod takes the first write, and the old one stays in the rules for a second', async () => {
  const lab = await TestLab.start(1);
  const readinessProbe = { httpGet: { port: 80 }, initialDelaySeconds: 3, periodSeconds: 1 };
  try {
    await lab.run('clock pause');
    await lab.apply('default', deployment({ readinessProbe }), service());
    await lab.advance(20);
    await lab.apply('default', deployment({ readinessProbe, env: [{ name: 'RELEASE', value: '2' }] }));
    let secondsWithBoth = 0;
    for (let seconds = 0; seconds < 10; seconds += STEP_SECONDS) {
      await lab.advance(STEP_SECONDS);
      const { rules } = lab.cluster.sim.network.rulesOf('worker-1');
      if (rules.find((rule) => rule.service.startsWith('default/web'))!.endpoints.length === 2)
        secondsWithBoth += STEP_SECONDS;
    }
    expect(secondsWithBoth).toBeGreaterThan(1);
    expect(secondsWithBoth).toBeLessThan(1.15);
  } finally {
    await lab.close();
  }
});
