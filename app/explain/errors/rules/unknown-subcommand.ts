import type { CommandHelp } from '../../../contracts/explain/command-help.ts';
import { findKind } from '../../objects/kinds.ts';
import type { Word } from '../command-line.ts';
import { insertBefore, remove, replace, type Failure, type Rule } from '../failure.ts';
import { closest } from '../../../base/text/similar.ts';
import { mention, objectNamed, targetOf } from '../targets.ts';
import { findSubcommand, joinCommand, ownFlagsOf, subcommandsOf, type Tool } from '../tools.ts';
import { listOf, withArticle } from '../wording.ts';

/** Words from other tools, by the subcommand that does the same. */
const SYNONYMS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  kubectl: {
    get: 'list ls show view',
    delete: 'remove rm del destroy kill',
    describe: 'inspect desc info',
    logs: 'log tail',
    'get pods': 'ps',
    apply: 'update install',
    create: 'add new make',
    'port-forward': 'forward portforward',
    'rollout undo': 'rollback',
  },
  'kubectl rollout': { undo: 'rollback revert', history: 'list log' },
  'kubectl set': { image: 'img', env: 'environment variable var' },
  'kubectl config': { 'use-context': 'switch-context switch', 'get-contexts': 'list list-contexts contexts' },
  helm: {
    uninstall: 'remove rm',
    upgrade: 'update',
    list: 'releases',
    rollback: 'undo revert',
    template: 'render',
    status: 'describe',
  },
};

/** Verbs that people try, and what to do instead. */
const NO_SUCH_VERB = new Map([
  ['stop', 'Delete the object, or scale a Deployment to 0 replicas.'],
  ['start', 'kubectl create deployment or kubectl run starts an application.'],
  ['ssh', 'For a shell in a container, use: kubectl exec -it POD -- sh'],
  ['shell', 'For a shell in a container, use: kubectl exec -it POD -- sh'],
  ['container', 'Containers run in Pods, which kubectl get pods lists.'],
  ['compose', 'Kubernetes reads manifests, with kubectl apply -f FILE.'],
  ['unexpose', 'kubectl delete service NAME removes a Service.'],
  ['pull', 'A node pulls an image by itself when a Pod needs it.'],
  ['images', 'kubectl get deployments -o wide shows the images in use.'],
  ['build', 'kubectl builds no images. lab image build does.'],
  ['login', 'The kubeconfig already holds your credentials.'],
  ['copy', 'To copy an object to another namespace, apply its manifest there with -n NAME.'],
  ['rename', 'An object keeps its name. Create a new one and delete the old one.'],
  ['convert', 'That is a separate plugin. Change the apiVersion and the fields in the editor.'],
  ['use', 'Add -n NAME to a command to work in another namespace.'],
  ['open', 'lab edit FILE opens a file, and lab http NAME.NAMESPACE fetches the page of a Service.'],
  ['status', 'kubectl get pods shows the status of your Pods.'],
]);

