import { isIPv4 } from 'node:net';
import type { LabCommand, LabContext } from './command.ts';
import { parseFlags } from './flags.ts';
import { resolveHttpTarget } from './http-target.ts';
import { formatCauses } from './why-command.ts';
import type { Architecture } from '../contracts/explain/architecture.ts';
import type { RequestPath } from '../contracts/explain/request-path.ts';
import { followRequest } from '../explain/request/follow.ts';
import { addressOfHost, httpRules } from '../explain/request/http-rules.ts';
import { INTERNET } from '../explain/request/source.ts';
import { titleOfStage } from '../shared/diagram/architecture.ts';

const USAGE = 'usage: lab http URL [FROM] [--trace [--json]]';
const OPTIONS = { trace: { type: 'boolean' }, json: { type: 'boolean' } } as const;

export const httpCommand: LabCommand = {
  section: 'understand',
  usage: ['lab http URL [FROM] [--trace]      Send a GET from a node, NAMESPACE/POD or internet'],
  usageOnRealCluster: ['lab http URL [FROM] [--trace]      Send a GET from a node or NAMESPACE/POD'],
  needs: 'inside',
  assistance: (args) => (args.includes('--trace') ? 'insight' : 'tool'),
  run: sendRequest,
};

/** `lab http`. With `--trace`, a dropped request is an answer and not a failure. */
async function sendRequest(args: readonly string[], { cluster, explanations, gate }: LabContext): Promise<string> {
  const { values, positionals } = parseFlags(args, OPTIONS, USAGE);
  const [to, sender] = positionals;
  if (to === undefined || (values.json && !values.trace)) throw new Error(USAGE);
  const { url, from } = await resolveHttpTarget(to, sender, explanations);
  explanations.journeys.noteRequest();
  const typed = /^https?:/.test(url) ? url : `http://${url}`;
  // A real cluster observes no request by itself.
  const noteSent = (): void => {
    if (URL.canParse(typed)) explanations.sentRequests.add({ host: new URL(typed).hostname, node: from });
  };
  if (values.trace) {
    const withCauses = gate.verdict('diagnosis') === 'allow';
    const path = await followRequest(explanations, url, { from, withCauses, isLabHttp: true });
    noteSent();
    return values.json ? JSON.stringify(path) : formatPath(path, cluster.capability('architecture')?.current);
  }
  const inside = cluster.capability('inside');
  if (!inside) throw new Error('requests cannot be sent into this cluster');
  const routed = from === INTERNET ? await throughRoute(typed, explanations) : undefined;
  const note = (code?: number): void => explanations.latestRequest.noteResult({ to: typed, from }, code);
  const answer = await inside
    .get(routed?.url ?? typed, {
      ...(routed && { headers: { Host: routed.host } }),
      ...(from?.includes('/') ? { pod: from } : { node: from }),
      isLabHttp: true,
    })
    .catch((error: unknown) => {
      note();
      throw error;
    })
    .finally(noteSent);
  note(answer.code);
  return `HTTP ${answer.code}\n${answer.body.trimEnd()}`;
}

/** As for visitors, the host of an Ingress or HTTPRoute has the public DNS record that its owner would add. */
async function throughRoute(
  typed: string,
  { why }: LabContext['explanations'],
): Promise<{ url: string; host: string } | undefined> {
  if (!URL.canParse(typed)) return undefined;
  const url = new URL(typed);
  const { host, hostname } = url;
  if (isIPv4(hostname)) return undefined;
  const address = addressOfHost(hostname, httpRules((await why.investigation()).objects));
  if (!address) return undefined;
  url.hostname = address;
  return { url: url.href, host };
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
