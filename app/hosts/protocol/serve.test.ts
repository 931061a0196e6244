import { expect, test, vi } from 'vitest';
import type { FromHost, ToHost } from './messages.ts';
import { serve } from './serve.ts';

vi.mock('../../base/log/unhandled.ts');

test.each([
  [true, 'from the shell'],
  [false, 'inherited'],
])('a host that awaits the login shell (%s) reads the variable as "%s"', async (awaitsVariables, expected) => {
  vi.stubEnv('DOCKER_CONTEXT', 'inherited');
  const listening = vi.spyOn(process, 'on').mockReturnThis();
  let send: (event: { data: ToHost }) => void = () => {};
  const sent: FromHost[] = [];
  let seen: string | undefined;
  serve(
    { postMessage: (message) => sent.push(message), on: (_event, listener) => (send = listener) },
    (_config, _push, variablesKnown) => {
      void variablesKnown.then(() => (seen = process.env['DOCKER_CONTEXT']));
      return { dispose() {} };
    },
    () => {},
  );
  listening.mockRestore();

  send({ data: { type: 'start', config: {}, awaitsVariables } });
  await vi.waitFor(() => expect(sent).toEqual([{ type: 'started' }]));
  send({ data: { type: 'variables', variables: { DOCKER_CONTEXT: 'from the shell' } } });
  await vi.waitFor(() => expect(seen).toBe(expected));
  vi.unstubAllEnvs();
});
