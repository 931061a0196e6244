import { OrreryError } from '../base/errors/index.ts';

/** The steps of `kind create cluster`, as it names them, with their usual share of the whole. */
const STEPS: readonly (readonly [pattern: RegExp, step: string, fraction: number])[] = [
  [/Ensuring node image/, 'Pulling the node image', 0.05],
  [/Preparing nodes/, 'Preparing nodes', 0.4],
  [/Configuring the external load balancer/, 'Configuring the load balancer', 0.45],
  [/Writing configuration/, 'Writing the configuration', 0.5],
  [/Starting control-plane/, 'Starting the control plane', 0.55],
  [/Installing CNI/, 'Installing the network', 0.75],
  [/Installing StorageClass/, 'Installing storage', 0.8],
  [/Joining more control-plane/, 'Joining the other control plane nodes', 0.82],
  [/Joining worker nodes/, 'Joining workers', 0.85],
  [/Waiting .* for control-plane/, 'Waiting until it is ready', 0.9],
  [/Set kubectl context/, 'Done', 1],
];

/** Which step a line of kind's output begins; undefined: none. That a step ended (✓, ✗) is told in the same words. */
export function stepOf(line: string): { readonly step: string; readonly fraction: number } | undefined {
  const found = /^\s*[✓✗]/.test(line) ? undefined : STEPS.find(([pattern]) => pattern.test(line));
  return found && { step: found[1], fraction: found[2] };
}

/** The image that kind chose by itself, from the line that says that it sees to it. */
export function nodeImageIn(line: string): string | undefined {
  return /Ensuring node image \((\S+)\)/.exec(line)?.[1];
}

/** By what kind prints when it fails. The first that fits, from the most telling on. */
const REASONS: readonly (readonly [pattern: RegExp, code: string, message: string, remedy: string])[] = [
  [
    /Cannot connect to the Docker daemon/i,
    'not-running',
    'The container engine is not running.',
    'Start it and try again.',
  ],
  [
    /node\(s\) already exist for a cluster with the name/,
    'exists',
    'A cluster with that name already exists.',
    'Choose another name, or use the existing cluster.',
  ],
  [
    /port is already allocated|address already in use|ports are not available/i,
    'port-taken',
    'A port that the cluster needs is taken by another program.',
    'Stop that program, or let kind choose the port.',
  ],
  [/no space left on device/i, 'disk-full', 'The disk is full.', 'Remove what is not needed: `docker system prune`.'],
  [
    /failed to pull image|manifest unknown|pull access denied|no such host|i\/o timeout.*registry|TLS handshake timeout/i,
    'no-image',
    'The node image could not be pulled.',
    'Check your network and proxy settings. With the image loaded beforehand, no network is needed.',
  ],
  [
    /too many open files|inotify/i,
    'inotify',
    'The system allows too few watched files.',
    '`sudo sysctl fs.inotify.max_user_watches=524288 fs.inotify.max_user_instances=512`',
  ],
  [
    /operation not permitted|privileged (mode|containers?) (is|are) (incompatible|not allowed)/i,
    'no-privilege',
    'The container engine cannot start privileged containers, which kind needs for its nodes.',
    'This happens when the engine runs in a container or a sandbox. Use an engine on the host, or the simulated cluster.',
  ],
  [
    /could not find a log line that matches "Reached target|cgroup/i,
    'cgroup',
    "A node's system did not start: usually cgroups, or too little memory.",
    'See the log. On Linux, cgroup v2 with systemd works best.',
  ],
  [
    /error execution phase wait-control-plane|timed out waiting for the condition|kubelet is not (running|healthy)|context deadline exceeded/i,
    'timed-out',
    'The control plane did not come up in time.',
    'Usually too little memory or a slow disk: give the engine more, or use fewer nodes.',
  ],
  [/permission denied/i, 'no-permission', 'The container engine denied access.', 'Check your access with `docker ps`.'],
];

/** What went wrong in its own words: commands that kind quotes and what kubeadm did before name cgroups and ports whatever happened. */
function errorIn(output: string): string {
  return output
    .replaceAll(/command "(?:(?!command ").)*?" failed with error: exit status \d+/gs, 'command failed')
    .replaceAll(/^(?:(?:Command Output: )?\{"|[IW]\d{4} ).*$/gm, '');
}

/** What kind, or the engine through it, said last about a failure: one line. */
export function lastWords(output: string): string {
  const lines = errorIn(output)
    .split('\n')
    .map((line) => line.replace(/^Command Output: /, '').trim())
    .filter((line) => line !== '');
  const told =
    lines.map((line) => /Error response from daemon: (.+)$/.exec(line)?.[1]).findLast((words) => words) ??
    lines.findLast((line) => line.startsWith('ERROR: ')) ??
    lines.at(-1) ??
    'no output';
  return told.replace(/^ERROR: /, '');
}

/** kind pulls the node image itself. It leaves the load balancer's, which differs between its versions, to `docker run`. */
function missingBalancerImage(output: string): string | undefined {
  if (/Downloaded newer image|no space left on device/.test(output)) return undefined;
  return /role=external-load-balancer .*\nCommand Output: Unable to find image '(\S+)' locally/s.exec(output)?.[1];
}

/** Why `kind create cluster` failed, from all that it printed. */
export function whyFailed(output: string, log: string): OrreryError {
  const image = missingBalancerImage(output);
  if (image)
    return new OrreryError('no-image', `The load balancer's image, ${image}, could not be pulled.`, {
      remedy: `An offline bundle does not hold it. Check your network, load it with \`docker load\`, or choose one control plane node. Full log: ${log}`,
    });
  const error = errorIn(output);
  const [, code, message, remedy] = REASONS.find(([pattern]) => pattern.test(error)) ?? [
    undefined,
    'kind-failed',
    `kind failed: ${lastWords(output)}`,
    'See the log for details.',
  ];
  return new OrreryError(code, message, { remedy: `${remedy} Full log: ${log}` });
}
