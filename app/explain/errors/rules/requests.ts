// A lookup or connection from a Pod failed. The record says where; without one, the command and its output must.
import { closest } from '../../../base/text/similar.ts';
import type { Pod, Service, Stored } from '../../../contracts/k8s/index.ts';
import { refOf } from '../../objects/object-source.ts';
import { serviceRefOf } from '../../objects/routes.ts';
import { listeningOn, unmappedPort } from '../../why/causes/ports.ts';
import { replace, type Command } from '../command/command.ts';
import { askWhy, faultIn, namesOf, objectsOf, podsOf, targetObject } from '../command/targets.ts';
import { listOf } from '../wording.ts';
import { group, type Advice, type Rules } from './rule.ts';

export const ENTERS_POD = /^kubectl (exec|run|attach|debug)$/;

/** How clients word each failure. */
export const SYMPTOMS = {
  lookup:
    /bad address|(?:not|n't|unable to) (?:resolve|translate)|Resolving timed out|NXDOMAIN|SERVFAIL|no servers could be|not known|name resolution|Unknown (?:\w+ )?server host/i,
  silence:
    /timed out|timeout (?:was|expired)|no answer|no response|No route to host|unreachable|100% packet loss|Empty reply|reset by peer|\(11[03]\)/i,
  refusal: /Connection refused|Failed to connect|(?:not|n't) connect|no response/i,
  status: /(?:HTTP\S*|error:?|<title>) ?[45]\d\d\b/i,
};
export type Symptom = keyof typeof SYMPTOMS;

interface Attempt {
  readonly sender: string;
  /** The sender's. */
  readonly namespace: string;
  readonly host: string;
  readonly port?: number | undefined;
  readonly symptom: Symptom;
  readonly code?: number | undefined;
}

/** Only what the client saw, so that it gives no fault away. */
export function symptomSentence({ sender, host, port, symptom, code }: Attempt): string {
  const address = port ? `${host}:${port}` : host;
  if (symptom === 'lookup') return `${sender} could not look up the name ${host}.`;
  const meaning = code === 404 ? ', which means that the server has nothing for this host and path' : '';
  if (symptom === 'status')
    return `The connection from ${sender} to ${address} works. The answer was HTTP ${code}${meaning}.`;
  return `The request from ${sender} to ${address} ${symptom === 'refusal' ? 'was refused' : 'got no answer'}.`;
}

export function serviceAt({ around }: Command, host: string, namespace?: string): Stored<Service> | undefined {
  const byAddress = around.objects.list<Service>('Service').find(({ spec }) => spec?.clusterIP === host);
  return byAddress ?? around.objects.get<Service>(serviceRefOf(host, namespace));
}

/** The command with another address, if exactly one of the container's words has the typed one. */
function readdressed(command: Command, typed: string, meant: string): string | undefined {
  const partsOf = (text: string): string[] => text.split(typed.includes(':') ? /([^\w.:-])/ : /([^\w.-])/);
  const [word, another] = command.rest.slice(2).filter(({ raw }) => partsOf(raw).includes(typed));
  // Without --rm, the Pod's name is taken now.
  if (!word || another || (command.verb === 'run' && !command.flag('rm'))) return undefined;
  const parts = partsOf(word.raw).map((part) => (part === typed ? meant : part));
  return command.edited(replace(word, parts.join('')));
}

function unknownName(command: Command, { sender, host, namespace: home }: Attempt): Advice {
  const { name, namespace = home } = serviceRefOf(host, home);
  const namespaces = namesOf(objectsOf(command, 'Namespace'));
  const services = objectsOf(command, 'Service');
  const [twin, ...moreTwins] = services.filter(({ metadata }) => metadata.name === name);
  // It may be any host, such as example.com.
  if (!namespaces.includes(namespace) && !(twin && closest(namespace, namespaces))) return undefined;
  const said = `${sender} could not look up ${host}: there is no Service ${name} in namespace ${namespace}.`;
  const list = `kubectl get services${twin ? ' -A' : command.namespaceFlag(namespace)}`;
  const instead = (meant: string, remark: string): Advice => ({
    explanation: `${said} ${remark}`,
    fix: readdressed(command, host, meant) ?? list,
  });
  const namesHere = (kind: string): string[] => namesOf(command.around.objects.list(kind, namespace));
  const unexposed = ['Deployment', 'Pod'].find((kind) => namesHere(kind).includes(name));
  if (unexposed)
    return {
      explanation: `${said} The name of a ${unexposed} is not in DNS. Use the name of its Service, or create one with kubectl expose.`,
      fix: list,
    };
  if (moreTwins.length > 0)
    return { explanation: `${said} Other namespaces have one: write ${name}.NAMESPACE.`, fix: list };
  if (twin) {
    const meant = `${name}.${twin.metadata.namespace}${SKIPS_SEARCH_LIST.test(command.line) ? '.svc.cluster.local' : ''}`;
    return instead(meant, `The one in namespace ${twin.metadata.namespace} is called ${meant} from here.`);
  }
  const similar = closest(name, namesHere('Service'));
  return similar ? instead(host.replace(name, similar), `Did you mean ${similar}?`) : { explanation: said, fix: list };
}

/** dig uses no search list unless it is told to, and BusyBox's nslookup none for a name with a dot. */
const SKIPS_SEARCH_LIST = /\b(?:dig|nslookup) /;

function incompleteName(command: Command, { host }: Attempt, { metadata }: Stored<Service>): Advice {
  const short = `${metadata.name}.${metadata.namespace}`;
  const full = `${short}.svc.cluster.local`;
  const isMisspelled = host.startsWith(`${short}.svc.`) && host.replace(/\.$/, '') !== full;
  const isAskedAsTyped = host !== full && host.startsWith(short) && command.output.includes(`can't find ${host}: `);
  const remark = isMisspelled
    ? `DNS does not know ${host}.`
    : "BusyBox's nslookup does not complete a name that has a dot.";
  return (
    (isMisspelled || isAskedAsTyped) && {
      explanation: `${remark} The full name of this Service is ${full}.`,
      fix: readdressed(command, host, full),
    }
  );
}

/** A mistake in the address, as opposed to a fault in the cluster. */
export function wrongDestination(command: Command, attempt: Attempt): Advice {
  const { host, port, symptom } = attempt;
  const service = serviceAt(command, host, attempt.namespace);
  if (symptom === 'lookup') return service ? incompleteName(command, attempt, service) : unknownName(command, attempt);
  const { clusterIP = 'None' } = service?.spec ?? {};
  if (!service || symptom === 'status') return undefined;
  if (clusterIP === 'None') {
    const context = command.around.investigate();
    const cause = context && unmappedPort(service, port, context)?.summary;
    return cause && { explanation: symptomSentence(attempt), cause };
  }
  if (command.output.includes('100% packet loss'))
    return `Service ${service.metadata.name} forwards only its own ports, so it does not answer ping even when it works. Test it with wget, curl or nc.`;
  return wrongPort(command, service, host, port);
}

export function wrongPort(command: Command, service: Stored<Service>, host: string, port: number | undefined): Advice {
  const { name, namespace } = service.metadata;
  const ports = service.spec?.ports ?? [];
  if (!port || ports.some((one) => one.port === port)) return undefined;
  const field = (['targetPort', 'nodePort'] as const).find((key) => ports.some((one) => one[key] === port));
  const remark = field
    ? ` ${port} is its ${field}, which is for the address of a ${field === 'nodePort' ? 'node' : 'Pod'}.`
    : '';
  const corrected =
    ports.length === 1 ? readdressed(command, `${host}:${port}`, `${host}:${ports[0]!.port}`) : undefined;
  return {
    explanation: `This request went to port ${port}, and Service ${name} has port ${listOf(ports.map((one) => String(one.port)))}.${remark}`,
    fix: corrected ?? `kubectl get service ${name}${command.namespaceFlag(namespace)}`,
  };
}

/** Where a client's message, or else its arguments, name the server. */
const ADDRESSES = [
  /(?:bad address '|resolve host: |host name ")(?<host>[\w.-]+)/,
  /(?:Failed to connect to|Redis at) (?<host>[\w.-]+)(?: port |:)(?<port>\d+)/,
  / -- .*\b(?<scheme>https?):\/\/(?<host>[\w.-]+)(?::(?<port>\d+))?/,
  / -- .* -h ?(?<host>[\w.-]+)/,
  / -- (?:curl|wget|nc|ping|telnet|nslookup)(?: -\S*| \d+)* (?<host>[a-z][\w.-]*|\d+\.[\d.]+)(?:[: ](?<port>\d+))?/,
];

async function unrecordedRequest(command: Command): Promise<Advice> {
  const { line, output, around, namespace } = command;
  const address = ADDRESSES.map((pattern) => pattern.exec(`${output}\n${line}`)?.groups).find(Boolean);
  const symptom = (['lookup', 'silence', 'refusal'] as const).find((one) => SYMPTOMS[one].test(output));
  const { host, scheme, port = scheme === 'http' ? 80 : undefined } = address ?? {};
  if (!host || !symptom || !ENTERS_POD.test(command.name)) return undefined;
  if (/^Name:\s/m.test(output))
    return `${host} does resolve. The errors are about the other suffixes that nslookup tried.`;
  const [pod] = podsOf(command, targetObject(command));
  const sender = `Pod ${pod?.metadata.name ?? command.args[0]?.text}`;
  const attempt = { sender, namespace, host, symptom, port: port ? Number(port) : undefined };
  const explanation = symptomSentence(attempt);
  if (/^(localhost|127\.0\.0\.1)$/.test(host)) {
    const context = around.investigate();
    return {
      explanation: `${explanation} In a container, ${host} is its own Pod. Check the port, or use the name of a Service to reach another Pod.`,
      cause: context && pod && listeningOn(pod as Stored<Pod>, context),
    };
  }
  const service = symptom === 'lookup' ? undefined : serviceAt(command, host, namespace);
  const cause = await faultIn(command, service);
  return (
    wrongDestination(command, attempt) || {
      explanation,
      cause,
      fix: service && cause && askWhy(command, refOf(service)),
    }
  );
}

export const REQUESTS: Rules = group(
  { program: 'kubectl', mayBeIntended: true },
  {
    'request-from-pod': { when: /^(?:command terminated with|pod \S+ terminated)/m, say: unrecordedRequest },
    'proxy-without-endpoints': {
      when: /no endpoints available for service|error trying to reach service/,
      typed: /namespaces\/([\w-]+)\/services\/(?:https?:)?([\w-]+)/,
      say: async (command, namespace, name) => ({
        explanation: `The API server passes this request on to Service ${name}, and reached no Pod behind it.`,
        cause: await faultIn(command, serviceAt(command, name, namespace)),
      }),
    },
  },
);
