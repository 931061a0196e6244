// Looks at containers from their node, so that it also works for an image without a shell.
import { SocketAddress } from 'node:net';
import { fullImageName } from '../base/k8s/image-name.ts';
import type { ContainersCapability, RunningContainer } from '../cluster/containers.ts';
import type { ListeningSocket } from '../cluster/diagnostics.ts';

type RunOnNode = (node: string, command: readonly string[]) => Promise<{ code: number; output: string }>;

const LIMIT_SECONDS = '5';
const CTR = ['ctr', '-n', 'k8s.io'];
const SOCKET_TABLES = ['tcp', 'tcp6', 'udp', 'udp6'];
/** The kernel's states of a listening TCP socket and an unconnected UDP one. */
const OPEN_STATES: Readonly<Record<string, string>> = { tcp: '0A', udp: '07' };
const SOCKET_ROW = /\/(tcp|udp)6?: *\d+: ([\dA-F]+):([\dA-F]{4}) \S+ (\w\w) /g;
const CRI_METADATA = 'io.cri-containerd.container.metadata';

export function kindContainers(runOnNode: RunOnNode): ContainersCapability {
  const run = (node: string, ...command: string[]): ReturnType<RunOnNode> =>
    runOnNode(node, ['timeout', '--foreground', LIMIT_SECONDS, ...command]);
  const ctr = async (node: string, ...args: string[]): Promise<string> => {
    const { code, output } = await run(node, ...CTR, ...args);
    if (code !== 0) throw new Error(`ctr failed on ${node}: ${output}`);
    return output;
  };
  return {
    async sockets(container) {
      const { node } = container;
      const pid = rowsOf(await ctr(node, 'tasks', 'ls')).find(([task]) => task === idOf(container))?.[1];
      if (!pid) throw new Error(`The container is not running on ${node}.`);
      const files = SOCKET_TABLES.map((table) => `/proc/${pid}/net/${table}`);
      // Without IPv6 two of the files are missing, so the exit code says nothing.
      const { output } = await run(node, 'grep', '-sH', '', ...files);
      if (!output.includes('local_address')) throw new Error(`The container's sockets cannot be read on ${node}.`);
      return socketsIn(output);
    },

    async hasTagMoved(container, image) {
      const running = imageIdIn(await ctr(container.node, 'containers', 'info', idOf(container)));
      const rows = rowsOf(await ctr(container.node, 'images', 'ls'));
      // An image is listed under each of its names and under its id, all with one digest.
      const tagged = rows.find(([name]) => name === fullImageName(image))?.[2];
      const current = rows.find(([name, , digest]) => name?.startsWith('sha256:') && digest === tagged)?.[0];
      if (!current || !running?.startsWith('sha256:')) throw new Error(`The id of image ${image} is not known.`);
      return current !== running;
    },
  };
}

const idOf = ({ id }: RunningContainer): string => id.replace('containerd://', '');

const rowsOf = (table: string): string[][] => table.split('\n').map((line) => line.split(/\s+/));

function imageIdIn(info: string): string | undefined {
  // Deprecation warnings may come first.
  const { Extensions } = JSON.parse(info.slice(info.search(/^\{/m))) as {
    Extensions?: Record<string, { value?: string }>;
  };
  const metadata = Buffer.from(Extensions?.[CRI_METADATA]?.value ?? '', 'base64').toString();
  return (JSON.parse(metadata) as { Metadata?: { ImageRef?: string } }).Metadata?.ImageRef;
}

function socketsIn(tables: string): ListeningSocket[] {
  return [...tables.matchAll(SOCKET_ROW)].flatMap(([, protocol = '', address = '', port = '', state]) =>
    state === OPEN_STATES[protocol] ? { address: addressOf(address), port: parseInt(port, 16), protocol } : [],
  );
}

/** The kernel prints an address as little-endian words. */
function addressOf(hex: string): string {
  const bytes = Buffer.from(hex, 'hex').swap32();
  if (bytes.length === 4) return bytes.join('.');
  const address = bytes.toString('hex').replace(/.{4}(?!$)/g, '$&:');
  return new SocketAddress({ address, family: 'ipv6' }).address.replace(/^::ffff:/, '');
}
