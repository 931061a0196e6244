import { closest, closestOrLonger } from '../../../base/text/similar.ts';
import type { CommandHelp } from '../../../contracts/explain/command-help.ts';
import { kindWord } from '../../../contracts/explain/kubectl.ts';
import type { Service } from '../../../contracts/k8s/index.ts';
import { findKind } from '../../objects/kinds.ts';
import type { Word } from '../command-line.ts';
import { insertBefore, remove, replace, type Failure, type Rule } from '../failure.ts';
import { portOf } from '../images.ts';
import { namesOf, objectNamed, WORKLOADS } from '../targets.ts';
import { findSubcommand } from '../tools.ts';
import { listOf, withArticle } from '../wording.ts';

/** `lab why pod/web`, where the name, the kind or the namespace is wrong. */
function missingTargetOfWhy(failure: Failure, word: Word): CommandHelp | undefined {
  const [, kind, name, namespace] =
    /^lab: (\w+) (\S+) does not exist in namespace (\S+)\.$/m.exec(failure.output) ?? [];
  if (!kind || !name || !namespace) return undefined;
  const { objects } = failure.around;
  const here = (ofKind: string): string[] => namesOf(objects.list(ofKind, namespace));
  const inScope = failure.namespaceFlag(namespace);
  const otherKind = ['Pod', ...WORKLOADS, 'CronJob'].find((one) => here(one).includes(name));
  if (otherKind)
    return {
      explanation: `${name} is ${withArticle(otherKind)}, not ${withArticle(kind)}.`,
      fix: failure.edited(replace(word, `${kindWord(otherKind)}/${name}`)),
    };
  const home = objects.list(kind).find(({ metadata }) => metadata.name === name)?.metadata.namespace;
  if (home)
    return {
      explanation: `${kind} ${name} is in namespace ${home}, not in ${namespace}.`,
      fix: `lab why ${word.raw}${failure.namespaceFlag(home)}`,
    };
  const meant = closest(name, here(kind));
  if (meant)
    return {
      explanation: `There is no ${kind} ${name}. Did you mean ${meant}?`,
      fix: failure.edited(replace(word, `${kindWord(kind)}/${meant}`)),
    };
  if (here(kind).length === 0) return undefined;
  return {
    explanation: `There is no ${kind} ${name}. Namespace ${namespace} has ${listOf(here(kind))}.`,
    fix: `kubectl get ${kindWord(kind)}${inScope}`,
  };
}

/** `lab http web.default.svc.cluster`: the Service and the namespace are right, and the rest is not. */
function domainOfHttp(failure: Failure, word: Word): CommandHelp | undefined {
  const [, name = '', namespace = '', rest = ''] = /^(?:http:\/\/)?([\w-]+)\.([\w-]+)(\.[\w.-]*)/.exec(word.text) ?? [];
  if (!failure.output.includes('not known') || /^\.svc(\.cluster\.local\.?)?$/.test(rest)) return undefined;
  if (!name || !namesOf(failure.around.objects.list('Service', namespace)).includes(name)) return undefined;
  const short = `${name}.${namespace}`;
  return {
    explanation: `The name of this Service is ${short}, or in full ${short}.svc.cluster.local.`,
    fix: failure.edited(replace(word, word.raw.replace(short + rest, short))),
  };
}

