import { closest, closestOrLonger } from '../../../base/text/similar.ts';
import type { Service, Stored } from '../../../contracts/k8s/index.ts';
import { insertBefore, namespaceIn, remove, replace, type Command } from '../command/command.ts';
import { portOf } from '../command/images.ts';
import { faultIn, namesOf, objectsOf } from '../command/targets.ts';
import { findSubcommand } from '../command/tools.ts';
import { serviceAt, wrongPort } from './requests.ts';
import { group, type Advice, type Rules } from './rule.ts';
import { unknownComponent } from './unknown-component.ts';

/** On kind, the words are those of curl or wget. */
const REFUSED = /Connection refused|curl: \(7\)/;
const UNANSWERED = /[Tt]imed out|no answer within/;
const WRONG_ADDRESS = 'listens only on 127.0.0.1 instead of 0.0.0.0';

/** Where `lab http` looks a short name up, unless that is `default`: after -n, or else beside the sending Pod. */
const searchedNamespace = ({ line }: Command): string | undefined =>
  namespaceIn(line) ?? /^lab http \S+ ([\w-]+)\//.exec(line)?.[1];

/** Reads a URL, `service/NAME` or `service/NAMESPACE/NAME`. Only a URL chooses a port. */
function destinationOf(command: Command, address: string): { service?: Stored<Service>; port?: number } {
  const [, written, name] = /^(?:services?|svc)\/(?:([\w-]+)\/)?([\w-]+)$/i.exec(address) ?? [];
  const namespace = written ?? namespaceIn(command.line) ?? command.namespace;
  if (name) return { service: serviceAt(command, name, namespace) ?? serviceAt(command, name) };
  const [, host = '', port = 80] = /^(?:http:\/\/)?([\w.-]+)(?::(\d+))?/.exec(address) ?? [];
  return { service: serviceAt(command, host, searchedNamespace(command)), port: Number(port) };
}

async function refusedRequest(command: Command, address: string): Promise<Advice> {
  const { service, port } = destinationOf(command, address);
  const isRefused = REFUSED.test(command.output);
  const traced = {
    fix: command.line.includes('--trace') ? undefined : command.edited(command.append('--trace')),
    mayBeIntended: true,
  };
  if (!service?.spec?.ports?.length)
    return (
      isRefused && {
        ...traced,
        explanation: `Nothing accepted the connection. Usually the port is wrong, or the app ${WRONG_ADDRESS}.`,
      }
    );
  const { name } = service.metadata;
  const mistake = wrongPort(command, service, name, port);
  if (mistake) return mistake;
  if (!isRefused && !UNANSWERED.test(command.output)) return undefined;
  const next = isRefused
    ? `If it has ready Pods, the app usually uses another port than the targetPort, or ${WRONG_ADDRESS}.`
    : '--trace shows where the request stops.';
  return {
    ...traced,
    explanation: `Service ${name} exists, but the connection to it failed. ${next}`,
    cause: await faultIn(command, service),
  };
}

