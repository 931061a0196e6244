import { expect, it } from 'vitest';
import { services } from '../../client/resource-types.ts';
import { ClusterBench } from '../../testing.ts';

const bench = new ClusterBench({ workers: 2, addons: ['dns'] });

it('lets no request of a busy client fail because its cluster is reopened', async () => {
  await bench.run('web');
  const spec = { selector: { app: 'web' }, ports: [{ port: 80 }] };
  await bench.client.create(services, 'default', { metadata: { name: 'web' }, spec }, []);
  await bench.pass(40);
  const loop =
    'while true; do wget -qO /dev/null -T 2 web || echo failed >>/tmp/failures; echo >>/tmp/sent; sleep 0.02; done';
  await bench.run('client', {}, { image: 'busybox:1.36', command: ['sh', '-c', `touch /tmp/failures; ${loop}`] });
  await bench.pass(4);
  for (let count = 0; count < 3; count++) {
    await bench.reopen();
    await bench.pass(3);
  }
  const [failures, sent] = (await bench.exec('client', 'wc -l </tmp/failures; wc -l </tmp/sent')).split('\n');
  expect(Number(sent)).toBeGreaterThan(20);
  expect(failures).toBe('0');
});
