import { expect, it } from 'vitest';
import { TestContainer } from '../../container-runtime/engine/testing.ts';
import { encode } from './protocol.ts';

const HELPERS = `exec 2>&1; r() { redis-cli "$@"; }; q() { r "$@" >/dev/null; }
  start() { redis-server "$@" >>/tmp/log 2>&1 & server=$!; sleep 0.1; }; cut() { kill -9 $server; sleep 0.1; }`;

/** What a script prints. `start` runs a server, and `cut` ends it as a power cut does. */
async function run(script: string, { image = 'redis:7', input = '' } = {}): Promise<string> {
  const box = new TestContainer(image);
  const { out } = await box.sh(`${HELPERS}\n${script}\ncut 2>/dev/null`, { input, advanceMs: 100_000 });
  box.dispose();
  return out;
}

it.each<[string, string, string | RegExp]>([
  [
    'saves at a save point, and loses what came after it',
    'start --save 5 2; q set a 1; sleep 7; ls; q set b 2; sleep 1; q set c 3; sleep 7; cut; start; r mget a b c',
    '1\n2\n\n',
  ],
  [
    'waits for the time of a save point',
    'start --save 5 1; q set a 1; sleep 4; ls; echo -; sleep 3; ls',
    '-\ndump.rdb\n',
  ],
  [
    'obeys a save point that is set later',
    "start --save ''; q set a 1; q config set save '1 1'; sleep 3; ls",
    'dump.rdb\n',
  ],
  ['saves on SIGINT', 'start; q set a 1; kill -INT $server; sleep 0.1; start; r get a', '1\n'],
  [
    'refuses writes while it cannot save',
    'mkdir d; start --dir d --save 1 1; rmdir d; q set a 1; sleep 3; r set a 2; r ping; r shutdown; mkdir d; sleep 7; r set a 3',
    /^(MISCONF Redis is configured to save.*\n+){2}ERR Errors trying to SHUTDOWN.*\n+OK\n$/,
  ],
  [
    'begins the append-only file with the keys that it has',
    'start; q set a 1; q config set appendonly yes; q incr a; cut; start --appendonly yes; r get a',
    '2\n',
  ],
  [
    'keeps the members that SPOP left',
    'start --appendonly yes; q sadd s $(seq 20); q spop s 10; a=$(r smembers s); cut; start --appendonly yes; [ "$a" = "$(r smembers s)" ] && r scard s',
    '10\n',
  ],
  [
    'loads an append-only file whose end is missing',
    "start --appendonly yes; q set a 1; cut; printf '*3\\r\\n$3\\r\\nSE' >>appendonlydir/appendonly.aof.1.incr.aof; start --appendonly yes; q incr a; cut; start --appendonly yes; r get a",
    '2\n',
  ],
  [
    'leaves a file alone that it cannot read',
    'echo x >dump.rdb; start; cat dump.rdb /tmp/log',
    /^x\n.*is not simulated/s,
  ],
  [
    'stores what a replica has copied',
    'mkdir d; start; q set a 1; start --dir d --port 7000 --appendonly yes --replicaof 127.0.0.1 6379; q set b 2; sleep 1; cut; start --dir d --port 7000 --appendonly yes; r -p 7000 mget a b',
    '1\n2\n',
  ],
  [
    'serves only the loopback interface in protected mode',
    'start --protected-mode yes; r ping; r -h $(hostname -i) ping; q config set requirepass x; r -h $(hostname -i) ping',
    /^PONG\nDENIED .*\n+NOAUTH/,
  ],
  [
    'logs each setting that it does not obey',
    'start --timeout 5 --maxclients 10000 --maxmemory-policy allkeys-lfu; r config set maxclients 1; cat /tmp/log',
    /maxclients 1 is not simulated.*setting timeout, maxmemory-policy allkeys-lfu is not simulated/s,
  ],
  ['saves in a folder whose name is not ASCII', 'mkdir é; start --dir é --dbfilename ü; q save; ls é', 'ü\n'],
  ['runs with only a socket that is not simulated', 'start --port 0 --tls-port 6379; tail -n 1 /tmp/log', /Ready to/],
  ['takes a password as it is', `start --requirepass 'a"b:1'; REDISCLI_AUTH='a"b:1' redis-cli ping`, 'PONG\n'],
  [
    'does not start in a missing folder',
    'start --dir /none; tail -n 2 /tmp/log',
    `>>> 'dir "/none"'\nNo such file or directory\n`,
  ],
  [
    'gives items to waiting clients in their order',
    'start; r blpop l 0 >a & sleep 0.1; r blpop l 0 >b & sleep 0.1; q rpush l x y; sleep 0.1; cat a b',
    'l\nx\nl\ny\n',
  ],
  [
    'tells an option that redis-cli lacks here from a mistake',
    'start; r --scan; r --scna; r -n 99 ping; r -e nosuch; echo $?',
    /--scan is not simulated.*\nUnrecognized option.*\nSELECT 99 failed.*\nPONG\nERR unknown command.*\n1\n$/,
  ],
])('%s', async (_, script, expected) => {
  expect(await run(script)).toEqual(typeof expected === 'string' ? expected : expect.stringMatching(expected));
});

it('refuses on an older image what came later', async () => {
  expect(await run('start; r getdel a; r expire a 1 nx', { image: 'redis:6.0' })).toMatch(
    /unknown command 'getdel'.*It came with Redis 7\.0\.0/s,
  );
});

it('reads an append-only file of 0.15.0 as that release did', async () => {
  const log =
    'SELECT 0,set n 5 ex 60,PEXPIREAT n 1,incr n,sadd s b a c,spop s,expire s 99 xx,incrby n 007,SELECT 1,flushall';
  const input = log
    .split(',')
    .map((line) => encode(line.split(' ')))
    .join('');
  const script = `mkdir appendonlydir; file=appendonlydir/appendonly.aof; cat >$file.1.incr.aof
    printf 'REDIS0012[[["z","zset",[["m",null]],null]],[]]' >$file.1.base.rdb
    for turn in 1 2; do start --appendonly yes; echo $(r get n; r smembers s; r ttl s; r zscore z m); cut; done`;
  expect(await run(script, { input })).toBe('1 a c 99 inf\n'.repeat(2));
});
