// kubectl words every failed connection alike, whichever host it called and whether or not that host answered.
import { apiDown } from '../../why/causes/api-servers.ts';
import { rootOf } from '../../why/finding.ts';
import { removeFlag, type Command } from '../command/command.ts';
import { group, type Advice, type Rules } from './rule.ts';
import { chosenServerLost, controlPlaneLost } from './unreachable.ts';

const CALLED = [/connection to the server (\S+) was refused/, /"https?:\/\/([^/"\\]+)/, /dial tcp ([^\s]+): /];

/** `host` or `host:port`, if the error names one. */
const calledIn = (output: string): string | undefined =>
  /lookup ([\w.-]+)/.exec(output)?.[1] ?? CALLED.map((pattern) => pattern.exec(output)?.[1]).find(Boolean);

const addressOf = (url: string | undefined): string | undefined => /\/\/(?:[^/@]*@)?([^/?#]+)/.exec(url ?? '')?.[1];
const hostOf = (address: string | undefined): string | undefined => address?.replace(/:\d+$/, '');

export function stoppedComponent({ around }: Command, ids: readonly string[]): Advice {
  const all = ids.flatMap((id) => around.components.filter((one) => one.id === id && !one.running));
  const [stopped] = all;
  if (!stopped) return undefined;
  // Starting only one of them would not help.
  if (all.length > 1 && all.every(({ isNodeOff, hasEnded }) => !isNodeOff && !hasEnded)) {
    const names = all.map(({ id }) => id);
    const explanation = `${names.join(' and ')} are not running, so nothing answers kubectl.`;
    return { explanation, fix: `lab component start ${names.join(' ')}` };
  }
  const effect =
    stopped.id === 'kube-apiserver' ? 'nothing answers kubectl' : 'the API server cannot read or store objects';
  const said = `${stopped.id} is not running, so ${effect}.`;
  if (stopped.isNodeOff) return `${said} Its node has no power.`;
  if (!stopped.hasEnded) return { explanation: said, fix: `lab component start ${stopped.id}` };
  const context = around.investigate();
  const outage = context && apiDown(context);
  return {
    explanation: outage?.because
      ? `${said} ${rootOf(outage).summary}`
      : `${said} ${around.node ? 'On its node,' : 'Open lab shell control-plane. There,'} check its manifest in /etc/kubernetes/manifests, and its container with crictl ps -a`,
    fix: around.node ? 'crictl ps -a' : 'lab shell control-plane',
  };
}

/** kubectl and helm fetch a URL themselves, before they send anything in it to the cluster. */
function failedDownload(command: Command): Advice {
  const { around, flags, args, output, tool } = command;
  const files = flags.filter(({ name }) => /^(filename|kustomize|values|repo)$/.test(name)).map(({ value }) => value);
  const urls = [...files, ...(tool === 'helm' ? args.map(({ text }) => text) : [])];
  const sources = urls.flatMap((url) => (/^(https?|oci):/.test(url ?? '') && addressOf(url)) || []);
  const called = calledIn(output);
  const server = addressOf(command.flag('server')?.value ?? around.kubeconfig.server);
  const named = sources.find((source) => source === called || hostOf(source) === called);
  const isCluster = called === server || /:(6443|8080)$|^api-load-balancer/.test(called ?? '');
  const isApiCall = /API group list|openapi|cluster unreachable/.test(output);
  // After a look-up or a redirect, the error names another address than the URL's.
  const isElsewhere = called ? !isCluster : around.isApiAnswering && around.mayDiagnose;
  const source = named ?? (isElsewhere && !isApiCall ? sources[0] : undefined);
  if (!source) return undefined;
  return `${tool} could not download from ${source}. The error is about that host, and not about your cluster. Check the URL and your internet connection, or use a local copy of the file.`;
}

/** The request failed before it was sent, or after the server had answered. */
function notForSilence({ output, tool }: Command): Advice {
  if (output.includes('proxyconnect'))
    return `${tool} could not reach the proxy that HTTPS_PROXY or its kubeconfig names. Correct the proxy, or add the server's host to NO_PROXY.`;
  if (output.includes('getting credentials'))
    return `${tool} sent no request, because the credential plug-in in its kubeconfig failed.`;
  if (/x509: |tls: |HTTP response to HTTPS client/.test(output))
    return {
      explanation: `A server answers at that address, but the TLS handshake with it failed. The end of the message says why. Check the server's address and the certificates in the kubeconfig.`,
      fix: 'kubectl config view --minify',
    };
  return undefined;
}

function wrongServer(command: Command): Advice {
  const { around, output, tool } = command;
  const server = command.flag('server');
  if (server)
    return {
      explanation: `-s and --server send kubectl to ${server.value}, where no API server answers.`,
      fix: command.edited(removeFlag(server)),
    };
  if (/(localhost|127\.0\.0\.1):8080/.test(output))
    return {
      explanation: `${tool} found no cluster in its kubeconfig and tried its default, localhost:8080. Check KUBECONFIG and the current context.`,
      fix: 'kubectl config get-contexts',
    };
  if (around.usesThisCluster || around.node) return undefined;
  return {
    explanation: "This kubeconfig names another server than the lab's, and that server does not answer.",
    fix: 'kubectl config view --minify',
  };
}

function unexplained({ around, output, tool }: Command): Advice {
  const called = calledIn(output);
  if (/lookup \S+/.test(output))
    return `${tool} could not look up the name ${called}, so it sent no request. Check that name in the command and in the kubeconfig.`;
  if (around.mayDiagnose && around.isApiAnswering)
    return {
      explanation: `${tool} got no answer${called ? ` from ${called}` : ''}, but the cluster's API server answers now. Try again. If that fails too, check the server's address in the kubeconfig.`,
      fix: 'kubectl config view --minify',
    };
  return `The server ${called ? `at ${called}` : 'in the kubeconfig'} does not answer. If that address is right, the API server may be restarting, or its node or static Pod may be broken.`;
}

export function noConnection(command: Command): Advice {
  // kubectl also reports a failed discovery when the server refused it.
  if (/^Error from server/m.test(command.output)) return undefined;
  return (
    notForSilence(command) ??
    chosenServerLost(command) ??
    wrongServer(command) ??
    controlPlaneLost(command) ??
    stoppedComponent(command, ['etcd', 'kube-apiserver']) ??
    unexplained(command)
  );
}

/** Before the rules that take such errors for the API server's. */
export const DOWNLOAD: Rules = group(
  { program: 'tool' },
  {
    download: {
      when: /connection to the server .* was refused|Unable to connect to the server|dial tcp|x509: /,
      typed: /(?:https?|oci):\/\//,
      say: failedDownload,
    },
  },
);
