// Finds the API request of a command that failed, and says at which gate or call it stopped.
import type { GateStop } from '../../../contracts/trace/gates.ts';
import { detailOf, outcomeSentence, shownCall } from '../../journey/call-hops.ts';
import { refusalOf, refusalSentence } from '../../journey/refusal.ts';
import { nameOf } from '../../journey/words.ts';
import type { ApiExchange } from '../../request/recent-requests.ts';
import type { Command } from '../command/command.ts';
import { askWhy, namesPod } from '../command/targets.ts';
import { ACCESS, notLoggedIn, UNAUTHORIZED } from '../rules/access.ts';
import { CALLS, KUBELET_REFUSAL, kubeletFailed } from '../rules/calls.ts';
import { apply, type Advice, type Rules } from '../rules/rule.ts';
import { bothEnds } from '../wording.ts';
import { hasName, isSilent, startsClients, type Run } from './evidence.ts';

const stopOf = ({ response }: ApiExchange): GateStop | undefined => response?.detail?.['stop'] as GateStop | undefined;
const messageOf = ({ response }: ApiExchange): string => (response?.detail?.['message'] as string | undefined) ?? '';

function hasStoppedAtCall({ call, response }: ApiExchange): boolean {
  if (!call) return false;
  const { outcome = '', purpose } = detailOf(call);
  if (['answered', 'allowed', 'patched'].includes(outcome)) return false;
  // With failurePolicy: Ignore, a request goes on after a failed call.
  return purpose !== 'review' || !response || /\bwebhook "/.test(String(response.detail?.['message']));
}

function mayHaveSent(command: Command, { request: { client } }: ApiExchange): boolean {
  if (startsClients(command)) return true;
  return client?.command ? client.command === command.name : client?.program === (command.tool ?? command.program.text);
}

function namesTarget(command: Command, { request: { object } }: ApiExchange): boolean {
  if (!object) return true;
  const isNamespaceTyped = command.tool === 'kubectl' && !command.flag('filename', 'kustomize', 'raw');
  const isNamespaced = object.namespace && object.resource !== 'namespaces';
  if (isNamespaceTyped && isNamespaced && object.namespace !== command.namespace) return false;
  return hasName(`${command.line} ${command.output}`, object.name) || namesPod(command, object);
}

function showsError({ output }: Command, exchange: ApiExchange): boolean {
  // Clients word a 401 themselves.
  if (stopOf(exchange)?.gate === 'authentication') return UNAUTHORIZED.test(output) && !KUBELET_REFUSAL.test(output);
  const message = messageOf(exchange).replace(/…$/, '');
  if (message) return output.replaceAll(/\\+"/g, '"').includes(message);
  return exchange.call?.label === 'denied' && (UNAUTHORIZED.test(output) || KUBELET_REFUSAL.test(output));
}

function areOfOneClient(exchanges: readonly ApiExchange[]): boolean {
  const sessions = new Set(exchanges.flatMap(({ request }) => request.client?.session ?? []));
  const users = new Set(exchanges.map(({ request }) => request.detail?.['user']));
  return sessions.size <= 1 && users.size === 1;
}

function failedExchange(command: Command, { isTimed }: Run): ApiExchange | undefined {
  const sent = command.around.record.toApi.filter((one) => mayHaveSent(command, one));
  const stopped = sent.filter((one) => stopOf(one) ?? hasStoppedAtCall(one));
  const shown = stopped.findLast((one) => namesTarget(command, one) && showsError(command, one));
  if (shown) return shown;
  // Without an error to compare, no other client may come into question, and this one must have got no further.
  const isSure = isTimed && isSilent(command) && !startsClients(command) && areOfOneClient(sent);
  return isSure ? stopped.find((one) => one === sent.at(-1)) : undefined;
}

/** The rules get the server's own message, without whatever else the command printed. */
async function byMessage(rules: Rules, command: Command, exchange: ApiExchange): Promise<Advice> {
  const refused = command.withOutput(messageOf(exchange));
  for (const rule of Object.values(rules)) {
    const help = !rule.isGeneral && rule.when.test(refused.output) && (await apply(rule, refused));
    if (help) return help;
  }
  return undefined;
}

async function stoppedAtCall(command: Command, exchange: ApiExchange): Promise<Advice> {
  const { callee, outcome } = shownCall(exchange.call!);
  const [type, place = '', name] = callee.split('/');
  if (type === 'kubelet') return kubeletFailed(command, place, outcome);
  const known = await byMessage(CALLS, command, exchange);
  if (known) return known;
  const explanation = outcome
    ? `The API server needs another server for this request. ${outcomeSentence(outcome, callee, 'this object')}`
    : `The API server called ${nameOf(callee)} about this request, and has had no answer.`;
  if (!name) return explanation;
  const server = { kind: type === 'pod' ? 'Pod' : 'Service', namespace: place, name };
  const cause = bothEnds(await command.around.examine((context) => context.follow(server)));
  return { explanation, cause, fix: cause && askWhy(command, server) };
}

export async function failedApiRequest(command: Command, run: Run): Promise<Advice> {
  const exchange = run.hasSucceeded ? undefined : failedExchange(command, run);
  if (!exchange) return undefined;
  if (hasStoppedAtCall(exchange)) return stoppedAtCall(command, exchange);
  const { gate, credential } = stopOf(exchange)!;
  if (gate === 'authentication') return notLoggedIn(command, credential);
  const refusal = refusalOf(exchange.request, exchange.response!)!;
  // Admission also reports a missing namespace, which the validator can correct.
  if (refusal.code === 404) return undefined;
  return (await byMessage(ACCESS, command, exchange)) ?? { explanation: refusalSentence(refusal), topic: 'forbidden' };
}
