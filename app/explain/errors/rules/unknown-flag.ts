import type { CommandHelp } from '../../../contracts/explain/command-help.ts';
import { ANY_ERROR } from '../error-patterns.ts';
import { insertBefore, remove, replace, type Failure, type Rule } from '../failure.ts';
import type { Flag } from '../invocation.ts';
import { closest } from '../../../base/text/similar.ts';
import { containersOf } from '../images.ts';
import { mention, targetObject } from '../targets.ts';
import { flagsOf, ownFlagsOf, type Tool } from '../tools.ts';
import { isWellFormed } from '../well-formed.ts';
import { listOf } from '../wording.ts';

/** Flags that people expect, and what they are called if the command has one like it. */
const OTHER_NAMES = new Map(
  Object.entries({
    all: 'all-namespaces',
    a: 'all-namespaces',
    label: 'selector',
    labels: 'selector',
    ns: 'namespace',
    file: 'filename',
    format: 'output',
    literal: 'from-literal',
    revision: 'to-revision',
    lines: 'tail',
    e: 'env',
    p: 'port',
    'node-port': 'nodeport',
    interactive: 'stdin',
    context: 'kube-context',
    cmd: 'command',
    count: 'replicas',
    follow: 'watch',
    last: 'tail',
    img: 'image',
    role: 'clusterrole',
    'all-pods': 'all',
  }),
);

const LOOKALIKES = new Map(Object.entries({ 0: 'o', 1: 'l' }));
const FIRST_COMMANDS = ['create deployment', 'scale', 'expose'];
const USUAL_FLAGS = ['image', 'replicas'];