/** `lab http default.web`, `lab http svc/web`: one part of the address is a Service, but not the first. */
function serviceInAddress(failure: Failure, word: Word): CommandHelp | undefined {
  const [first = '', ...parts] = word.text.replace(/^http:\/\//, '').split(/[./]/);
  const isPrefix = /^(www|svc|services?)$/.test(first) || objectNamed(failure, first, ['Namespace']);
  const services = failure.around.objects.list('Service');
  if (!isPrefix || !failure.output.includes('not known') || namesOf(services).includes(first)) return undefined;
  const { name, namespace } = services.find(({ metadata }) => metadata.name === parts[0])?.metadata ?? {};
  if (!name) return undefined;
  return {
    explanation: "The address is the Service's name, a dot, then its namespace.",
    fix: failure.edited(replace(word, `${name}.${namespace}`)),
  };
}

/** `lab why web` */
function targetOfWhy(failure: Failure, first: Word): CommandHelp | undefined {
  const [, unknown] = /no resource type "(.+?)"/.exec(failure.output) ?? [];
  const kinds = failure.around.kinds.flatMap(({ kind, resource }) => [kind.toLowerCase(), resource]);
  const meant = unknown && first.text.includes('/') ? closest(unknown, kinds) : undefined;
  if (unknown && meant)
    return {
      explanation: `There is no kind ${unknown}. Did you mean ${meant}?`,
      fix: failure.edited(replace(first, first.raw.replace(unknown, meant))),
    };
  if (unknown && !objectNamed(failure, first.text))
    return { explanation: `${unknown} is not a kind of object. lab why takes KIND/NAME, such as deployment/web.` };
  if (first.text.includes('/')) return missingTargetOfWhy(failure, first);
  const explanation = 'lab why takes one object as KIND/NAME, with a slash.';
  const [, dotted = ''] = /^(\w+)[.:][\w-]+$/.exec(first.text) ?? [];
  if (findKind(failure.around.kinds, dotted))
    return { explanation, fix: failure.edited(replace(first, first.raw.replace(/[.:]/, '/'))) };
  const kind = objectNamed(failure, first.text)?.kind;
  const next = failure.argAfter(first);
  const type = next && findKind(failure.around.kinds, next.text) ? next : undefined;
  return kind
    ? {
        explanation,
        fix: failure.edited(
          replace(first, `${kindWord(kind)}/${first.raw}`, type ?? (next?.text.startsWith('-') ? undefined : next)),
        ),
      }
    : undefined;
}

/** The Service and its port exist, so the request stopped further on. */
function refusedBehind(failure: Failure, { metadata, spec }: Service, port: number): CommandHelp | undefined {
  const { objects, mayDiagnose } = failure.around;
  if (!failure.output.includes('Connection refused')) return undefined;
  const help = { fix: failure.edited(failure.append('--trace')), mayBeIntended: true };
  const said = `Service ${metadata?.name} exists, but nothing behind it accepted the connection.`;
  const selector = Object.entries(spec?.selector ?? {});
  const pods = objects
    .list('Pod', metadata?.namespace)
    .filter((pod) => selector.every(([key, value]) => pod.metadata.labels?.[key] === value));
  const target = spec?.ports?.find((one) => one.port === port)?.targetPort;
  const usual = portOf(pods[0]);
  if (mayDiagnose && selector.length > 0 && pods.length === 0)
    return { ...help, explanation: `${said} No Pod has the labels that it selects.` };
  if (mayDiagnose && selector.length > 0 && usual && typeof target === 'number' && target !== usual)
    return { ...help, explanation: `${said} It forwards to port ${target}, and its Pods use port ${usual}.` };
  return { ...help, explanation: `${said} --trace shows where the request stops.` };
}

/** Why `lab http NAME.NAMESPACE` got no page. */
function addressOfHttp(failure: Failure, word: Word): CommandHelp | undefined {
  const [, name = '', namespace, port] =
    /^(?:http:\/\/)?([a-z][\w-]*)(?:\.([\w-]+))?(?::(\d+))?(?:\/|$)/.exec(word.text) ?? [];
  const { objects, kubeconfig } = failure.around;
  const scope = namespace ?? kubeconfig.namespace;
  if (!name) return undefined;
  if (name === 'localhost')
    return {
      explanation: 'lab http sends its request from inside the cluster. Give it a Service, as NAME.NAMESPACE.',
      fix: 'kubectl get services',
    };
  if (!objectNamed(failure, scope, ['Namespace'])) {
    // Without a Service of that name, this may be any host, such as example.com.
    const home = objects.list('Service').find(({ metadata }) => metadata.name === name)?.metadata.namespace;
    if (!home || !failure.output.includes('not known')) return undefined;
    return {
      explanation: `There is no namespace ${scope}. Service ${name} is in namespace ${home}.`,
      fix: failure.edited(replace(word, word.raw.replace(`${name}.${scope}`, `${name}.${home}`))),
    };
  }
  const services = objects.list<Service>('Service', scope);
  const service = services.find(({ metadata }) => metadata.name === name);
  const inScope = failure.namespaceFlag(scope);
  if (service) {
    const ports = service.spec?.ports?.map((one) => String(one.port)) ?? [];
    if (ports.length === 0) return undefined;
    if (ports.includes(port ?? '80')) return refusedBehind(failure, service, Number(port ?? 80));
    return {
      explanation: `This request went to port ${port ?? 80}, and Service ${name} has port ${listOf(ports)}.`,
      fix: `kubectl get service ${name}${inScope}`,
    };
  }
  const elsewhere = objects.list('Service').find(({ metadata }) => metadata.name === name)?.metadata.namespace;
  if (elsewhere && !objects.list('Deployment', scope).some(({ metadata }) => metadata.name === name))
    return {
      explanation: `Service ${name} is in namespace ${elsewhere}, not in ${scope}.`,
      fix: failure.edited(
        replace(word, word.raw.replace(namespace ? `${name}.${namespace}` : name, `${name}.${elsewhere}`)),
      ),
    };
  if (objects.list('Pod', scope).some(({ metadata }) => metadata.name === name))
    return {
      explanation: `${name} is a Pod. Only a Service has a name that resolves.`,
      fix: `kubectl get services${inScope}`,
    };
  const meant = closest(name, namesOf(services));
  if (meant)
    return {
      explanation: `There is no Service ${name}. Did you mean ${meant}?`,
      fix: failure.edited(replace(word, word.raw.replace(name, meant))),
    };
  const deployment = objects.list('Deployment', scope).find(({ metadata }) => metadata.name === name);
  const usual = portOf(deployment);
  if (deployment)
    return {
      explanation: `Deployment ${name} has no Service of that name, so the name does not resolve. Create one with kubectl expose.`,
      fix: usual ? `kubectl expose deployment ${name}${inScope} --port=${usual}` : undefined,
    };
  return { explanation: `There is no Service ${name} in namespace ${scope}.`, fix: `kubectl get services${inScope}` };
}

export const labCommand: Rule[] = [
  {
    when: /^HTTP 404/,
    typed: /^lab http /,
    program: 'shell',
    explainsSuccess: true,
    explain(failure) {
      const word = failure.call.args[1];
      const [, host, path = ''] = /^(?:http:\/\/)?([\w-]+)\/([\w-]+)$/.exec(word?.text ?? '') ?? [];
      if (!word || !objectNamed(failure, path, ['Namespace'])) return undefined;
      return {
        explanation: `After a slash, ${path} is a path on the web server. A dot joins a Service and its namespace.`,
        fix: failure.edited(replace(word, `${host}.${path}`)),
      };
    },
  },
  {
    when: /^lab: /m,
    program: 'shell',
    explain(failure) {
      const { call, around, output } = failure;
      const [verb, second, third] = call.args;
      if (failure.program.text !== 'lab' || !verb) return undefined;
      if (second?.text === verb.text)
        return { explanation: `The command has ${verb.text} twice.`, fix: failure.edited(remove(second)) };
      if (second && /^(http|why)$/.test(second.text) && output.includes('unknown command'))
        return {
          explanation: `${second.text} comes right after lab.`,
          fix: failure.edited(replace(verb, second.raw), replace(second, verb.raw)),
        };
      if (verb.text === 'why' && second) return targetOfWhy(failure, second);
      const isNamespace = third && objectNamed(failure, third.text, ['Namespace']);
      if (verb.text === 'http' && second && isNamespace && !second.text.includes('.') && output.includes('no node'))
        return {
          explanation: `A dot joins a Service and its namespace. After a space, ${third.text} is read as a node.`,
          fix: failure.edited(replace(second, `${second.raw}.${third.raw}`, third)),
        };
      if (
        verb.text === 'http' &&
        third &&
        !/^get$/i.test(second?.text ?? '') &&
        output.includes('no node') &&
        !closest(third.text, namesOf(around.objects.list('Node')))
      )
        return { explanation: `lab http takes one address. It read ${third.text} as the node that sends the request.` };
      const host = verb.text.replace(/^http:\/\//, '').split(/[.:/]/)[0] ?? '';
      if (output.includes('unknown command') && namesOf(around.objects.list('Service')).includes(host))
        return {
          explanation: `${host} is a Service. The command that fetches its page is lab http.`,
          fix: failure.edited(insertBefore(verb, 'http')),
        };
      if (output.includes('unknown command') && findSubcommand('kubectl', '', verb.text))
        return {
          explanation: `${verb.text} is a command of kubectl, not of lab.`,
          fix: failure.edited(replace(failure.program, 'kubectl')),
        };
      if (verb.text === 'http' && second && third && /^get$/i.test(second.text))
        return {
          explanation: 'lab http always sends a GET, so the address comes first.',
          fix: failure.edited(remove(second)),
        };
      if (verb.text === 'http' && second && !output.includes('usage: lab http'))
        return serviceInAddress(failure, second) ?? domainOfHttp(failure, second) ?? addressOfHttp(failure, second);
      // The usage that `lab` printed lists its subcommands.
      const verbs = [...new Set(output.match(/(?<=^ {2}lab )[a-z]+/gm))];
      const nodes = namesOf(around.objects.list('Node'));
      const choices = [
        { word: verb, what: 'lab command', names: verbs },
        { word: verb.text === 'component' && third, what: 'component', names: around.components.map(({ id }) => id) },
        { word: verb.text === 'shell' && second, what: 'node', names: nodes },
        { word: verb.text === 'cloud' && third, what: 'node', names: nodes },
      ];
      for (const { word, what, names } of choices) {
        if (!word || names.includes(word.text)) continue;
        const meant = names.find((name) => name === `kube-${word.text}`) ?? closestOrLonger(word.text, names);
        if (meant)
          return {
            explanation: `There is no ${what} ${word.text}. Did you mean ${meant}?`,
            fix: failure.edited(replace(word, meant)),
          };
      }
      if (!output.includes(`lab: unknown command "${verb.text}"`)) return undefined;
      return { explanation: `lab has no command ${verb.text}. lab help lists them.`, fix: 'lab help' };
    },
  },
];
