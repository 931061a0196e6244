import { expect, it } from 'vitest';
import { TestContainer } from '../../container-runtime/engine/testing.ts';

/** Asks a running redis:7 by its own client. */
async function ask(script: string): Promise<string> {
  const box = new TestContainer('redis:7', { command: [] });
  await box.clock.advance(3_000);
  const { out, err } = await box.sh(script, { advanceMs: 8_000 });
  box.dispose();
  return out + err;
}

/** As redis-cli 7.0 printed them for people (`--no-raw`) against a real server. */
it.each<[string, string]>([
  [
    'set a 1; get a; get none; type a; ttl a; expire a 100; ttl a; set a 1 ex 0',
    'OK\n"1"\n(nil)\nstring\n(integer) -1\n(integer) 1\n(integer) 100\n(error) ERR invalid expire time in \'set\' command',
  ],
  [
    'lpush l a b c; lrange l 0 -1; incr l; lindex l 9; lpop; keys zz*',
    '(integer) 3\n1) "c"\n2) "b"\n3) "a"\n(error) WRONGTYPE Operation against a key holding the wrong kind of value\n(nil)\n(error) ERR wrong number of arguments for \'lpop\' command\n(empty array)',
  ],
  [
    'hset h a 1 b 2; hgetall h; hincrby h b 5; sadd s a b; smembers s; zadd z 2 b 1 a; zrange z 0 -1 withscores',
    '(integer) 2\n1) "a"\n2) "1"\n3) "b"\n4) "2"\n(integer) 7\n(integer) 2\n1) "a"\n2) "b"\n(integer) 2\n1) "a"\n2) "1"\n3) "b"\n4) "2"',
  ],
  [
    'config get maxmemory; config set maxmemory 2mb; config get maxmemory; config set foo 1; nosuch a b; select 99',
    '1) "maxmemory"\n2) "0"\nOK\n1) "maxmemory"\n2) "2097152"\n(error) ERR Unknown option or number of arguments for CONFIG SET - \'foo\'\n(error) ERR unknown command \'nosuch\', with args beginning with: \'a\' \'b\' \n(error) ERR DB index is out of range',
  ],
])('%s', async (commands, expected) => {
  expect(
    await ask(
      commands
        .split('; ')
        .map((command) => `redis-cli --no-raw ${command}`)
        .join('; '),
    ),
  ).toBe(`${expected}\n`);
});

it('keeps its data: in a snapshot when it is told to end, write by write with appendonly', async () => {
  const start = (options: string): string => `redis-server --port 7000 ${options} > log & sleep 0.5`;
  const script =
    `mkdir d && cd d; ${start('--save 60 1')}; redis-cli -p 7000 set a 1; redis-cli -p 7000 shutdown; ${start('--save 60 1')}; redis-cli -p 7000 get a; redis-cli -p 7000 shutdown nosave; ls; ` +
    `${start('--appendonly yes')}; redis-cli -p 7000 rpush l x y; kill -9 $!; ${start('--appendonly yes')}; redis-cli -p 7000 lrange l 0 -1`;
  expect(await ask(script)).toBe('OK\n1\ndump.rdb\nlog\n2\nx\ny\n');
});

it('does not end while it cannot save', async () => {
  const box = new TestContainer('redis:7', {
    command: [],
    // The image's VOLUME /data stays writable.
    args: ['--dir', '/tmp'],
    securityContext: { privileged: false, supplementalGroups: [], readonlyRootfs: true },
  });
  await box.clock.advance(1_000);
  box.container.signal('SIGTERM');
  await box.clock.advance(1_000);
  expect(box.container.state).toBe('running');
  expect(Buffer.from(box.container.logs.lines.at(-1)!.bytes).toString()).toMatch(
    /# Error trying to save the DB, can't exit\.\n$/,
  );
  box.dispose();
});

it('speaks of its own mistakes', async () => {
  expect(
    await ask(
      `printf 'port 7000\\nfoo\\n' > c.conf; redis-server c.conf > /dev/null; redis-cli -p 7001 ping; redis-server --port 7002 --requirepass x > /dev/null & sleep 0.5; redis-cli -p 7002 ping; redis-cli -p 7002 -a x --no-auth-warning ping`,
    ),
  ).toBe(
    "NOAUTH Authentication required.\n\nPONG\n\n*** FATAL CONFIG FILE ERROR (Redis 7.4.6) ***\nReading the configuration file, at line 2\n>>> 'foo'\nBad directive or wrong number of arguments\nCould not connect to Redis at 127.0.0.1:7001: Connection refused\n",
  );
});

it.each([
  ['redis-cli -a x ping', 1],
  ['redis-cli -a wrong --pass x ping', 1],
  ['redis-cli -a x --no-auth-warning ping', 0],
  ['redis-cli --no-auth-warning -a x ping', 0],
  ['REDISCLI_AUTH=x redis-cli ping', 0],
  ['redis-cli -a x ping --no-auth-warning', 1],
])('%s prints %i warnings about the password', async (command, count) => {
  const output = await ask(`redis-server --port 7002 --requirepass x > /dev/null & sleep 0.5; ${command}`);
  expect(output).toMatch(/^(PONG|--no-auth-warning)\n/);
  expect(output.match(/Warning: Using a password/g) ?? []).toHaveLength(count);
});

it('copies a leader: what is there, and what comes', async () => {
  expect(
    await ask(
      'redis-cli set a 1 > log; redis-server --port 7000 --replicaof 127.0.0.1 6379 > follower & sleep 1; redis-cli -p 7000 get a; redis-cli rpush l x > log; redis-cli -p 7000 lrange l 0 -1; redis-cli -p 7000 set a 2; redis-cli info replication | grep -c state=online; redis-cli -p 7000 role | head -1; redis-cli -p 7000 replicaof no one; redis-cli -p 7000 set a 2',
    ),
  ).toBe("1\nx\nREADONLY You can't write against a read only replica.\n\n1\nslave\nOK\nOK\n");
});

it('keeps quoted words of an inline command together, and closes at an unbalanced quote', async () => {
  const box = new TestContainer('redis:7-alpine', { command: [] });
  await box.clock.advance(3_000);
  const input = [String.raw`SET 'it\'s a' "b \x41\""`, `GET "it's a"`, 'ECHO "a"b', 'PING', ''].join('\r\n');
  const { out } = await box.sh('nc -w 1 127.0.0.1 6379', { input, advanceMs: 3_000 });
  box.dispose();
  expect(out).toBe('+OK\r\n$4\r\nb A"\r\n-ERR Protocol error: unbalanced quotes in request\r\n');
});

it('counts what each write adds and frees against maxmemory', async () => {
  const write = (command: string) => `redis-cli ${command} $(printf %020000d 0)`;
  const script = `redis-cli config set maxmemory 1000000
    ${write('hset h a')}; ${write('rpush l')}; ${write('sadd s')}; ${write('set k')}
    redis-cli hdel h a; ${write('set k')}
    redis-cli config set maxmemory-policy allkeys-lru; ${write('set m')}; redis-cli keys '*'`;
  expect(await ask(script)).toMatch(/^OK\n1\n1\n1\nOOM command not allowed.*\n+1\nOK\nOK\nOK\ns\nk\nm\n$/);
});

it('changes no member of a sorted set when one score is wrong', async () => {
  expect(await ask('redis-cli zadd z 1 a; redis-cli zadd z 2 a x b >/dev/null; redis-cli zscore z a')).toBe('1\n1\n');
});