function retiredFlag(failure: Failure, { name, word, value }: Flag): CommandHelp | undefined {
  const { tool, command, commandWords } = failure.call;
  if (command === 'run' && name === 'replicas')
    return {
      explanation: 'kubectl run creates one Pod. For several replicas, create a Deployment.',
      fix: failure.edited(replace(commandWords[0]!, 'create deployment')),
    };
  if (name === 'name' && /^(install|run|create)/.test(command))
    return {
      explanation: `${tool} takes the name as an argument, without --name.`,
      fix: failure.edited(value ? replace(word, value) : remove(word)),
    };
  if (name === 'name' && /^(get|describe|delete|logs|scale|edit)$/.test(command))
    return {
      explanation: 'kubectl takes the name as an argument, without --name.',
      fix: failure.edited(value ? replace(word, value) : remove(word)),
    };
  if (command === '' && name === 'version')
    return { explanation: 'version is a command, without dashes.', fix: `${tool} version` };
  if (command === '' && name === 'f' && tool === 'kubectl' && failure.call.args.length === 1)
    return {
      explanation: 'A verb such as apply must come before -f.',
      fix: failure.edited(insertBefore(word, 'apply')),
    };
  if (/^(run|create deployment)$/.test(command) && /^(d|detach)$/.test(name))
    return {
      explanation: `Containers in a cluster run in the background, so ${word.text} is not needed.`,
      fix: failure.edited(remove(word)),
    };
  if (command === 'delete' && /^(y|yes)$/.test(name))
    return {
      explanation: `kubectl delete asks for no confirmation, so it has no ${word.text}.`,
      fix: failure.edited(remove(word)),
    };
  if (command === 'create' && name === 'image' && failure.call.args.length === 0)
    return {
      explanation: 'kubectl create needs a kind and a name first: kubectl create deployment NAME --image=IMAGE',
    };
  if (command.startsWith('create ') && /^(f|filename)$/.test(name))
    return {
      explanation: 'A manifest says its own kind, so only -f FILE follows the verb.',
      fix:
        failure.call.args.length === 1
          ? failure.edited(replace(commandWords[0]!, 'apply', commandWords.at(-1)))
          : undefined,
    };
  if (command === 'delete' && name === 'L' && !failure.argAfter(word)?.text.includes('='))
    return {
      explanation:
        '-L adds columns to kubectl get. To delete by label, use -l with keys and values, as in -l app=web,env=test.',
    };
  if (/^(exec|debug|attach|port-forward)$/.test(command) && /^(l|selector)$/.test(name))
    return {
      explanation: `${failure.commandName} takes the name of one Pod, not a selector.`,
      fix: `kubectl get pods${failure.namespaceFlag()}`,
    };
  if (command === 'logs' && name === 'all')
    return {
      explanation: 'kubectl logs has no flag --all. Did you mean --all-containers?',
      fix: failure.edited(replace(word, '--all-containers')),
    };
  if (command === 'apply' && name === 'image')
    return {
      explanation:
        'kubectl apply takes a manifest after -f. For an image, use kubectl create deployment NAME --image=IMAGE.',
    };
  if (command === 'set env' && value && /^[A-Z][A-Z\d_]+$/.test(name))
    return {
      explanation: 'A variable is written as KEY=VALUE, without dashes.',
      fix: failure.edited(replace(word, word.raw.slice(2))),
    };
  if (command === 'get' && /^(wide|yaml|json)$/.test(name))
    return {
      explanation: `Put -o before ${name}, which is an output format.`,
      fix: failure.edited(replace(word, `-o ${name}`)),
    };
  if (/^(short|export|generator|purge|show-all)$/.test(name))
    return {
      explanation: `The flag --${name} was removed from ${tool}. Leave it out.`,
      fix: failure.edited(remove(word)),
    };
  if (command === 'get' && /^(show|labels?)$/.test(name) && !value && !failure.argAfter(word))
    return {
      explanation: 'The flag that shows labels is --show-labels.',
      fix: failure.edited(replace(word, '--show-labels')),
    };
  if (/^(exec|debug)$/.test(command) && /^--(\/bin\/)?(ba)?sh$|^--(ls|env|cat|ps|printenv|hostname)$/.test(word.text))
    return {
      explanation: 'A space is missing after --.',
      fix: failure.edited(replace(word, `-- ${word.text.slice(2)}`)),
    };
  if (command === 'exec' && failure.call.rest.length === 0 && /^-(ls|env|cat|ps|bash)$/.test(word.text))
    return {
      explanation: 'Two dashes and a space come before the command for the container.',
      fix: failure.edited(replace(word, `-- ${word.text.slice(1)}`)),
    };
  if (command === 'get' && name === 'for' && /^(events?|ev)$/.test(failure.call.args[0]?.text ?? ''))
    return {
      explanation: '--for belongs to kubectl events, a command of its own.',
      fix: failure.edited(remove(commandWords[0]!)).replace(/ (?:event|ev) /, ' events '),
    };
  if (name === 'replicas' && /^(edit|set|patch|apply)/.test(command))
    return {
      explanation: `${failure.commandName} has no flag --replicas. kubectl scale changes the number of replicas.`,
      fix: command === 'edit' ? failure.edited(replace(commandWords[0]!, 'scale')) : undefined,
    };
  if (/^create service (clusterip|loadbalancer|nodeport)$/.test(command) && name === 'port')
    return {
      explanation: 'kubectl create service takes a port after --tcp, as PORT or PORT:TARGET_PORT.',
      fix: failure.edited(replace(word, word.raw.replace('--port', '--tcp'))),
    };
  if (command === 'set image' && name === 'image')
    return { explanation: 'kubectl set image takes CONTAINER=IMAGE, without a flag.' };
  if (command === 'create deployment' && name === 'env')
    return {
      explanation:
        'kubectl create deployment has no flag for that. Create it, then use kubectl set env, or write a manifest.',
    };
  if (command === 'create deployment' && /^(labels?|l)$/.test(name))
    return {
      explanation:
        'kubectl create deployment has no flag for labels. Generate a manifest without it, then add the labels in the file. Labels for the Pods go under "template".',
    };
  if (command === 'describe' && /^(o|output|oyaml|owide)$/.test(name))
    return {
      explanation: 'kubectl describe has no -o flag. kubectl get prints other formats.',
      fix: failure.edited(replace(commandWords[0]!, 'get')),
    };
  return undefined;
}

/** A flag that is about a container, given to a command that has no such flag. */
function containerFlag(failure: Failure, { name, word }: Flag): CommandHelp | undefined {
  const { command } = failure.call;
  if (command === 'describe' && /^(c|container)$/.test(name)) {
    const valueWord = word.text.includes('=') ? undefined : failure.argAfter(word);
    return {
      explanation: 'kubectl describe shows every container, so it has no flag to choose one.',
      fix: failure.edited(remove(word, valueWord)),
    };
  }
  const object = /^(set|edit|patch)/.test(command) ? targetObject(failure) : undefined;
  const owner = containersOf(object).find(({ args = [] }) => args.some((arg) => arg.split('=')[0] === `--${name}`));
  if (!object?.kind || !owner) return undefined;
  const said = `--${name} is in the args of container ${owner.name}, and is not a flag of kubectl.`;
  if (object.kind === 'Pod') return { explanation: `${said} To change a Pod's args, delete it and create it again.` };
  return {
    explanation: `${said} Change args with kubectl edit.`,
    fix: `kubectl edit ${mention(failure, object.kind, object.metadata.name)}`,
  };
}