/** Looks for a Service among all parts of the address, however they are joined. */
function wrongAddress(command: Command, words: string): Advice {
  // A second word is the sender, unless lab has refused it as one.
  const typed = command.output.includes('no node') ? words : words.split(' ')[0]!;
  const senderNamespace = searchedNamespace(command);
  const parts = typed.replace(/^http:\/\//, '').split(/[./ ]/);
  const [first = ''] = parts;
  const services = objectsOf(command, 'Service');
  const scope = namesOf(objectsOf(command, 'Namespace')).find((one) => parts.includes(one)) ?? senderNamespace;
  const isInScope = ({ metadata }: (typeof services)[number]): boolean =>
    metadata.namespace === (scope ?? command.namespace);
  const isNamed = (name: string | undefined) => (one: (typeof services)[number]) => one.metadata.name === name;
  const deployment = objectsOf(command, 'Deployment').filter(isInScope).find(isNamed(first));
  if (deployment && !services.filter(isInScope).some(isNamed(first)))
    return {
      explanation: `Deployment ${first} has no Service of that name, so the name does not resolve. Create one with kubectl expose.`,
      fix: portOf(deployment)
        ? `kubectl expose deployment ${first}${command.namespaceFlag(scope)} --port=${portOf(deployment)}`
        : undefined,
    };
  const named = services.filter(
    isNamed(parts.find((part) => services.some(isNamed(part))) ?? closest(first, namesOf(services))),
  );
  const { name, namespace } = (named.find(isInScope) ?? named[0])?.metadata ?? {};
  const form = "lab http takes one address: a Service's name, a dot, then its namespace.";
  // This may be any host, such as example.com.
  if (!name)
    return (
      (parts.length === 1 || parts.some((part) => part === scope)) && {
        explanation: `There is no Service ${first}. ${form}`,
        fix: `kubectl get services${command.namespaceFlag(scope)}`,
      }
    );
  const rightHosts = ['', '.svc', '.svc.cluster.local'].map((suffix) => `${name}.${namespace}${suffix}`);
  if (namespace === (senderNamespace ?? 'default')) rightHosts.push(name);
  // When a right name does not resolve, the fault is in the cluster.
  if (rightHosts.includes(typed.replace(/^http:\/\//, '').split('/')[0]!)) return undefined;
  const fix = command.line.replace(` http ${typed}`, ` http ${name}.${namespace}`);
  return fix !== command.line && { explanation: `${form} Did you mean ${name}.${namespace}?`, fix };
}

function unknownLabCommand(command: Command, typed: string): Advice {
  const [word, second] = command.args;
  if (!word) return undefined;
  // The usage that `lab` printed lists its subcommands.
  const verbs = [...new Set(command.output.match(/(?<=^ {2}lab )[a-z]+/gm))];
  const meant = closestOrLonger(typed, verbs);
  const said = `lab has no command ${typed}.`;
  if (namesOf(objectsOf(command, 'Service')).includes(typed.split('.')[0]!))
    return {
      explanation: `${said} lab http fetches the page of a Service.`,
      fix: command.edited(insertBefore(word, 'http'), second?.text === 'http' && remove(second)),
    };
  if (findSubcommand('kubectl', '', typed))
    return { explanation: `${said} kubectl has.`, fix: command.edited(replace(command.program, 'kubectl')) };
  return meant
    ? { explanation: `${said} Did you mean ${meant}?`, fix: command.edited(replace(word, meant)) }
    : { explanation: said, fix: 'lab help' };
}

/** The `lab` command refused. `lab why` names objects as kubectl does, so the validator checks it. */
export const LAB: Rules = group(
  { program: 'lab', when: /^lab: /m },
  {
    'lab-unknown-command': { when: /^lab: unknown command "(.+?)"/m, say: unknownLabCommand },
    'lab-http-refused': {
      when: /^lab: (?!usage|.*(?:not known|no node|does not exist))/m,
      typed: /^lab http (?:(?:-n|--namespace)[ =]\S+ )?(?!-|(?:http:\/\/)?localhost)([^\s;&|]+)/,
      say: refusedRequest,
    },
    'lab-http-localhost': {
      typed: /^lab http (?:http:\/\/)?localhost/,
      say: 'lab http sends its request from inside the cluster. Give it a Service, as NAME.NAMESPACE.',
      fix: 'kubectl get services',
    },
    'lab-http-address': {
      when: /^lab: .*(?:not known|no node)/m,
      typed: /^lab http (?!-)((?:http:\/\/)?[\w.-]+(?:[ /][a-z][\w.-]*)?)/,
      say: wrongAddress,
    },
    'lab-unknown-component': {
      when: /^lab: There is no component named /m,
      typed: /^lab component (start|stop) /,
      say: unknownComponent,
    },
    'lab-unknown-name': {
      typed: /^lab (shell|cloud \w+) ([^\s;&|]+)/,
      say(command, verb, typed) {
        const names = namesOf(objectsOf(command, 'Node'));
        const meant = !names.includes(typed) && closestOrLonger(typed, names);
        const explanation = `There is no node ${typed}. Did you mean ${meant}?`;
        return meant && { explanation, fix: command.line.replace(`${verb} ${typed}`, `${verb} ${meant}`) };
      },
    },
  },
);
