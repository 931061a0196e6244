import { shellWord } from '../../../contracts/explain/kubectl.ts';
import type { CommandHelp } from '../../../contracts/explain/command-help.ts';
import { NO_SUCH_PROGRAM } from '../error-patterns.ts';
import { insertBefore, replace, type Failure, type Rule } from '../failure.ts';
import { closest } from '../../../base/text/similar.ts';
import { findSubcommand } from '../tools.ts';
import { notACommand, unknownProgram } from './not-a-command.ts';

const PROGRAMS = 'kubectl helm lab grep cat ls cd echo clear export mkdir curl base64 head tail less sort exit'.split(
  ' ',
);
const OTHER_NAMES = new Map(
  Object.entries({
    kube: 'kubectl',
    kc: 'kubectl',
    kctl: 'kubectl',
    k8s: 'kubectl',
    kubernetes: 'kubectl',
    oc: 'kubectl',
    cubecontrol: 'kubectl',
    kubecontrol: 'kubectl',
    cls: 'clear',
    sl: 'ls',
    ll: 'ls -l',
  }),
);
const NODE_PROGRAMS = new Set([
  'crictl',
  'kubeadm',
  'kubelet',
  'etcdctl',
  'etcdutl',
  'ctr',
  'journalctl',
  'systemctl',
  'iptables-save',
]);
const ELSEWHERE = new Map<string, CommandHelp>([
  ['minikube', { explanation: 'Orrery needs no minikube: its cluster is already running.', fix: 'kubectl get nodes' }],
  [
    'docker',
    {
      explanation: 'Docker is not installed, and Orrery does not need it. "lab image" builds images for this cluster.',
      fix: 'lab help image',
      topic: 'docker',
    },
  ],
  [
    'kubens',
    {
      explanation:
        'kubens is not installed. This changes the default namespace: kubectl config set-context --current --namespace=NAME',
    },
  ],
  [
    'kubectx',
    {
      explanation: 'kubectx is not installed. kubectl config lists and switches contexts.',
      fix: 'kubectl config get-contexts',
    },
  ],
  [
    'kustomize',
    { explanation: 'kustomize is built into kubectl: use "kubectl kustomize FOLDER" or "kubectl apply -k FOLDER".' },
  ],
]);

