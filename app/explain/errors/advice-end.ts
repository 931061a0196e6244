// Advice on a failed command lasts as long as the failure that it explains.
import type { CommandHelp, FinishedCommand } from '../../contracts/explain/command-help.ts';
import type { Explanations } from '../explanations.ts';
import type { ApiExchange } from '../request/recent-requests.ts';
import { standingOf, type SeenFailure } from '../why/lifetime/seen-failure.ts';

type Sources = Pick<Explanations, 'why' | 'recentRequests' | 'seenFailures' | 'cluster'>;
/** Reads the present state of one failure. */
type Watch = () => Promise<SeenFailure> | SeenFailure;

const untilGone = (isCauseGone: SeenFailure['isCauseGone']): SeenFailure => ({ hasSucceededSince: false, isCauseGone });

/**
 * Tells whether the failure behind some advice has ended. Undefined if nothing in the cluster can end it, as with a typo.
 * @param explainAgain the advice that the same command would get now
 */
export function adviceEnd(
  command: FinishedCommand,
  help: CommandHelp,
  sources: Sources,
  explainAgain: () => Promise<CommandHelp | undefined>,
): (() => Promise<boolean>) | undefined {
  const watches = [
    refusedRequest(command, sources),
    stoppedComponents(sources),
    outage(sources),
    requestToApp(help, sources) ?? namedCause(help, sources, explainAgain),
  ].filter((watch) => watch !== undefined);
  if (watches.length === 0) return undefined;
  return async () => {
    const failures = await Promise.all(watches.map(async (watch) => watch()));
    const context = sources.why.lastKnown();
    return failures.some((failure) => standingOf(failure, context) !== 'stands');
  };
}

const routeOf = ({ request: { label, detail, object } }: ApiExchange): string =>
  JSON.stringify([label, detail?.['user'], object?.namespace]);

/** The trace does not say which namespace was listed. That makes no difference only to the administrator. */
const hasKnownRoute = ({ request: { detail, object } }: ApiExchange): boolean =>
  object !== undefined || detail?.['user'] === 'kubernetes-admin';

/** The API server refused it. A script may have tried again before it ended. */
function refusedRequest(
  { output, startedAt, endedAt }: FinishedCommand,
  { recentRequests }: Sources,
): Watch | undefined {
  const refused = recentRequests.between(startedAt, endedAt).toApi.findLast(({ response }) => {
    const message = response?.detail?.['message'];
    return typeof message === 'string' && output.includes(message.replace(/…$/, ''));
  });
  if (!refused || !hasKnownRoute(refused)) return undefined;
  const isLaterSuccess = (later: ApiExchange): boolean =>
    later.request.seq > refused.request.seq &&
    (later.response?.code ?? 400) < 400 &&
    routeOf(later) === routeOf(refused);
  return () => ({ hasSucceededSince: recentRequests.between(0).toApi.some(isLaterSuccess), isCauseGone: () => false });
}

function outage({ why }: Sources): Watch | undefined {
  return why.outage(why.lastKnown()) && (() => untilGone((context) => !why.outage(context)));
}

function stoppedComponents({ why }: Sources): Watch | undefined {
  const stopped = [...why.lastKnown().stoppedComponents];
  if (stopped.length === 0) return undefined;
  return () => untilGone(({ stoppedComponents }) => stopped.every((id) => !stoppedComponents.has(id)));
}

function requestToApp({ reasons }: CommandHelp, { seenFailures }: Sources): Watch | undefined {
  return reasons?.includes('recorded-pod-request') ? seenFailures.followLatest() : undefined;
}

/** Asking again reads logs, which a real cluster should be spared. */
function namedCause(
  { cause }: CommandHelp,
  { cluster }: Sources,
  explainAgain: () => Promise<CommandHelp | undefined>,
): Watch | undefined {
  if (!cause || cluster.provider !== 'sim') return undefined;
  return async () => {
    const help = await explainAgain();
    return untilGone(() => !help?.cause);
  };
}
