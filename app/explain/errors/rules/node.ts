import { closest } from '../../../base/text/similar.ts';
import { replace, type Command } from '../command/command.ts';
import { NO_SUCH_PROGRAM } from '../command/shells.ts';
import { group, type Advice, type Rules } from './rule.ts';

const NODE_PROGRAMS = 'kubectl kubeadm crictl etcdctl systemctl journalctl sysctl swapoff modprobe apt-get apt-mark';
const KUBEADM_COMMANDS = 'init join reset token upgrade certs config version';

const kubeletCause = (output: string): string | undefined =>
  output.includes('[WARNING Swap]')
    ? 'Swap is on, and by default the kubelet does not start with it. swapoff -a turns it off.'
    : undefined;

const runtimeCause = (output: string): string =>
  output.includes('unknown service runtime.v1')
    ? 'containerd runs without its CRI plugin: check disabled_plugins in /etc/containerd/config.toml, and restart it.'
    : 'The container runtime is not running: start containerd with systemctl.';

const stillOnNode = ({ around }: Command, reason: string): Advice => ({
  explanation: `You are still on ${around.node}, ${reason}, so type exit first.`,
  fix: 'exit',
});

/** A program in a node's shell refused. The advice cannot read a node's files, and its commands have no exit status. */
export const NODE: Rules = group(
  { program: 'node' },
  {
    'lab-on-node': {
      when: /^lab: you are still on /m,
      say: (command) => stillOnNode(command, 'and lab runs on your own computer'),
    },
    'node-program': {
      when: NO_SUCH_PROGRAM,
      say(command, name) {
        if (command.program.text !== name || !command.around.node) return undefined;
        const said = `${command.around.node} has no program ${name}.`;
        if (/^(lab|git|flux)$/.test(name)) return stillOnNode(command, `and ${name} runs on your own computer`);
        if (/^kube(adm|let|ctl)$/.test(name)) return `${said} It comes in the package ${name}, which apt-get installs.`;
        const meant = closest(name, NODE_PROGRAMS.split(' '));
        return meant
          ? { explanation: `${said} Did you mean ${meant}?`, fix: command.edited(replace(command.program, meant)) }
          : said;
      },
    },
    'node-file': {
      when: /the path "(.+?)" does not exist|['‘ ]([^\s:'‘’]+)['’]?: No such file or directory$/m,
      say(command, path) {
        const { words, others, rest, around } = command;
        if (!around.node || ![...words, ...others].some((word) => word.text === path && !rest.includes(word)))
          return undefined;
        if (!path.startsWith('/') && around.ownFiles.exists(path))
          return stillOnNode(command, `and ${path} is on your own computer`);
        return `${around.node} has no ${path}. Each node has its own files, apart from your computer's.`;
      },
    },
    'node-kubeconfig': {
      when: /localhost:8080.* refused|127\.0\.0\.1:8080.* refused/,
      typed: /^(?:sudo )?(?:kubectl|k|helm) /,
      say: (command) =>
        command.around.node?.includes('worker')
          ? stillOnNode(command, 'where this user has no kubeconfig')
          : 'This user has no kubeconfig on this node. Type exit to leave it, or on a control-plane node, use: export KUBECONFIG=/etc/kubernetes/admin.conf',
    },
    'node-unit': {
      when: /^(?:Failed to .*: )?Unit (\S+) (?:could not be|not) found/m,
      say: 'This node has no unit $1. The usual ones are kubelet and containerd.',
    },
    'crictl-runtime': {
      when: /validate service connection: .*rpc error/,
      typed: /^(?:sudo )?crictl /,
      say: ({ output }) => ({
        explanation: 'crictl got no answer from the container runtime.',
        cause: runtimeCause(output),
      }),
    },
    'kubeadm-command': {
      when: /unknown command "(.+?)" for "kubeadm"/,
      say({ line }, typed) {
        const meant = closest(typed, KUBEADM_COMMANDS.split(' '));
        const explanation = `kubeadm has no command ${typed}.${meant ? ` Did you mean ${meant}?` : ''}`;
        return { explanation, fix: meant ? line.replace(typed, meant) : 'kubeadm --help' };
      },
    },
    'kubeadm-preflight': {
      when: /\[ERROR (\w+)/,
      typed: /kubeadm /,
      say({ output }) {
        const remedies = [
          /ERROR CRI/.test(output) && runtimeCause(output),
          /ERROR FileContent.*ip_forward/.test(output) &&
            'IP forwarding is off: set net.ipv4.ip_forward to 1 with sysctl.',
          /ERROR KubeletVersion/.test(output) && 'The kubelet is not installed.',
        ];
        const explanation = /ERROR (FileAvailable|Port)/.test(output)
          ? 'kubeadm changed nothing, because its files or ports are in use here. Check the prompt: is this the right node?'
          : 'kubeadm changed nothing, because the node is not ready for it. Each [ERROR] line is a check that failed.';
        return { explanation, cause: remedies.filter(Boolean).join(' ') || undefined };
      },
    },
    'kubeadm-join': {
      when: /couldn't validate the identity of the API Server|discovery\S*: Invalid value|without caCertHashes/,
      typed: /kubeadm /,
      say: 'The address, token or CA hash is missing, wrong or expired. On the control plane, this prints the whole command: kubeadm token create --print-join-command',
    },
    'kubeadm-kubelet': {
      when: /The kubelet is not healthy after/,
      say: ({ output }) => ({
        explanation: 'The kubelet did not start. Its log says why.',
        fix: 'journalctl -u kubelet -n 20',
        cause: kubeletCause(output),
      }),
    },
  },
);

/** Only kubeadm prints these, also when a script runs it. */
export const ETCD_JOIN: Rules = {
  'etcd-old-member': {
    when: /phase etcd-join: .*can only promote a learner member$/m,
    say: "etcd already lists a voting member with this machine's address, so kubeadm added no learner to promote. Deleting a Node leaves its member. On a healthy control plane node, check its ID with etcdctl member list, and remove it with etcdctl member remove. Then run kubeadm reset on this machine, which loses its certificates and its copy of etcd's data, and join again.",
  },
  'etcd-unhealthy': {
    when: /phase check-etcd: etcd cluster is not healthy/,
    say: "Too few of etcd's members answer this machine. Start or reconnect those that the message names. If one is lost for good, remove it with etcdctl member remove on a healthy control plane node. It loses its vote, and cannot return with its old data.",
  },
};

export const RUNNING_ON_NODE: Rules = group(
  { program: 'node' },
  {
    'kubeadm-waiting': {
      when: /Waiting for a healthy kubelet.*\s*$/,
      say: ({ output }) => ({
        explanation:
          'A healthy kubelet starts within seconds. If this goes on, press Ctrl+C and read its log: journalctl -u kubelet',
        cause: kubeletCause(output),
      }),
    },
  },
);
