import { shellWord } from '../../../contracts/explain/kubectl.ts';
import { findKind } from '../../objects/kinds.ts';
import { insertBefore, remove, removeFlag, replace, replaceValue, type Rule } from '../failure.ts';
import { joinedPair } from '../pairs.ts';
import { namesOf, objectNamed, objectsHere } from '../targets.ts';
import { usageOf } from '../tools.ts';
import { existingNames, listOf } from '../wording.ts';

const MAX_USAGE = 200;

/** Too few or too many arguments. */
export const wrongArguments: Rule[] = [
  {
    when: /must specify the type of resource|required resource not specified|must provide one or more resources|one or more resources must be specified|resource\(s\) were provided, but no name|at least one resource must be specified to use a selector/i,
    program: 'kubectl',
    explain(failure) {
      const { command, args } = failure.call;
      const isPiped = /\|\s*$/.test(failure.line.slice(0, failure.program.start));
      if (isPiped)
        return {
          explanation: 'kubectl does not read names from a pipe. xargs turns them into arguments.',
          fix: failure.edited(insertBefore(failure.program, 'xargs')),
        };
      // The error is about another command of the line.
      if (args.length > (command === 'get' ? 0 : 1) && !/^(set|label|annotate|taint)/.test(command)) return undefined;
      if (command === 'get')
        return {
          explanation: 'Say which kind of object to list, such as pods or deployments.',
          fix: failure.edited(failure.append('pods')),
        };
      if (command === 'explain') return { explanation: 'kubectl explain needs a kind or a field, such as pod.spec.' };
      if (args[0]?.text === 'all')
        return { explanation: '"all" names several kinds, not their objects. Add a selector with -l, or --all.' };
      const usage = command.startsWith('set ') && args.length > 1 && usageOf('kubectl', command);
      if (usage)
        return { explanation: `${failure.commandName} needs the new value after the object. Its form is: ${usage}` };
      const selector = args.length === 0 && failure.flag('selector');
      if (selector)
        return {
          explanation: `${failure.commandName} needs a kind before the selector, such as pods.`,
          fix: failure.edited(insertBefore(selector.word, 'pods')),
        };
      const kind = findKind(failure.around.kinds, args[0]?.text ?? '');
      if (!kind) return { explanation: `${failure.commandName} needs a kind and a name, as in deployment web.` };
      const names = namesOf(objectsHere(failure, kind.kind));
      return {
        explanation: `Add the name of the ${kind.kind}${command === 'delete' ? ', a selector with -l, or --all' : ''}.${names.length > 0 ? existingNames(names) : ''}`,
        fix: `kubectl get ${kind.resource}${kind.namespaced ? failure.namespaceFlag() : ''}`,
      };
    },
  },
  {
    when: /cannot use generate name with apply/,
    program: 'kubectl',
    explain: (failure) => ({
      explanation: 'kubectl apply needs a fixed metadata.name. An object with generateName needs kubectl create.',
      fix: failure.edited(replace(failure.call.commandWords[0] ?? failure.program, 'create')),
    }),
  },
  {
    when: /POD or TYPE\/NAME is a required argument|pod, type\/name or --filename must be specified|NAME or filename is required for debug/,
    program: 'kubectl',
    explain: (failure) => ({
      explanation: `${failure.commandName} needs the name of one Pod${failure.call.command === 'debug' ? '' : ', or TYPE/NAME such as deployment/web'}.`,
      fix: `kubectl get pods${failure.namespaceFlag()}`,
    }),
  },
  {
    when: /no need to specify a resource type as a separate argument/,
    program: 'kubectl',
    explain(failure) {
      const [first, second] = failure.call.args;
      const [prefix = '', name = ''] = second?.text.split('/') ?? [];
      if (second?.text.startsWith('/'))
        return { explanation: 'A flag starts with a dash, not with a slash. TYPE/NAME has no spaces.' };
      if (first?.text.endsWith('/') && second)
        return {
          explanation: 'TYPE/NAME has no space after the slash.',
          fix: failure.edited(replace(first, first.raw + second.raw, second)),
        };
      if (second && name && objectNamed(failure, prefix, ['Namespace']))
        return {
          explanation: `A name does not include its namespace. Put -n before ${prefix}.`,
          fix: failure.edited(replace(second, `${shellWord(name)} -n ${prefix}`)),
        };
      if (failure.call.command === 'set env' && second && /^\w+: ?\S+$/.test(second.text))
        return {
          explanation: 'A variable is written with =, not with a colon.',
          fix: failure.edited(replace(second, shellWord(second.text.replace(/: ?/, '=')))),
        };
      if (failure.call.command === 'set env' && failure.call.args.length === 2 && second && /^\w+$/.test(second.text))
        return {
          explanation: `${second.text} has no value. Write the variable as ${second.text}=VALUE, with your value.`,
        };
      const third = second && failure.argAfter(second);
      if (failure.call.command === 'set env' && second && third?.text.includes('=') && /^[A-Z]+$/.test(second.text))
        return {
          explanation: "A variable's name has no spaces. Join its words with an underscore.",
          fix: failure.edited(replace(second, `${second.raw}_${third.raw}`, third)),
        };
      if (/^(set|label|annotate)/.test(failure.call.command))
        return {
          explanation: `${failure.commandName} takes one object, then each value as KEY=VALUE.`,
          fix: failure.call.command === 'set image' ? undefined : joinedPair(failure),
        };
      const kind = first && name ? findKind(failure.around.kinds, first.text) : undefined;
      const isTwice = first && kind && kind === findKind(failure.around.kinds, prefix);
      return {
        explanation: 'Write either TYPE NAME or TYPE/NAME. One command cannot mix the two.',
        fix: isTwice ? failure.edited(remove(first)) : undefined,
      };
    },
  },
  {
    when: /arguments in resource\/name form (?:must have|may not have)/,
    program: 'kubectl',
    explain: () => ({ explanation: 'TYPE/NAME has one slash, with no spaces around it. Put -n before a namespace.' }),
  },
  {
    when: /exactly one NAME is required, got (\d+)|NAME is required/,
    program: 'kubectl',
    explain(failure, count) {
      const namespace = failure.flag('namespace');
      if (Number(count) === 0 && namespace?.value && failure.call.command === 'create namespace')
        return {
          explanation: 'The name of the new namespace is an argument, without -n.',
          fix: failure.edited(replace(namespace.word, shellWord(namespace.value), namespace.valueWord)),
        };
      if (Number(count) === 0)
        return { explanation: `${failure.commandName} needs a name for the new object, right after the command.` };
      const file = failure.call.args.slice(1).find(({ text }) => /\.(ya?ml|json)$/.test(text));
      if (file && failure.flag('output'))
        return {
          explanation: `kubectl read ${file.text} as a second name. A > before it saves the output to that file.`,
          fix: failure.edited(remove(file), failure.append(`> ${file.raw}`)),
        };
      const format = failure.call.args.slice(1).find(({ text }) => /^(yaml|json)$/.test(text));
      if (format && !failure.flag('output'))
        return {
          explanation: `kubectl read ${format.text} as a second name. Put -o before it.`,
          fix: failure.edited(insertBefore(format, '-o')),
        };
      const image = failure.flag('image');
      const tag = failure.call.args.slice(1).find(({ text }) => /^(v?\d[\w.-]*|latest|alpine|stable)$/.test(text));
      if (tag && image?.value && !/:./.test(image.value))
        return {
          explanation: `kubectl read ${tag.text} as a second name. A colon joins an image and its tag.`,
          fix: failure.edited(replaceValue(image, `${image.value.replace(/:$/, '')}:${tag.text}`), remove(tag)),
        };
      const words = failure.call.args.map(({ raw }) => raw);
      return {
        explanation: `${failure.commandName} takes one name, but got ${listOf(words)}. A name has no spaces${image ? ", and -- goes before a container's command" : ''}.`,
      };
    },
  },
  {
    when: /you must specify only one resource/,
    program: 'kubectl',
    explain(failure) {
      const [types, name] = failure.call.args;
      if (!types || !name) return undefined;
      if (/^(namespaces?|ns)$/.test(name.text) && failure.call.args.length === 2)
        return {
          explanation: 'The flag -A lists the objects of all namespaces.',
          fix: failure.edited(replace(name, '-A')),
        };
      if (failure.call.command === 'get' && types.text === 'all' && findKind(failure.around.kinds, name.text))
        return {
          explanation: `Here all stands for several kinds. Without a name, kubectl get ${name.text} already lists all of them in the namespace.`,
          fix: failure.edited(replace(types, name.raw, name)),
        };
      if (objectNamed(failure, name.text, ['Namespace']))
        return {
          explanation: `Put -n before ${name.text}, which is a namespace.`,
          fix: failure.edited(insertBefore(name, '-n')),
        };
      return { explanation: `${types.text} stands for several kinds, and a name can follow only one kind.` };
    },
  },
  {
    when: /name cannot be provided when a selector is specified|cannot set --all and --(?:field-)?selector|setting 'all' parameter but found a non empty selector/,
    program: 'kubectl',
    explain(failure) {
      const all = failure.flag('all');
      return (
        all && {
          explanation: '--all means every object of that kind, so it cannot go with a name or a selector.',
          fix: failure.edited(removeFlag(all)),
        }
      );
    },
  },
  {
    when: /We accept only this format: explain RESOURCE/,
    program: 'kubectl',
    explain(failure) {
      const { args } = failure.call;
      if (args[0] && args[1] && objectNamed(failure, args[1].text))
        return {
          explanation: 'kubectl explain describes a kind, not one object, so it takes no name.',
          fix: failure.edited(remove(args[1])),
        };
      return (
        args[0] && {
          explanation: 'kubectl explain takes one path, joined with dots.',
          fix: failure.edited(replace(args[0], args.map(({ raw }) => raw).join('.'), args.at(-1))),
        }
      );
    },
  },
  {
    when: /must specify two arguments: verb resource/,
    program: 'kubectl',
    explain: () => ({
      explanation: 'kubectl auth can-i takes a verb and a resource, as in: kubectl auth can-i list pods',
    }),
  },
  {
    when: /requires (?:at least |at most )?\d+ arguments?|accepts no arguments|accepts (?:at most )?\d+ arg|^error: USAGE: |[Uu]nexpected arg|extra arguments|source and destination are required|expected '\w+ /m,
    explain({ call: { tool, command }, commandName }) {
      const usage = tool && usageOf(tool, command);
      return usage
        ? { explanation: `${commandName} got the wrong number of arguments. Its form is: ${usage}` }
        : undefined;
    },
  },
  {
    // kubectl ends every complaint about its arguments with this line.
    when: /^See '(kubectl [\w -]+?) (?:-h|--help)' for/m,
    program: 'kubectl',
    explain({ call, commandName }, blamed) {
      const usage = blamed === commandName && usageOf('kubectl', call.command);
      if (!usage) return undefined;
      return {
        // The form of kubectl get alone fills three lines.
        explanation: `${commandName} does not accept these arguments. ${usage.length > MAX_USAGE ? 'Its help has examples.' : `Its form is: ${usage}`}`,
        fix: `${commandName} --help`,
      };
    },
  },
];
