import { stringify } from 'yaml';
import { ApiClient } from '../../../client/api-client.ts';
import { configMaps } from '../../../client/resource-types.ts';
import { NotSimulatedError } from '../../../linux/processes/not-simulated.ts';
import type { Process, Program } from '../../../linux/processes/process.ts';
import { StatusError } from '../../../machinery/status.ts';
import { ConnectionRefusedError, UnreachableError } from '../../../machinery/transport.ts';
import { ADMIN_CONF, KubeadmError, type Call, type KubeadmNode } from './call.ts';
import { checkExpiration } from './certificates.ts';
import { parseCommandLine } from './command-line.ts';
import { CONTROL_PLANE_PHASES, writeControlPlane } from './control-plane-phase.ts';
import { init, initAddon, INIT_FLAGS } from './init.ts';
import { join, reset } from './membership.ts';
import { renew } from './renew.ts';
import { generateCertificateKey, uploadCertificates } from './shared-certificates.ts';
import { createToken, deleteTokens, generateToken, listTokens } from './tokens.ts';
import { plan } from './upgrade-plan.ts';
import { apply, upgradeKubeletConfig, upgradeNode } from './upgrade.ts';
import { listImages, pullImages } from './images.ts';
import { minorNumberOf } from '../../../../contracts/kubernetes.ts';
import { KUBECONFIGS, writeKubeconfigs } from './kubeconfigs.ts';

interface Command {
  readonly run: (call: Call) => void | Promise<unknown>;
  readonly operands?: string;
  readonly flags?: readonly string[];
}

const UPGRADE_FLAGS = ['dry-run', 'certificate-renewal', 'etcd-upgrade', 'ignore-preflight-errors'];
const PROXY_FLAGS = ['apiserver-advertise-address', 'control-plane-endpoint', 'kubernetes-version', 'pod-network-cidr'];
const JOIN_FLAGS = [
  'apiserver-advertise-address',
  'certificate-key',
  'control-plane',
  'ignore-preflight-errors',
  'node-name',
  'token',
  'discovery-token',
  'discovery-token-ca-cert-hash',
  'discovery-token-unsafe-skip-ca-verification',
];
const COMMANDS: Readonly<Record<string, Command>> = {
  'certs certificate-key': { run: (call) => call.say(generateCertificateKey(call)) },
  'certs check-expiration': { run: expiration },
  'certs renew': { run: renew, operands: 'all|NAME' },
  'config images list': { run: listImages },
  'config images pull': { run: pullImages },
  'init phase addon all': { run: (call) => initAddon(call, 'all'), flags: [...PROXY_FLAGS, 'service-cidr'] },
  'init phase addon coredns': {
    run: (call) => initAddon(call, 'coredns'),
    flags: ['kubernetes-version', 'service-cidr'],
  },
  'init phase addon kube-proxy': { run: (call) => initAddon(call, 'kube-proxy'), flags: PROXY_FLAGS },
  ...Object.fromEntries(
    Object.entries(CONTROL_PLANE_PHASES).map(([phase, flags]) => [
      `init phase control-plane ${phase}`,
      { run: (call: Call) => writeControlPlane(call, phase), flags },
    ]),
  ),
  ...Object.fromEntries(
    ['all', ...KUBECONFIGS].map((name) => [
      `init phase kubeconfig ${name}`,
      { run: (call: Call) => writeKubeconfigs(call, name) },
    ]),
  ),
  'init phase upload-certs': { run: uploadCertificates, flags: ['upload-certs', 'certificate-key'] },
  init: { run: init, flags: INIT_FLAGS },
  join: { run: join, operands: 'HOST:PORT', flags: JOIN_FLAGS },
  reset: { run: reset, flags: ['force', 'ignore-preflight-errors'] },
  'token create': {
    run: createToken,
    operands: '[TOKEN]',
    flags: ['ttl', 'description', 'groups', 'usages', 'print-join-command', 'certificate-key'],
  },
  'token delete': { run: deleteTokens, operands: 'TOKEN' },
  'token generate': { run: (call) => call.say(generateToken(call)) },
  'token list': { run: listTokens },
  'upgrade apply': { run: apply, operands: 'VERSION', flags: ['yes', 'force', ...UPGRADE_FLAGS] },
  'upgrade node phase kubelet-config': { run: upgradeKubeletConfig },
  'upgrade node': { run: upgradeNode, flags: UPGRADE_FLAGS },
  'upgrade plan': { run: plan, operands: '[VERSION]', flags: ['etcd-upgrade', 'ignore-preflight-errors'] },
  version: { run: version, flags: ['output'] },
};
const UNMODELLED =
  /^(config(?! images (list|pull))|kubeconfig|completion|alpha|upgrade diff|certs generate-csr|init phase(?! (upload-certs|addon|control-plane|kubeconfig))|(?!upgrade node phase kubelet-config)(join|reset|upgrade \w+) phase)\b/;

