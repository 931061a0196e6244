import { afterEach, beforeEach, expect, it } from 'vitest';
import { setLimits } from '../../base/limits/index.ts';
import { TestContainer } from '../container-runtime/engine/testing.ts';
import { RUNAWAYS } from './runaways.ts';

const MIB = 1 << 20;
const LONG = { advanceMs: 20_000 };
let box: TestContainer;
let restoreLimits: () => void;

beforeEach(() => {
  restoreLimits = setLimits({ 'container-memory': 4 * MIB, 'container-files': MIB, 'container-processes': 20 });
  box = new TestContainer();
});
afterEach(() => {
  box.dispose();
  restoreLimits();
});

it.each(RUNAWAYS.endless)('yields and can be killed: %s', async (script) => {
  expect(await box.sh(script, { advanceMs: 50 })).toMatchObject({ code: 137, err: '' });
  box.container.signal('SIGKILL');
  await box.clock.advance(100);
  expect(box.container.liveProcesses).toEqual([]);
  expect(box.clock.pending).toBe(0);
});

it.each(RUNAWAYS.memory)('is OOM-killed: %s', async (script) => {
  expect((await box.sh(script, LONG)).err).toContain('container-memory');
  await box.clock.advance(10);
  expect(box.container.status()).toMatchObject({ reason: 'OOMKilled', exitCode: 137 });
});

it.each(RUNAWAYS.processes)('cannot fork: %s', async (script) => {
  expect((await box.sh(script, LONG)).err).toContain("can't fork");
});

it.each(RUNAWAYS.files)('runs out of space, and gets it back: %s', async (script) => {
  expect((await box.sh(script, LONG)).err).toMatch(/No space left on device.*container-files/);
  expect((await box.sh('rm /tmp/*; head -c 500000 /dev/urandom >/tmp/b')).code).toBe(0);
});

it.each(RUNAWAYS.steps)('names the limit: %s', async (script) => {
  expect((await box.sh(script, LONG)).err).toContain('not simulated');
});

it('frees the memory of finished work', async () => {
  const script = 'f() { local y=$x; }; for i in $(seq 200); do x=$(seq 2000 | cat); (f); done';
  expect(await box.sh(script, LONG)).toMatchObject({ code: 0, err: '' });
  expect(box.container.cgroup.dataBytes).toBe(0);
});

it('does not count files of zeros', async () => {
  expect((await box.sh('dd if=/dev/zero of=/tmp/a bs=1M count=500', LONG)).code).toBe(0);
});

it('derives usage from the option table', async () => {
  expect((await box.sh('head --help')).err).toContain('Usage: head [-qv] [-n VALUE] [-c VALUE]');
});

it('ends a loop of built-ins on ^C', async () => {
  const session = box.container.exec({ command: ['sh'], stdin: true, tty: true });
  let exitCode: number | undefined;
  void session.exit.then((exit) => (exitCode = exit.exitCode));
  for (const keys of ['', 'while :; do :; done\r', '\x03', 'exit\r']) {
    session.stdin!.write(Buffer.from(keys));
    await box.clock.advance(30);
  }
  expect(exitCode).toBe(130);
});

it('counts the data of Redis', async () => {
  box.dispose();
  box = new TestContainer('redis:7', { command: [] });
  await box.sh('sleep 1; v=$(printf %50000s a); while redis-cli rpush list "$v"; do :; done', LONG);
  await box.clock.advance(10);
  expect(box.container.status().reason).toBe('OOMKilled');
});

it('ends the loop of an nginx that proxies to itself', async () => {
  box.dispose();
  box = new TestContainer('nginx:1.27');
  const server = 'server { listen 80; location / { proxy_pass http://127.0.0.1:80; } }';
  const script = `echo '${server}' >/etc/nginx/conf.d/default.conf; nginx -g 'daemon off;' & sleep 1; curl -s localhost`;
  expect((await box.sh(script, LONG)).out).toContain('connections is not simulated');
});

it.each(['xargs -n 0', 'od -w0', 'fold -w 0'])('refuses a step of zero: %s', async (command) => {
  expect((await box.sh(`echo abc | ${command}`)).code).toBe(1);
});

it('does not walk into /proc/PID/root', async () => {
  const { out } = await box.sh('touch /tmp/needle; find / -name needle; ls /proc/1/root/tmp', LONG);
  expect(out).toBe('/tmp/needle\nneedle\n');
});
