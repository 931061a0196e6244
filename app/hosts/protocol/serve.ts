import { toErrorData } from '../../base/errors/index.ts';
import { stderrLog } from '../../base/log/index.ts';
import { logUnhandled } from '../../base/log/unhandled.ts';
import type { Handlers, Push } from '../../contracts/ipc/host.ts';
import type { Notice, RequestChannel } from '../../contracts/ipc/index.ts';
import { Defect, logDefect, UNCAUGHT_NOTICE } from '../../shared/defect.ts';
import { failedAnswer } from './failure.ts';
import type { HostPort, ToHost } from './messages.ts';

export interface Served {
  readonly handlers?: Handlers;
  /** Answers the channels that are not in `handlers`. */
  answer?(channel: RequestChannel, payload: unknown): Promise<unknown>;
  dispose(): Promise<void> | void;
}

/**
 * The utility process's side of the wire. Requests that arrive while it is still starting wait; errors travel as data;
 * pings are answered at once, so that a blocked event loop shows.
 *
 * @param start its `variablesKnown` resolves when `process.env` has what the user's login shell exports
 */
export function serve<Config>(
  port: HostPort,
  start: (config: Config, push: Push, variablesKnown: Promise<void>) => Promise<Served> | Served,
  exit: (code: number) => void,
): void {
  logUnhandled(stderrLog);
  let served: Promise<Served> | undefined;
  let onVariables: () => void;
  const variablesKnown = new Promise<void>((resolve) => (onVariables = resolve));
  const push: Push = (channel, value) =>
    port.postMessage({ type: 'push', channel, value } as Parameters<HostPort['postMessage']>[0]);
  // After an uncaught exception, the supervisor tells of the restart.
  process.on('unhandledRejection', () => push('notice', UNCAUGHT_NOTICE));
  const answer = async ({ id, channel, payload }: Extract<ToHost, { type: 'request' }>): Promise<void> => {
    try {
      const host = await served;
      const fixed = host?.handlers?.[channel] as ((payload: unknown) => unknown) | undefined;
      const handler = fixed ?? host?.answer?.bind(host, channel);
      if (!handler) throw new Defect(`This process does not serve ${channel}.`);
      port.postMessage({ type: 'answer', id, answer: { ok: true, value: await handler(payload) } });
    } catch (error) {
      port.postMessage({ type: 'answer', id, answer: failedAnswer(channel, error, stderrLog) });
    }
  };
  port.on('message', ({ data }) => {
    if (data.type === 'ping') port.postMessage({ type: 'pong', id: data.id });
    else if (data.type === 'request') void answer(data);
    else if (data.type === 'variables') {
      Object.assign(process.env, data.variables);
      onVariables();
    } else if (data.type === 'stop')
      void Promise.resolve(served)
        .then((one) => one?.dispose())
        .catch(logDefect)
        .finally(() => exit(0));
    else {
      if (!data.awaitsVariables) onVariables();
      served = (async () => start(data.config as Config, push, variablesKnown))();
      served.then(
        () => port.postMessage({ type: 'started' }),
        (error: unknown) => push('notice', cannotStart(error)),
      );
    }
  });
}

function cannotStart(error: unknown): Notice {
  const { message, remedy } = toErrorData(error);
  return {
    id: 'host-start',
    severity: 'error',
    title: 'A background process could not start',
    message,
    ...(remedy ? { remedy } : {}),
  };
}
