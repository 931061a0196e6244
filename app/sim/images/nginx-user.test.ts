import { expect, it, onTestFinished } from 'vitest';
import { TestContainer } from '../container-runtime/engine/testing.ts';

const AS_ROOT = "sed -i 's/^user .*/user root;/' /etc/nginx/nginx.conf";

async function start(add: readonly string[], before = ':'): Promise<TestContainer> {
  const capabilities = { drop: ['ALL'], add };
  const securityContext = { privileged: false, supplementalGroups: [], readonlyRootfs: false, capabilities };
  const command = ['sh', '-c', `${before}; exec nginx -g 'daemon off;'`];
  const box = new TestContainer('nginx:1.27', { command, securityContext });
  onTestFinished(() => box.dispose());
  await box.clock.advance(2_000);
  return box;
}

const logOf = ({ container }: TestContainer): string =>
  Buffer.concat(container.logs.lines.map(({ bytes }) => bytes)).toString();
const request = async (box: TestContainer): Promise<number> =>
  (await box.sh('curl -sf -m 2 localhost', { advanceMs: 3_000 })).code;

it.each([
  [['CHOWN'], 'setgid(101)'],
  [['CHOWN', 'SETUID'], 'setgid(101)'],
  [['CHOWN', 'SETGID'], 'setuid(101)'],
])('with only %j, the workers fail at %s, and a request times out', async (add, call) => {
  const box = await start(add);
  expect(logOf(box)).toContain(`${call} failed (1: Operation not permitted)`);
  expect(logOf(box).match(/\[alert\] 1#1: .* fatal code 2 and cannot be respawned/g)).toHaveLength(4);
  expect(await request(box)).toBe(28);
});

it('serves with CHOWN, SETUID and SETGID', async () => {
  const box = await start(['CHOWN', 'SETUID', 'SETGID']);
  expect(await request(box)).toBe(0);
  expect(logOf(box)).not.toContain('[emerg]');
});

it('needs no capability if its workers stay root', async () => {
  const box = await start([], AS_ROOT);
  expect(await request(box)).toBe(0);
  expect(logOf(box)).toContain('initgroups(root, 0) failed');
});

it('serves once a reload starts workers that can run', async () => {
  const box = await start(['CHOWN']);
  await box.sh(`${AS_ROOT}; nginx -s reload`);
  await box.clock.advance(1_000);
  expect(await request(box)).toBe(0);
});
