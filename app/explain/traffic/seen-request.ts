// What the outcome of a request says about the objects on its way.
import type { KubeObject, Service } from '../../contracts/k8s/index.ts';
import { plainPath } from '../request/http-rules.ts';
import { rootOf, type Finding } from '../why/finding.ts';
import type { Investigation, SeenRequest } from '../why/investigation.ts';
import { selects } from '../why/recorded/history.ts';
import type { Outcome } from './outcome.ts';
import { whyFailed } from './why-failed.ts';

/** An app that works gives these answers to a client without a password, or with a wrong path or method. */
function isAboutClient({ code, entry: { url, rule } }: Outcome): boolean {
  const isOwnPath = url.pathname === (rule ? plainPath(rule) : '/');
  return (
    code === 401 || code === 405 || (code !== undefined && code >= 400 && code < 500 && code !== 400 && !isOwnPath)
  );
}

/** Undefined if it says nothing about any object. */
export function seenRequest(
  outcome: Outcome,
  context: Investigation,
  quote: () => string | undefined = () => undefined,
): SeenRequest | undefined {
  const { entry, pod, code, failure, connections } = outcome;
  // Without a rule, the Service is the controller's. Without a connection, the client's lookup is what failed.
  const asked = entry.hasProxy ? entry.rule?.owner : entry.service;
  if ((entry.hasProxy && !asked) || connections.length === 0 || isAboutClient(outcome)) return undefined;
  const isAnswer = pod !== undefined && code !== undefined && connections.at(-1)?.outcome === 'connected';
  const backends = (entry.rule?.backends ?? []).flatMap(({ service }) => context.objects.get<Service>(service) ?? []);
  const behind = pod
    ? [...backends.filter((one) => selects(one, pod)), pod, ...context.owners({ ...pod, kind: 'Pod' })]
    : [];
  const objects: (KubeObject | undefined)[] = [asked, ...(failure && !isAnswer ? [] : behind)];
  const uids = new Set(objects.flatMap((object) => (object?.kind === 'Node' ? [] : (object?.metadata.uid ?? []))));
  if (!failure) return { at: context.now, uids };
  const explain = (fresh: Investigation): Finding | undefined => {
    const root = rootOf(whyFailed(outcome, fresh)!);
    return root.state ? undefined : root;
  };
  return {
    at: context.now,
    uids,
    failure: { summary: failure.summary, isAnswer, cause: explain(context), explain, quote },
  };
}

/** The title of an error page, or else its first line. */
export function gistOfResponse(body: string): string | undefined {
  const text = /<title>([^<]*)<\/title>/i.exec(body)?.[1] ?? body.trim().split('\n')[0]!;
  return text.startsWith('<') ? undefined : text.trim().slice(0, 120) || undefined;
}