function serviceAddress(failure: Failure, name: string): CommandHelp | undefined {
  const host = name.replace(/^https?:\/\//, '').split(/[.:/]/)[0];
  if (!failure.around.objects.list('Service').some(({ metadata }) => metadata.name === host)) return undefined;
  return {
    explanation: `${name} is an address, not a program. lab http fetches its page.`,
    fix: failure.edited(insertBefore(failure.program, 'lab http')),
  };
}

function explainProgram(failure: Failure, name: string): CommandHelp | undefined {
  const { program, call, around } = failure;
  const [next] = call.args;
  const corrected = (text: string): string => failure.edited(replace(program, text));
  if (/^[\w-]+:$/.test(name) || name === '---')
    return {
      explanation: 'This is YAML, which the shell cannot run. Put it in a file, then use kubectl apply -f FILE.',
    };
  if (name.startsWith('-'))
    return {
      explanation: `${name} is the rest of a longer command. Put it on one line, or end the line before it with a backslash.`,
    };
  if (around.files.exists(name) && /\.ya?ml$/.test(name))
    return {
      explanation: `${name} is a manifest, not a program. kubectl sends it to the cluster.`,
      fix: `kubectl apply -f ${shellWord(name)}`,
    };
  if (around.files.exists(name) && name.endsWith('.sh'))
    return {
      explanation: 'The shell does not look for programs in the current folder.',
      fix: corrected(`bash ${shellWord(name)}`),
    };
  const address = name.includes('.') && serviceAddress(failure, name);
  if (address) return address;
  if (name === 'http' && next)
    return { explanation: 'http is a subcommand. Put lab before it.', fix: corrected('lab http') };
  if (name === 'cd..') return { explanation: 'A space is missing after cd.', fix: corrected('cd ..') };
  if (next && name + next.text === 'kubectl')
    return { explanation: 'kubectl is one word.', fix: failure.edited(replace(program, 'kubectl', next)) };
  const [, tool, joined = ''] = /^(kubectl|helm)[-.]?(.{2,})$/.exec(name) ?? [];
  if (tool && findSubcommand(tool as 'kubectl' | 'helm', '', joined))
    return { explanation: `A space is missing after ${tool}.`, fix: corrected(`${tool} ${joined}`) };
  if (NODE_PROGRAMS.has(name))
    return {
      explanation: `${name} runs on a node, and this terminal is on your own computer. Open a shell on the node first.`,
      fix: 'lab shell control-plane',
    };
  if (
    /^(nano|vim?|nvim|code|edit|open|notepad(\.exe|\+\+)?|gedit|emacs|subl|pico)$/.test(name) &&
    (name !== 'edit' || next?.text.includes('.'))
  )
    return {
      explanation: `${name} is not installed. Orrery has an editor of its own: lab edit FILE.`,
      fix: call.args.length === 1 && next?.text.includes('.') ? corrected('lab edit') : undefined,
    };
  const other = notACommand(failure, name);
  if (other) return other;
  if (findSubcommand('kubectl', '', name))
    return {
      explanation: `${name} is a subcommand. Put kubectl before it.`,
      fix: failure.edited(insertBefore(program, 'kubectl')),
    };
  if (/^(KUBECTL|HELM)$/.test(name))
    return { explanation: 'Commands are written in lowercase.', fix: failure.line.toLowerCase() };
  const meant =
    OTHER_NAMES.get(name) ??
    closest(name, PROGRAMS) ??
    (/^[kc]ub\w{2,7}$/i.test(name) && !ELSEWHERE.has(name) ? 'kubectl' : undefined);
  if (ELSEWHERE.has(name) || !meant) return ELSEWHERE.get(name) ?? unknownProgram(failure, name);
  return { explanation: `There is no program ${name}. Did you mean ${meant}?`, fix: corrected(meant) };
}

export const commandNotFound: Rule[] = [
  {
    when: /: (https?:\/\/\S+|\.?\/(?:kubectl|helm|lab)): No such file|no such file or directory: (https?:\/\/\S+|\.?\/(?:kubectl|helm|lab))$/m,
    program: 'shell',
    explain(failure, ...groups) {
      const { program } = failure;
      const name = groups.join('');
      if (program.text !== name) return undefined;
      if (name.startsWith('http'))
        return serviceAddress(failure, name) ?? { explanation: `${name} is an address, not a program.` };
      const bare = name.replace(/.*\//, '');
      return {
        explanation: `${bare} is not in that folder. The shell finds it by its name alone.`,
        fix: failure.edited(replace(program, bare)),
      };
    },
  },
  {
    when: NO_SUCH_PROGRAM,
    program: 'shell',
    topic: 'command-not-found',
    explain(failure, ...groups) {
      const name = groups.join('');
      return failure.program.text === name ? explainProgram(failure, name) : undefined;
    },
  },
  {
    when: /(kubectl|helm)\.exe: command not found|command not found: (kubectl|helm)\.exe/,
    explain: (failure) =>
      failure.program.text.endsWith('.exe')
        ? {
            explanation: 'In this shell, the name of a program has no .exe.',
            fix: failure.edited(replace(failure.program, failure.program.raw.slice(0, -4))),
          }
        : undefined,
  },
  {
    when: /^curl: \(6\) Could not resolve host: ([\w.-]+)|^wget: unable to resolve host address .([\w.-]+)/m,
    program: 'shell',
    explain({ around }, ...groups) {
      const host = groups.join('');
      const [name, namespace] = host.split('.');
      const service = around.objects.list('Service', namespace).find(({ metadata }) => metadata.name === name);
      if (!service) return undefined;
      return {
        explanation: `The name of Service ${name} resolves only inside the cluster, and this terminal is on your own computer.`,
        fix: `kubectl port-forward service/${name} -n ${service.metadata.namespace} 8080:${(service as { spec?: { ports?: { port: number }[] } }).spec?.ports?.[0]?.port ?? 80}`,
      };
    },
  },
];
