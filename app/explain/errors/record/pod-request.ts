// Finds the lookup or connection that a command made inside the cluster, and says where it stopped.
import type { OwnRequest } from '../../../cluster/visitors.ts';
import { refOf } from '../../objects/object-source.ts';
import { FIRST_ERROR_CODE } from '../../traffic/outcome.ts';
import { drawRequest } from '../../traffic/own-request.ts';
import { faultOnly, rootOf } from '../../why/finding.ts';
import type { Command } from '../command/command.ts';
import { askWhy, namesPod } from '../command/targets.ts';
import { ENTERS_POD, SYMPTOMS, symptomSentence, wrongDestination, type Symptom } from '../rules/requests.ts';
import type { Advice } from '../rules/rule.ts';
import { bothEnds } from '../wording.ts';
import { hasName, isSilent, startsClients, type Run } from './evidence.ts';

/** What the client itself noticed. Undefined if nothing has failed. */
function symptomOf({ lookup, connections: [first], code, http, isOver }: OwnRequest): Symptom | undefined {
  if (code !== undefined) return code >= FIRST_ERROR_CODE ? 'status' : undefined;
  if (!first) {
    const isUnderWay = !isOver && lookup?.connection.outcome === 'connected';
    return lookup?.answer || isUnderWay ? undefined : 'lookup';
  }
  if (first.outcome === 'connected') return http && isOver ? 'silence' : undefined;
  return first.outcome === 'refused' || first.outcome === 'no-endpoints' ? 'refusal' : 'silence';
}

/** A lookup tool asks for the name with the suffixes of the Pod's search list. */
function typedHost({ line, output }: Command, { host, client, isLabHttp }: OwnRequest): string | undefined {
  const bare = host.replace(`.${client?.metadata.namespace}.svc.cluster.local`, '');
  const names = [host, bare, host.replace(/(\.svc)?\.cluster\.local$/, '')];
  if (isLabHttp && / (?:services?|svc)\//.test(line) && hasName(line, host.split('.')[0]!)) return host;
  return (
    names.find((name) => hasName(line.replace(/^.*? -- /, ''), name)) ?? names.find((name) => hasName(output, name))
  );
}

function isSender(command: Command, request: OwnRequest, { isTimed }: Run): boolean {
  const { client, node, isLabHttp } = request;
  const [first, , from] = command.args;
  if (command.name === 'lab' && first?.text === 'http') {
    const isChosen = from && !from.text.startsWith('-');
    return !!isLabHttp && (isChosen ? hasName(from.text, client?.metadata.name ?? node ?? 'internet') : !client);
  }
  if (!client || isLabHttp) return false;
  if (!command.tool) return startsClients(command) && !isSilent(command) && !!typedHost(command, request);
  if (!ENTERS_POD.test(command.name)) return false;
  // The words do not say which Pod a variable or a Service stands for.
  if (/\$|^(?:services?|svc)\//.test(first?.text ?? '')) return !!typedHost(command, request);
  return namesPod(command, client.metadata) && (isTimed || !!typedHost(command, request));
}

function hasOtherPort({ line }: Command, { host, port }: OwnRequest): boolean {
  const typed = [...line.matchAll(/([\w.-]+)[: ](\d+)(?![\w.>])/g)].filter(([, name]) => name === host);
  return !!port && typed.length > 0 && typed.every(([, , number]) => Number(number) !== port);
}

function isItsFailure(command: Command, request: OwnRequest, { isRunning, hasSucceeded }: Run): boolean {
  const symptom = symptomOf(request);
  if (!symptom) return false;
  const { output } = command;
  const isOtherStatus = symptom === 'status' && !hasName(output, String(request.code));
  if (SYMPTOMS[symptom].test(output) && !isOtherStatus) return true;
  if (hasSucceeded || !typedHost(command, request)) return false;
  if (isRunning) return !request.isOver;
  // A client's own time limit can also end a lookup.
  return isSilent(command) || (symptom === 'lookup' && !request.lookup?.code && SYMPTOMS.silence.test(output));
}

function failedRequest(command: Command, run: Run): OwnRequest | undefined {
  const sent = command.around.record.inCluster.filter(
    (one) => isSender(command, one, run) && !hasOtherPort(command, one),
  );
  const named = sent.filter((one) => typedHost(command, one));
  // If the line spells an address out, a request to another one is not its own.
  const isSpelledOut = command.args[0]?.text === 'http' || /:\/\/\w/.test(command.line);
  const candidates = run.isRunning ? sent.slice(-1) : named.length > 0 || isSpelledOut ? named : sent;
  const latestByHost = new Map(candidates.map((one) => [one.host, one]));
  return [...latestByHost.values()].findLast((one) => isItsFailure(command, one, run));
}

export async function failedPodRequest(command: Command, run: Run): Promise<Advice> {
  const request = failedRequest(command, run);
  if (!request) return undefined;
  const { around } = command;
  const { client, port, code, lookup, connections, isLabHttp } = request;
  const attempt = {
    sender: client ? `Pod ${client.metadata.name}` : 'lab http',
    namespace: client?.metadata.namespace ?? 'default',
    host: typedHost(command, request) ?? request.host,
    symptom: symptomOf(request)!,
    port,
    code,
  };
  const isDnsSilent = attempt.symptom === 'lookup' && lookup && !lookup.code;
  const context = around.investigate();
  const drawn = context && drawRequest(request, context);
  // The rules know the forms of an address that only `lab http` takes.
  if (isLabHttp && attempt.symptom === 'lookup' && !drawn?.asked) return undefined;
  const mistake = !isDnsSilent && wrongDestination(command, attempt);
  if (mistake) return mistake;
  const finding = drawn && (await around.examine(drawn.explain));
  const places = [drawn?.asked, connections.at(-1)?.pod].flatMap((object) => (object ? refOf(object) : []));
  const root = finding && rootOf(finding);
  const faulty = places.find((place) => {
    const fault = faultOnly(context?.follow(place));
    return fault && rootOf(fault).object?.name === root?.object?.name;
  });
  const isUnexplained = root?.state === 'unknown';
  const traced = isLabHttp && !command.line.includes('--trace') ? command.edited(command.append('--trace')) : undefined;
  const look = (isUnexplained ? root.commands?.[0] : undefined) ?? traced;
  return {
    explanation: symptomSentence(attempt),
    // The record is sure of the place, also where Why finds no cause for it.
    cause: isUnexplained ? finding?.summary : bothEnds(finding),
    fix: faulty ? askWhy(command, faulty) : look,
  };
}