function explainFlag(failure: Failure, tool: Tool, flag: Flag): CommandHelp {
  const { command, args, rest, words } = failure.call;
  const { name, word } = flag;
  const typed = word.text.replace(/=.*/, '');
  const renamed = (text: string): string => failure.edited(replace(word, word.raw.replace(typed, text)));
  if (/^(exec|run|debug)$/.test(command) && args[1] && args[1].start < word.start && rest.length === 0)
    return {
      explanation: `kubectl read ${typed} as its own flag. Put -- before the command for the container.`,
      fix: failure.edited(insertBefore(args[1], '--')),
    };
  const specific = retiredFlag(failure, flag) ?? containerFlag(failure, flag);
  if (specific) return specific;
  const specs = flagsOf(tool, command);
  const names = specs.map((spec) => spec.name);
  const said = `${failure.commandName} has no flag ${typed}.`;
  const lookalike = specs.find((spec) => spec.short && spec.short === LOOKALIKES.get(name));
  if (lookalike)
    return {
      explanation: `The flag is -${lookalike.short}, with a letter, not the digit ${name}.`,
      fix: renamed(`-${lookalike.short}`),
    };
  // `-r 4` is not -R, which takes no value.
  const abbreviated = failure.argAfter(word) && USUAL_FLAGS.find((one) => one[0] === name && names.includes(one));
  if (abbreviated) return { explanation: `${said} Did you mean --${abbreviated}?`, fix: renamed(`--${abbreviated}`) };
  const short =
    specs.find((spec) => spec.short === name) ?? specs.find((spec) => spec.short?.toLowerCase() === name.toLowerCase());
  if (short)
    return { explanation: `${said} Did you mean -${short.short} (--${short.name})?`, fix: renamed(`-${short.short}`) };
  if (name === 'it') return { explanation: 'Short flags take one dash: -it.', fix: renamed('-it') };
  const longer = ownFlagsOf(tool, command).filter((spec) => name.length > 2 && spec.name.startsWith(name));
  const meant = [OTHER_NAMES.get(name), closest(name, names), longer.length === 1 ? longer[0]?.name : undefined].find(
    (one) => one && names.includes(one),
  );
  if (meant) return { explanation: `${said} Did you mean --${meant}?`, fix: renamed(`--${meant}`) };
  if (command === '' && words.length > 2) return { explanation: `${said} Flags of a subcommand come after it.` };
  return flagOfAnother(failure, flag, said) ?? { explanation: said, fix: `${failure.commandName} --help` };
}

/** `kubectl expose --replicas=2`: the command is right without the flag, which another one has. */
function flagOfAnother(failure: Failure, { name, word, value }: Flag, said: string): CommandHelp | undefined {
  const owners = FIRST_COMMANDS.filter((command) => ownFlagsOf('kubectl', command).some((spec) => spec.name === name));
  const fix = failure.edited(remove(word, value === undefined ? failure.argAfter(word) : undefined));
  if (owners.length === 0 || !FIRST_COMMANDS.includes(failure.call.command) || !isWellFormed(fix, failure.around))
    return undefined;
  return { explanation: `${said} It belongs to ${listOf(owners.map((command) => `kubectl ${command}`))}.`, fix };
}

export const unknownFlag: Rule[] = [
  {
    // With one dash, `-namespace` is `-n amespace`, and the error can be about anything.
    when: new RegExp(`${ANY_ERROR.source}|^No resources found in amespace`, 'm'),
    explainsSuccess: true,
    explain(failure) {
      const { tool, command, flags } = failure.call;
      if (!tool) return undefined;
      const names = flagsOf(tool, command).map(({ name }) => name);
      const word = flags
        .map((flag) => flag.word)
        .find(({ text }) => names.includes(/^-(\w[\w-]+)/.exec(text)?.[1] ?? ''));
      if (!word) return undefined;
      return {
        explanation: `A long flag takes two dashes: -${word.text.replace(/=.*/, '')}.`,
        fix: failure.edited(replace(word, `-${word.raw}`)),
      };
    },
  },
  {
    when: /unknown flag: --([\w-]+)|unknown shorthand flag: '.' in -([\w-]+)/,
    explain(failure, long, short) {
      const { tool, flags } = failure.call;
      const flag = flags.find(({ name, isKnown }) => !isKnown && name === (long || short));
      return tool && flag && explainFlag(failure, tool, flag);
    },
  },
  {
    when: /flag needs an argument: (?:'.' in )?(-[\w-]+)/,
    explain(failure, typed) {
      const flag = failure.call.flags.find(({ word }) => word.text === typed);
      if (!flag) return undefined;
      const values: Record<string, string> = {
        output: 'a format, such as wide or yaml',
        filename: 'the name of a file',
        namespace: 'the name of a namespace',
        selector: 'a label selector, such as app=web',
        container: 'the name of a container',
      };
      return { explanation: `${typed} needs a value after it${values[flag.name] ? `: ${values[flag.name]}` : ''}.` };
    },
  },
];
