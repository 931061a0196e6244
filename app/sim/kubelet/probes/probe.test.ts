import { expect, it } from 'vitest';
import { VirtualClock } from '../../../base/clock/index.ts';
import type { Container, Probe } from '../../../contracts/k8s/index.ts';
import { RuntimeError, type ContainerRuntime } from '../../container-runtime/cri.ts';
import type { NetworkNamespace } from '../../network/network.ts';
import { probeCommand } from './probe.ts';
import { Prober } from './prober.ts';

const runtime = (answer: () => number): ContainerRuntime =>
  ({
    knownHealth: () => undefined,
    execSync: async () => ({ stdout: new TextEncoder().encode('out'), stderr: new Uint8Array(), exitCode: answer() }),
  }) as unknown as ContainerRuntime;
const missing = (): never => {
  throw new RuntimeError('Unknown', 'failed to exec in container');
};

/** A server whose answers are told by path. */
const PAGES: Readonly<Record<string, string>> = {
  '/': 'HTTP/1.1 302 Found\r\nLocation: /login\r\n\r\n',
  '/login': 'HTTP/1.1 500 Oops\r\n\r\n',
  '/loop': 'HTTP/1.1 301 Moved\r\nLocation: /loop\r\n\r\n',
  '/away': 'HTTP/1.1 302 Found\r\nLocation: http://example.test/\r\n\r\nelsewhere',
  '/redis': "-ERR wrong number of arguments for 'get' command\r\n",
};
const network = {
  dial: async () => {
    let asked = '';
    return {
      output: { write: (bytes: Uint8Array) => void (asked = new TextDecoder().decode(bytes)) },
      input: { read: async () => new TextEncoder().encode(PAGES[asked.split(' ')[1]!]) },
      close() {},
    };
  },
} as unknown as NetworkNamespace;

/** What a liveness probe makes known in five seconds: events, and results that count. */
async function probed(probe: Probe, answer: () => number): Promise<{ said: string[]; results: boolean[] }> {
  const clock = new VirtualClock({ start: 0, paused: true });
  const said: string[] = [];
  const results: boolean[] = [];
  const prober = new Prober({
    clock,
    runtime: runtime(answer),
    network,
    container: { name: 'main', livenessProbe: { periodSeconds: 1, failureThreshold: 2, ...probe } } as Container,
    containerId: 'c',
    startedAt: 0,
    beatSince: 0,
    podIP: () => '10.0.0.1',
    onFailure: (message) => said.push(message),
    onWarning: (message) => said.push(message),
    onResult: (_, success) => results.push(success),
  });
  for (let second = 0; second < 5; second++) await clock.advance(1_000);
  prober.dispose();
  return { said: [...new Set(said)], results };
}

it.each<[string, Probe, () => number, { said: string[]; results: boolean[] }]>([
  [
    'a command that fails counts',
    { exec: { command: ['x'] } },
    () => 1,
    { said: ['Liveness probe failed: out'], results: [false] },
  ],
  [
    'one that is not there says nothing of the container',
    { exec: { command: ['x'] } },
    missing,
    {
      said: [
        'Liveness probe errored and resulted in unknown state: rpc error: code = Unknown desc = failed to exec in container',
      ],
      results: [],
    },
  ],
  [
    'nor does a port that has no such name',
    { httpGet: { port: 'web' } },
    () => 0,
    {
      said: ['Liveness probe errored and resulted in unknown state: strconv.Atoi: parsing "web": invalid syntax'],
      results: [],
    },
  ],
  [
    'a redirect on the same host is followed',
    { httpGet: { port: 80, path: '/' } },
    () => 0,
    { said: ['Liveness probe failed: HTTP probe failed with statuscode: 500'], results: [false] },
  ],
  [
    'but not for ever',
    { httpGet: { port: 80, path: '/loop' } },
    () => 0,
    { said: ['Liveness probe failed: Get "/loop": stopped after 10 redirects'], results: [false] },
  ],
  [
    'what speaks no HTTP is told by its first line',
    { httpGet: { port: 80, path: '/redis' } },
    () => 0,
    {
      said: [
        'Liveness probe failed: Get "http://10.0.0.1:80/redis": net/http: HTTP/1.x transport connection broken: malformed HTTP status code "wrong"',
      ],
      results: [false],
    },
  ],
  [
    'one to another host is a success with a word',
    { httpGet: { port: 80, path: '/away' } },
    () => 0,
    {
      said: ['Liveness probe warning: Probe terminated redirects, Response body: elsewhere'],
      results: [true, true, true, true, true],
    },
  ],
])('%s', async (_, probe, answer, expected) => {
  expect(await probed(probe, answer)).toEqual(expected);
});

it('keeps the beat of the Pod for startup and liveness, and asks at once for readiness', async () => {
  const clock = new VirtualClock({ start: 0, paused: true });
  await clock.advance(1_500);
  const seen: string[] = [];
  const probe: Probe = { exec: { command: ['x'] }, periodSeconds: 4 };
  const prober = new Prober({
    clock,
    runtime: runtime(() => 0),
    network,
    containerId: 'c',
    startedAt: 1_500,
    beatSince: 0,
    podIP: () => '10.0.0.1',
    onFailure: () => {},
    onWarning: () => {},
    container: {
      name: 'main',
      startupProbe: probe,
      livenessProbe: probe,
      readinessProbe: { ...probe, initialDelaySeconds: 4 },
    } as Container,
    onResult: (kind) => seen.push(`${kind} ${clock.now()}`),
  });
  for (let second = 0; second < 8; second++) await clock.advance(1_000);
  prober.dispose();
  // Readiness is first asked at 4.1 s: too early after the container's start.
  expect(seen).toEqual(['startup 4000', 'liveness 8000', 'readiness 8100']);
});

it('expands literal variables in the command of a probe, and those from elsewhere to nothing', () => {
  const env = [
    { name: 'FILE', value: '/tmp/a' },
    { name: 'POD', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
  ];
  const command = ['$(FILE).$(POD)', '$$(FILE)', '$(date)', '$FILE'];
  expect(probeCommand({ name: 'main', env }, command)).toEqual(['/tmp/a.', '$(FILE)', '$(date)', '$FILE']);
});