function suggestion(failure: Failure, tool: Tool, word: Word): CommandHelp | undefined {
  const { command } = failure.call;
  const children = subcommandsOf(tool, command);
  const said = `${failure.commandName} has no command ${word.text}.`;
  const synonym = Object.entries(SYNONYMS[failure.commandName] ?? {}).find(([, words]) =>
    words.split(' ').includes(word.text),
  );
  const kind = tool === 'kubectl' ? findKind(failure.around.kinds, word.text.replace(/\/.*/, '')) : undefined;
  const next = failure.argAfter(word);
  const instead = command === '' && tool === 'kubectl' ? NO_SUCH_VERB.get(word.text) : undefined;
  if (/^(ssh|shell)$/.test(word.text) && next && objectNamed(failure, next.text, ['Node']))
    return { explanation: `${said} lab shell opens a shell on a node.`, fix: `lab shell ${next.raw}` };
  const running = word.text === 'stop' && command === '' ? failure.call.args.at(-1) : undefined;
  const deployment = running && objectNamed(failure, running.text.replace(/.*\//, ''), ['Deployment']);
  if (deployment)
    return {
      explanation: `${said} ${instead}`,
      fix: `kubectl scale ${mention(failure, 'Deployment', deployment.metadata.name)} --replicas=0`,
    };
  if (instead) return { explanation: `${said} ${instead}` };
  if (command === '' && /^(lab|http|why)$/.test(word.text))
    return {
      explanation: `lab${word.text === 'lab' ? ' is a program of its own' : ` has the command ${word.text}`}. Leave out ${tool}.`,
      fix: failure.edited(replace(failure.program, word.text === 'lab' ? 'lab' : `lab ${word.text}`, word)),
    };
  const named = command === '' && tool === 'kubectl' && !kind && objectNamed(failure, word.text)?.kind;
  if (named && !closest(word.text, children))
    return {
      explanation: `${word.text} is the name of ${withArticle(named)}. The order is: kubectl VERB TYPE NAME.`,
      fix: `kubectl get ${mention(failure, named, word.text)}`,
    };
  if (kind && command === '' && failure.call.flags.some(({ name }) => name === 'image'))
    return {
      explanation: `A verb such as create must come before ${word.text}.`,
      fix: failure.edited(insertBefore(word, 'create')),
    };
  const [, verb = '', type = ''] = /^(get|describe|delete|create)-?(\w+)$/.exec(word.text) ?? [];
  if (children.includes(verb) && type.length > 2 && findKind(failure.around.kinds, type))
    return {
      explanation: 'A space is missing between the verb and the kind.',
      fix: failure.edited(replace(word, `${verb} ${type}`)),
    };
  const glued =
    command === 'create' &&
    !next &&
    !closest(word.text, children) &&
    children.find((child) => child.length > 6 && word.text.startsWith(child));
  if (glued && /^[a-z]{2}/.test(word.text.slice(glued.length)))
    return {
      explanation: 'A space is missing between the kind and the name.',
      fix: failure.edited(replace(word, `${glued} ${word.text.slice(glued.length)}`)),
    };
  if (next && children.includes(`${word.text}-${next.text}`))
    return {
      explanation: `The command is one word: ${word.text}-${next.text}.`,
      fix: failure.edited(replace(word, `${word.text}-${next.text}`, next)),
    };
  if (command === 'set' && /^replicas?$/.test(word.text))
    return { explanation: `${said} Use: kubectl scale TYPE NAME --replicas=COUNT` };
  if (command === 'set' && /^(args?|arguments?|command)$/.test(word.text))
    return {
      explanation: `${said} Change a container's args and command with kubectl edit.`,
      fix:
        next &&
        failure.rewritten(
          `kubectl edit ${next.raw}${next.text.includes('/') ? '' : ` ${failure.argAfter(next)?.raw ?? ''}`}${failure.namespaceFlag()}`,
        ),
    };
  if (command === 'top' && !closest(word.text, children))
    return { explanation: 'kubectl top needs pod or node before a name.' };
  if (kind && next && children.includes(next.text))
    return {
      explanation: 'The verb comes first, then the kind.',
      fix: failure.edited(replace(word, next.raw), replace(next, word.raw)),
    };
  if (word.text === 'deploy' && command === '' && next && !objectNamed(failure, next.text, ['Deployment']))
    return { explanation: `${said} Use kubectl create deployment NAME --image=IMAGE, or kubectl apply -f FILE.` };
  if (kind && command === '')
    return {
      explanation: `${word.text} is a kind of object. A verb such as get must come before it.`,
      fix: failure.edited(insertBefore(word, 'get')),
    };
  const parent =
    command === '' ? children.find((child) => findSubcommand(tool, child, word.text) === word.text) : undefined;
  const meant = synonym?.[0] ?? (parent && joinCommand(parent, word.text)) ?? closest(word.text, children);
  if (meant) return { explanation: `${said} Did you mean ${meant}?`, fix: failure.edited(replace(word, meant)) };
  return undefined;
}

/** `kubectl create` has subcommands for some kinds only. */
function explainCreate(failure: Failure, word: Word): CommandHelp | undefined {
  const kind = findKind(failure.around.kinds, word.text)?.kind;
  if (!kind) return undefined;
  if (kind === 'Pod')
    return {
      explanation: 'There is no kubectl create pod. kubectl run creates a single Pod.',
      fix: failure.edited(replace(failure.call.commandWords[0]!, 'run', word)),
    };
  const child = findSubcommand('kubectl', 'create', kind.toLowerCase());
  if (child)
    return {
      explanation: `kubectl create takes the kind ${word.text.toLowerCase() === child ? 'in lowercase' : 'in the singular'}: ${child}.`,
      fix: failure.edited(replace(word, child)),
    };
  return {
    explanation: `kubectl create has no subcommand for the kind ${kind}. Write a manifest and use kubectl apply -f FILE.`,
  };
}

/** `kubectl set deployment web env A=b`, `kubectl rollout web`: an object stands where the subcommand belongs. */
function objectBeforeSubcommand(failure: Failure, word: Word): CommandHelp | undefined {
  const { command, args } = failure.call;
  const children = subcommandsOf('kubectl', command);
  const late = args.slice(1, 3).find(({ text }) => children.includes(text));
  if (late)
    return {
      explanation: `${late.text} belongs right after ${failure.commandName}, before the object.`,
      fix: failure.edited(insertBefore(word, late.raw), remove(late)),
    };
  const target = targetOf(failure);
  const object = objectNamed(failure, target?.name ?? word.text, ['Deployment', 'StatefulSet', 'DaemonSet']);
  if (!object?.kind) return undefined;
  return {
    explanation: `${failure.commandName} needs a subcommand before the object: ${listOf(children, 'or')}.`,
    // Of these, only status changes nothing.
    fix:
      command === 'rollout'
        ? `kubectl rollout status ${mention(failure, object.kind, object.metadata.name)}`
        : `${failure.commandName} --help`,
  };
}

/** The types of `kubectl create` that have all the flags of the command. */
function typesWithFlags(failure: Failure): string[] {
  const flags = failure.call.flags.filter(({ isKnown }) => !isKnown);
  return subcommandsOf('kubectl', 'create').filter((type) =>
    flags.every(({ name }) => ownFlagsOf('kubectl', `create ${type}`).some((spec) => spec.name === name)),
  );
}

const likeliest = (types: readonly string[]): string | undefined =>
  types.length === 1 ? types[0] : types.find((type) => type === 'deployment');

/** `kubectl create app web --image=nginx` */
function inventedType(failure: Failure, word: Word): CommandHelp | undefined {
  const types = typesWithFlags(failure);
  const usual = likeliest(types);
  const next = failure.argAfter(word);
  if (next && findSubcommand('kubectl', 'create', next.text))
    return {
      explanation: 'The kind comes first, then the name.',
      fix: failure.edited(replace(word, next.raw), replace(next, word.raw)),
    };
  if (!usual || failure.call.flags.every(({ isKnown }) => isKnown)) return undefined;
  return {
    explanation: `kubectl create has no kind ${word.text}. These flags belong to ${listOf(types, 'or')}.`,
    fix: failure.edited(replace(word, usual)),
  };
}

/** `kubectl create web --image=nginx`. Only the flags can tell which type was left out. */
function missingType(failure: Failure, word: Word): CommandHelp {
  const flags = failure.call.flags.filter(({ isKnown }) => !isKnown);
  const types = typesWithFlags(failure);
  const said = `kubectl create needs a kind before the name ${word.text}`;
  const usual = likeliest(types);
  if (flags.length === 0 || !usual)
    return { explanation: `${said}, such as deployment, namespace or configmap.`, fix: 'kubectl create --help' };
  return { explanation: `${said}: ${listOf(types, 'or')}.`, fix: failure.edited(insertBefore(word, usual)) };
}

const USUAL_TYPE = new Map([
  ['create secret', 'generic'],
  ['create service', 'clusterip'],
  ['search', 'repo'],
  ['get', 'all'],
  ['show', 'all'],
]);

export const unknownSubcommand: Rule[] = [
  {
    when: /^Available Commands:/m,
    program: 'kubectl',
    explainsSuccess: true,
    explain({ call: { command, args, flags }, commandName }) {
      if (!USUAL_TYPE.has(command) || args.length > 0 || flags.length > 0) return undefined;
      const types = listOf(subcommandsOf('kubectl', command), 'or');
      return {
        explanation: `${commandName} created nothing and printed its help. It needs a type (${types}), then a name.`,
      };
    },
  },
  {
    when: /unknown command|unknown (?:shorthand )?flag|Unexpected args|must specify one of -f and -k|must specify a subcommand|^Available Commands:/im,
    // Some commands answer an unknown subcommand with their help, and succeed.
    explainsSuccess: true,
    explain(failure) {
      const { tool, command, args, flags } = failure.call;
      const [word] = args;
      if (!tool || !word || command === 'apply' || subcommandsOf(tool, command).length === 0) return undefined;
      if (flags.some(({ name }) => /^h(elp)?$/.test(name)) || args.some(({ text }) => text === 'help'))
        return undefined;
      // After an unknown flag, a word may be its value.
      if (flags.some((flag) => !flag.isKnown && flag.word.start < word.start)) return undefined;
      if (/\.(ya?ml|json)$/.test(word.text) && command === 'create') return undefined;
      const specific =
        (command === 'create' ? explainCreate(failure, word) : undefined) ?? suggestion(failure, tool, word);
      if (specific) return specific;
      if (tool === 'helm' && word.text === 'init')
        return { explanation: 'helm init belongs to Helm 2. This version needs no setup.' };
      if (tool === 'kubectl' && command === 'create' && !failure.argAfter(word)) return missingType(failure, word);
      const misplaced =
        tool === 'kubectl' &&
        ((command === 'create' && inventedType(failure, word)) ||
          (/^(rollout|set)$/.test(command) && objectBeforeSubcommand(failure, word)));
      if (misplaced) return misplaced;
      const children = subcommandsOf(tool, command);
      const usual = USUAL_TYPE.get(command);
      if (command === 'create service' && !flags.some(({ name }) => /^(tcp|clusterip|external-name)$/.test(name))) {
        const port = flags.find(({ name }) => name === 'port')?.word;
        return {
          explanation: `kubectl create service needs the Service's type before the name, and its port after --tcp, as in "clusterip ${word.text} --tcp=80".`,
          fix:
            port && failure.edited(insertBefore(word, 'clusterip'), replace(port, port.raw.replace('--port', '--tcp'))),
        };
      }
      if (usual)
        return {
          explanation: `${failure.commandName} needs ${tool === 'helm' ? 'a subcommand' : 'a type'} before the name: ${listOf(children, 'or')}.`,
          fix: failure.edited(insertBefore(word, usual)),
        };
      const choices = children.length <= 6 ? ` It has ${listOf(children)}.` : '';
      return {
        explanation: `${failure.commandName} has no command ${word.text}.${choices}`,
        fix: `${failure.commandName} --help`,
      };
    },
  },
];
