import { shellWord } from '../../../contracts/explain/kubectl.ts';
import { insertAfter, replace, type Rule } from '../failure.ts';
import { portOf } from '../images.ts';
import { targetObject } from '../targets.ts';
import { validName } from '../wording.ts';

const EXAMPLES: Readonly<Record<string, string>> = {
  image: 'nginx:1.27',
  replicas: '3',
  max: '5',
  schedule: '"*/5 * * * *"',
};

export const missingFlag: Rule[] = [
  {
    when: /required flag\(s\) "([\w-]+)"|--(replicas)=COUNT flag is required|--(image) (?:or --from )?must be specified|must specify --(image)/,
    program: 'kubectl',
    explain(failure, ...groups) {
      const name = groups.join('');
      const { args, command } = failure.call;
      if (failure.flag('image') && failure.flag('from'))
        return { explanation: '--image and --from exclude each other. Remove one.' };
      if (failure.flag(name))
        return { explanation: `--${name} ${name === 'replicas' ? 'must be 0 or more' : 'needs a value'}.` };
      const file = failure.flag('filename')?.value ?? args.find(({ text }) => /\.ya?ml$/.test(text))?.text;
      if (file && /^(run|create )/.test(command))
        return {
          explanation: `${failure.commandName} builds an object from flags. kubectl apply sends a manifest.`,
          fix: failure.rewritten(`kubectl apply -f ${shellWord(file)}${failure.namespaceFlag()}`),
        };
      if (name === 'image' && args.length === 0 && command !== 'debug')
        return {
          explanation: `${failure.commandName} needs a name and an image: ${failure.commandName} NAME --image=IMAGE`,
        };
      const example = command === 'debug' ? 'busybox:1.36' : EXAMPLES[name];
      const explanation = `${failure.commandName} needs --${name}${example ? `, as in --${name}=${example}` : ''}.`;
      const [, object, count] = /^(.+)=(\d+)$/.exec(args.at(-1)?.raw ?? '') ?? [];
      if (name === 'replicas' && count)
        return {
          explanation: `Write the number as a flag: --replicas=${count}.`,
          fix: failure.edited(
            replace(args.at(-1)!, `${/^replicas?$/.test(object ?? '') ? '' : `${object} `}--replicas=${count}`),
          ),
        };
      const last = args.at(-1);
      const value =
        name === 'image'
          ? args.length === 2 && last?.raw.replace(/^image=/, '')
          : /^x?(\d+)x?$/.exec(last?.text ?? '')?.[1];
      if (last && value)
        return {
          explanation: `Write the ${name === 'image' ? 'image' : 'number'} as a flag: --${name}=${value}.`,
          fix: failure.edited(replace(last, `--${name}=${value}`)),
        };
      if (last && command === 'run' && /[:/]/.test(last.text))
        return {
          explanation: 'The first argument of kubectl run is a name for the Pod. Put --image= before the image.',
          fix: failure.edited(replace(last, `${validName(last.text.replaceAll(/.*\/|:.*/g, ''))} --image=${last.raw}`)),
        };
      return { explanation };
    },
  },
  {
    when: /couldn't find port via --port flag/,
    program: 'kubectl',
    explain(failure) {
      const port = failure.call.args.find(({ text }) => /^\d+(:\d+)?$/.test(text));
      const said = 'The containers declare no port.';
      if (port)
        return {
          explanation: `${said} Put --port= before ${port.raw}.`,
          fix: failure.edited(replace(port, `--port=${port.raw}`)),
        };
      const usual = portOf(targetObject(failure));
      if (!usual) return { explanation: `${said} Add --port with the port that the program listens on.` };
      return {
        explanation: `${said} Add --port=${usual}, where this image listens by default.`,
        fix: failure.edited(failure.append(`--port=${usual}`)),
      };
    },
  },
  {
    when: /--rm should only be used for attached containers|-i\/--stdin is required/,
    program: 'kubectl',
    explain: (failure) => ({
      explanation: `${failure.flag('rm') ? '--rm' : '-t'} needs a session that is attached to the container. Use -it.`,
      fix: failure.edited(
        insertAfter(failure.call.commandWords[0] ?? failure.program, failure.flag('tty') ? '-i' : '-it'),
      ),
    }),
  },
  {
    when: /at least one (verb|resource) must be specified/,
    program: 'kubectl',
    explain: ({ call }, name) =>
      /role$/.test(call.command)
        ? { explanation: `A role needs --${name}, as in --verb=get,list --resource=pods.` }
        : undefined,
  },
  {
    when: /exactly one of clusterrole or role must be specified/,
    program: 'kubectl',
    explain: () => ({ explanation: 'A RoleBinding grants one role. Name it with either --role or --clusterrole.' }),
  },
  {
    when: /one of min-available or max-unavailable must be specified|min-available and max-unavailable cannot be both/,
    program: 'kubectl',
    explain: () => ({
      explanation: 'A PodDisruptionBudget needs exactly one of --min-available and --max-unavailable.',
    }),
  },
  {
    when: /either --from-file or the combination of --docker-username/,
    program: 'kubectl',
    explain: () => ({
      explanation: 'A registry Secret needs --docker-server, --docker-username and --docker-password.',
    }),
  },
  {
    when: /key and cert must be specified/,
    program: 'kubectl',
    explain: () => ({ explanation: 'A TLS Secret needs two files: --cert=FILE and --key=FILE.' }),
  },
  {
    when: /every ingress has to either specify a default-backend/,
    program: 'kubectl',
    explain: () => ({ explanation: 'An Ingress needs a rule, such as --rule="shop.example/*=web:80".' }),
  },
  {
    when: /containers: Required value/,
    program: 'kubectl',
    explain: (failure) =>
      failure.flag('image')?.value === ''
        ? { explanation: '--image needs a value, such as --image=nginx:1.27.' }
        : undefined,
  },
  {
    when: /at least one tcp port specifier must be provided/,
    program: 'kubectl',
    explain: () => ({ explanation: 'The Service needs a port: --tcp=PORT:TARGET_PORT, such as --tcp=80:8080.' }),
  },
];
