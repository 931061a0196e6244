import type { Service } from '../../../contracts/k8s/index.ts';
import { replace, type Rule } from '../failure.ts';
import { targetObject } from '../targets.ts';
import { listOf } from '../wording.ts';

const rules: Rule[] = [
  {
    when: /TYPE\/NAME and list of ports are required/,
    explain: () => ({
      explanation: 'kubectl port-forward needs a Pod or TYPE/NAME, then the ports as LOCAL:REMOTE, such as 8080:80.',
    }),
  },
  {
    when: /error parsing (?:local|remote) port '(.*?)'|invalid port format '(.*?)'/,
    explain: (_, ...groups) => ({
      explanation: `"${groups.join('')}" is not a port. Write two numbers up to 65535 as LOCAL:REMOTE, such as 8080:80.`,
    }),
  },
  {
    when: /does not have a named port '(.+)'/,
    explain: (_, port) => ({
      explanation: `There is no port named ${port}. Write the ports as LOCAL:REMOTE, such as 8080:80.`,
    }),
  },
  {
    when: /Service (\S+) does not have a service port (\d+)/,
    explain(failure, name, port) {
      const known = (targetObject(failure) as Service | undefined)?.spec?.ports?.map((one) => String(one.port)) ?? [];
      const word = failure.call.args.find(({ text }) => text === port || text.endsWith(`:${port}`));
      if (!word || !known[0]) return undefined;
      const [local = port] = word.text.split(':');
      return {
        explanation: `Service ${name} has port ${listOf(known)}, not ${port}. The order is LOCAL:REMOTE.`,
        fix: failure.edited(replace(word, known.includes(local) ? `${port}:${local}` : `${local}:${known[0]}`)),
      };
    },
  },
  {
    when: /Unable to listen on port (\d+).*(address already in use|permission denied)/i,
    explain(failure, port, reason) {
      const word = failure.call.args.find(({ text }) => text === port || text.startsWith(`${port}:`));
      const isTaken = reason.includes('in use');
      return {
        explanation: isTaken
          ? `Port ${port} of your computer is in use, perhaps by an earlier port-forward. Stop that with Ctrl+C, or choose another local port.`
          : `Only an administrator may listen on port ${port} of your computer. Choose a local port above 1023.`,
        fix:
          word &&
          failure.edited(replace(word, `${Number(port) + (isTaken ? 1 : 8_000)}:${word.text.split(':').at(-1)}`)),
      };
    },
  },
];

export const ports: Rule[] = rules.map((rule) => ({ ...rule, program: 'kubectl' }));
