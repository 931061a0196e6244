import { expect, it } from 'vitest';
import { DELIVERY, TestLab } from './testing.ts';

it('does not report an outage while etcd has a quorum', async () => {
  const lab = await TestLab.start();
  await lab.cluster.reset(new AbortController().signal, { etcdMembers: 3 });
  await lab.advance(30);
  await lab.run('component stop etcd/member-2');
  await lab.advance(30);
  await expect.poll(() => lab.run('why node/member-2'), DELIVERY).toContain('the other members carry on without it');
  await lab.close();
});
