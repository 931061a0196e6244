import { isIPv4 } from 'node:net';
import { OrreryError } from '../base/errors/index.ts';
import type { LabCommand, LabContext } from './command.ts';
import { parseFlags } from './flags.ts';
import { resolveHttpTarget } from './http-target.ts';
import { NAMESPACE_FLAG } from './target-namespace.ts';
import { formatCauses } from './why-command.ts';
import type { Architecture } from '../contracts/explain/architecture.ts';
import type { RequestPath } from '../contracts/explain/request-path.ts';
import { followRequest } from '../explain/request/follow.ts';
import { httpRules, rulesOfHost } from '../explain/request/http-rules.ts';
import { findSource, INTERNET } from '../explain/request/source.ts';
import { serviceRefOf } from '../explain/objects/routes.ts';
import type { Investigation } from '../explain/why/investigation.ts';
import { named } from '../explain/why/words.ts';
import { kindWord } from '../shared/kubectl.ts';
import { titleOfStage } from '../shared/diagram/architecture.ts';

const USAGE = 'usage: lab http URL [FROM] [-n NS] [--trace [--json]]';
const OPTIONS = { ...NAMESPACE_FLAG, trace: { type: 'boolean' }, json: { type: 'boolean' } } as const;
const NAMESPACE_USAGE = '  -n NS                            Take service/NAME or pod/NAME from this namespace';

export const httpCommand: LabCommand = {
  section: 'understand',
  usage: ['lab http URL [FROM] [--trace]      Send a GET from a node, NAMESPACE/POD or internet', NAMESPACE_USAGE],
  usageOnRealCluster: ['lab http URL [FROM] [--trace]      Send a GET from a node or NAMESPACE/POD', NAMESPACE_USAGE],
  needs: 'inside',
  assistance: (args) => (args.includes('--trace') ? 'insight' : 'tool'),
  run: sendRequest,
};

/** `lab http`. With `--trace`, a dropped request is an answer and not a failure. */
async function sendRequest(args: readonly string[], context: LabContext): Promise<string> {
  const { cluster, explanations, gate } = context;
  const { values, positionals } = parseFlags(args, OPTIONS, USAGE);
  const [to, sender] = positionals;
  if (to === undefined || (values.json && !values.trace)) throw new Error(USAGE);
  const { url, from } = await resolveHttpTarget(to, sender, values, context);
  explanations.journeys.noteRequest();
  const typed = /^https?:/.test(url) ? url : `http://${url}`;
  // A real cluster observes no request by itself.
  const noteSent = (code: number | undefined, isUnresolved = false): void => {
    if (cluster.capability('visitors') || !URL.canParse(typed)) return;
    explanations.sentRequests.add({ host: new URL(typed).hostname, node: from, code, isUnresolved });
  };
  if (values.trace) {
    const withCauses = gate.verdict('diagnosis') === 'allow';
    const path = await followRequest(explanations, url, { from, withCauses, isLabHttp: true });
    noteSent(
      path.response?.code,
      path.hops.some(({ stage, isDropped }) => stage === 'DNS' && isDropped),
    );
    return values.json ? JSON.stringify(path) : formatPath(path, cluster.capability('architecture')?.current);
  }
  const inside = cluster.capability('inside');
  if (!inside) throw new Error('requests cannot be sent into this cluster');
  const routed = await throughRoute(typed, from, context);
  const note = (code?: number): void => explanations.latestRequest.noteResult({ to: typed, from }, code);
  const answer = await inside
    .get(routed?.url ?? typed, {
      ...(routed && { headers: { Host: routed.host } }),
      ...startAt(from),
      isLabHttp: true,
    })
    .catch((error: unknown) => {
      note();
      noteSent(undefined, error instanceof OrreryError && error.code === 'unknown-host');
      throw error;
    });
  noteSent(answer.code);
  note(answer.code);
  explanations.seenFailures.noteBody(answer.code, answer.body);
  return `HTTP ${answer.code}\n${answer.body.trimEnd()}`;
}

const startAt = (from: string | undefined): { pod?: string; node?: string } =>
  from?.includes('/') ? { pod: from } : { node: from };

/**
 * As for visitors, the host of an Ingress or HTTPRoute has the public DNS record that its owner would add.
 * Inside the cluster, a name that the cluster's DNS knows comes first, as in a trace.
 */
async function throughRoute(
  typed: string,
  from: string | undefined,
  { explanations, notify }: LabContext,
): Promise<{ url: string; host: string } | undefined> {
  if (!URL.canParse(typed)) return undefined;
  const url = new URL(typed);
  const { host, hostname } = url;
  if (isIPv4(hostname)) return undefined;
  const context = await explanations.why.investigation();
  const rules = rulesOfHost(hostname, httpRules(context.objects));
  const rule = rules.find(({ address }) => address) ?? rules[0];
  if (!rule || (from !== INTERNET && (await isInClusterDns(hostname, from, context)))) return undefined;
  const { address, owner, gateway = owner } = rule;
  if (!address)
    throw new OrreryError(
      'no-target',
      `${hostname} is a host of ${named(owner)}, but ${named(gateway)} has no address yet.`,
      {
        remedy: `Try: lab why ${kindWord(gateway.kind)}/${gateway.metadata.name} -n ${gateway.metadata.namespace}`,
      },
    );
  if (from !== INTERNET)
    notify?.(
      `${hostname} is a host of ${named(owner)}, so lab sends the request to ${address}, as curl --resolve would.`,
    );
  url.hostname = address;
  return { url: url.href, host };
}

/** A Service's name counts even if DNS is down, or cannot be asked, as on kind or with a paused clock. */
async function isInClusterDns(hostname: string, from: string | undefined, context: Investigation): Promise<boolean> {
  const { cluster, objects } = context;
  const { name, pod } = findSource(from, context);
  const diagnostics = cluster.capability('time')?.state.paused ? undefined : cluster.capability('diagnostics');
  const address = await diagnostics?.resolve(hostname, startAt(name));
  return address !== undefined || objects.get(serviceRefOf(hostname, pod?.metadata.namespace)) !== undefined;
}

function formatPath(
  { url, from, hops, causes, lacksRootCause, note, response }: RequestPath,
  architecture: Architecture | undefined,
): string {
  const lines = hops.map(
    ({ stage, summary, isDropped }, index) =>
      `${`${index + 1}`.padStart(3)}  ${titleOfStage(stage, architecture).padEnd(14)} ${isDropped ? 'Dropped: ' : ''}${summary}`,
  );
  // The body comes first, so that a long page does not push the path off the screen.
  const sections = [
    response && `HTTP ${response.code}\n${response.body}`.trimEnd(),
    [`GET ${url} from ${from}`, ...lines].join('\n'),
    note,
    formatCauses(causes, lacksRootCause ? '' : 'Root cause: '),
  ];
  return sections.filter(Boolean).join('\n\n');
}