/** See docs/reference/nodes.md. */
export function kubeadm(node: KubeadmNode): Program {
  return async (process) => {
    try {
      await dispatch(process, node);
      return 0;
    } catch (error) {
      if (!(
        error instanceof KubeadmError ||
        error instanceof StatusError ||
        error instanceof ConnectionRefusedError ||
        error instanceof UnreachableError
      ))
        throw error;
      process.error(`error: ${error.message}\nTo see the stack trace of this error execute with --v=5 or higher\n`);
      return 1;
    }
  };
}

async function dispatch(process: Process, node: KubeadmNode): Promise<void> {
  const say = (...lines: string[]): void => process.print(`${lines.join('\n')}\n`);
  const { words, flags, unknown } = parseCommandLine(process.argv.slice(1));
  const typed = words.join(' ');
  const unmodelled = UNMODELLED.exec(typed)?.[0];
  if (unmodelled) throw new NotSimulatedError('tool', `kubeadm ${unmodelled}`, '"kubeadm help" lists what is.');
  if (unknown) throw new KubeadmError(`unknown flag: ${unknown}`);
  // A phase that does not exist must not run all of `init`.
  const name = Object.keys(COMMANDS).find(
    (command) => `${typed} `.startsWith(`${command} `) && command.includes(' phase') === words.includes('phase'),
  );
  if (!name && !/^(|help.*|certs|token|upgrade|init phase (addon|control-plane|kubeconfig))$/.test(typed))
    throw new KubeadmError(`unknown command ${JSON.stringify(typed)} for "kubeadm"`);
  if (!name || flags.has('help')) return say('Simulated commands:', ...usage(name ?? typed.replace(/^help ?/, '')));
  const command = COMMANDS[name]!;
  const ignored = [...flags.keys()].find((flag) => !command.flags?.includes(flag));
  if (ignored)
    throw new NotSimulatedError(
      'flag',
      `kubeadm ${name} --${ignored}`,
      'Nothing was changed. Add --help to list the simulated flags.',
    );
  const args = words.slice(name.split(' ').length);
  await command.run({ process, node, client: new ApiClient(node.transport), args, flags, say });
}

function usage(prefix: string): string[] {
  return Object.entries(COMMANDS)
    .filter(([name]) => name.startsWith(prefix))
    .flatMap(([name, { operands = '', flags = [] }]) => [
      `  kubeadm ${name} ${operands}`,
      ...(prefix ? flags.map((flag) => `      --${flag}`) : []),
    ]);
}

function version({ node, flags, say }: Call): void {
  const gitVersion = node.release();
  const minor = String(minorNumberOf(gitVersion));
  const clientVersion = { major: '1', minor, gitVersion, compiler: 'gc', platform: 'linux/amd64' };
  const format = flags.get('output');
  if (format === 'short') return say(gitVersion);
  if (format === 'json') return say(JSON.stringify({ clientVersion }, null, 2));
  if (format === 'yaml') return say(stringify({ clientVersion }));
  if (format) throw new KubeadmError(`invalid output format: ${format}`);
  say(
    `kubeadm version: &version.Info{Major:"1", Minor:"${minor}", GitVersion:"${gitVersion}", Compiler:"gc", Platform:"linux/amd64"}`,
  );
}

async function expiration({ process, client, say }: Call): Promise<void> {
  if (process.world.files.isFile(ADMIN_CONF)) {
    say('[check-expiration] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...');
    say("[check-expiration] Use 'kubeadm init phase upload-config kubeadm --config your-config-file' to re-upload it.");
    await client
      .get(configMaps, 'kube-system', 'kubeadm-config')
      .catch(() =>
        say('[check-expiration] Error reading configuration from the Cluster. Falling back to default configuration'),
      );
    say('');
  }
  checkExpiration(process);
}
