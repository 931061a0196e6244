import { execFileSync, spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { createHash, randomBytes } from 'node:crypto';
import {
  chmodSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import Docker from 'dockerode';
import { findKind } from './command.ts';
import { KUBERNETES_MINOR } from '../contracts/kubernetes.ts';

export const NODE_IMAGE = `kindest/node:v${KUBERNETES_MINOR}.1`;
const START_LIMIT_MS = 30_000;
const KIND_VERSION = '0.31';

export interface TestEngine {
  readonly docker: Docker;
  readonly socketPath: string;
  readonly folder: string;
  /** A stand-in for the kind command. */
  readonly kind: string;
  readonly environment: NodeJS.ProcessEnv;
  /** Stops the engine; everything in it stops too, as when a person quits Docker. */
  stop(): Promise<void>;
  /** Starts it again on the same data. */
  start(): Promise<void>;
  dispose(): Promise<void>;
}

/** Why there can be no Docker Engine for tests here; undefined: there can. */
export function whyNoEngine(): string | undefined {
  if (process.platform !== 'linux' || process.getuid?.() !== 0) return 'a Docker Engine for tests needs root on Linux';
  for (const program of ['dockerd', 'docker', 'busybox'])
    if (spawnSync('sh', ['-c', `command -v ${program}`]).status !== 0)
      return `${program} is not installed (apt-get install docker.io busybox-static)`;
  return undefined;
}

/**
 * The real kind command, for what a stand-in cannot prove: that of PATH, or the one of conda-forge where micromamba is installed.
 *
 * @returns its file, or why there is none
 */
export function realKind(): { readonly file: string } | { readonly missing: string } {
  const own = path.join(import.meta.dirname, '../../.cache/conda-kind');
  const onPath = findKind(path.join(own, 'bin'), process.env, process.platform);
  if (onPath) return { file: onPath };
  if (
    spawnSync('micromamba', ['create', '-y', '-q', '-p', own, '-c', 'conda-forge', `kubernetes-kind=${KIND_VERSION}`], {
      timeout: 60_000,
    }).status === 0
  )
    return { file: path.join(own, 'bin/kind') };
  return {
    missing:
      'the kind command is neither on PATH nor to be had from conda-forge by micromamba (https://kind.sigs.k8s.io/docs/user/quick-start says how to install it)',
  };
}

/** A real Docker Engine of our own: own socket, own data, no network, no firewall rules. @throws what it said when it does not start */
export async function startEngine(): Promise<TestEngine> {
  const folder = mkdtempSync(path.join(tmpdir(), 'orrery-docker-'));
  const socketPath = path.join(folder, 'docker.sock');
  const log = path.join(folder, 'log');
  const run = (): ChildProcess =>
    spawn(
      'sh',
      [
        '-c',
        `exec dockerd --data-root ${folder}/data --exec-root ${folder}/exec --pidfile ${folder}/pid --host unix://${socketPath} --iptables=false --ip6tables=false --bridge=none --storage-driver=vfs >${log} 2>&1`,
      ],
      { stdio: 'ignore' },
    );
  const docker = new Docker({ socketPath });
  let daemon = run();
  const stop = async (): Promise<void> => {
    const gone = new Promise((resolve) => daemon.once('exit', resolve));
    daemon.kill('SIGTERM');
    await gone;
  };
  await answers(docker, daemon, log);
  const environment = { ...process.env, DOCKER_HOST: `unix://${socketPath}` };
  makeNodeImage(folder, environment);
  const kind = path.join(folder, 'kind');
  writeFileSync(kind, STAND_IN);
  chmodSync(kind, 0o755);
  return {
    docker,
    socketPath,
    folder,
    kind,
    environment,
    stop,
    async start() {
      daemon = run();
      await answers(docker, daemon, log);
    },
    async dispose() {
      for (const { Id } of await docker.listContainers({ all: true }))
        await docker
          .getContainer(Id)
          .remove({ force: true })
          .catch(() => {});
      await stop();
      rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
    },
  };
}

const LAYER_MEGABYTES = 40;

/** A registry on this machine with one image, `node:1`, that comes slowly. */
export async function startRegistry(): Promise<{ readonly image: string; close(): void }> {
  const layer = gzipSync(
    Buffer.concat([tarHeader('data', LAYER_MEGABYTES << 20), randomBytes(LAYER_MEGABYTES << 20), Buffer.alloc(1024)]),
    { level: 0 },
  );
  const digestOf = (content: Buffer): string => `sha256:${createHash('sha256').update(content).digest('hex')}`;
  const config = Buffer.from(
    JSON.stringify({
      architecture: { x64: 'amd64', arm64: 'arm64' }[process.arch as 'x64'],
      os: 'linux',
      config: {},
      rootfs: { type: 'layers', diff_ids: [digestOf(gunzipSync(layer))] },
    }),
  );
  const type = 'application/vnd.docker.distribution.manifest.v2+json';
  const manifest = Buffer.from(
    JSON.stringify({
      schemaVersion: 2,
      mediaType: type,
      config: {
        mediaType: 'application/vnd.docker.container.image.v1+json',
        size: config.length,
        digest: digestOf(config),
      },
      layers: [
        { mediaType: 'application/vnd.docker.image.rootfs.diff.tar.gzip', size: layer.length, digest: digestOf(layer) },
      ],
    }),
  );
  const server = createServer(({ url = '', method }, response) => {
    const content = url.includes('/manifests/')
      ? manifest
      : [config, layer].find((blob) => url.endsWith(digestOf(blob)));
    if (url === '/v2/') return void response.end('{}');
    if (!content) return void response.writeHead(404).end();
    response.writeHead(200, {
      'content-type': content === manifest ? type : 'application/octet-stream',
      'content-length': content.length,
      'docker-content-digest': digestOf(content),
    });
    if (method === 'HEAD') return void response.end();
    const pieces = Array.from({ length: Math.ceil(content.length / (1 << 20)) }, (_, index) =>
      content.subarray(index << 20, (index + 1) << 20),
    );
    const timer = setInterval(
      () => {
        const piece = pieces.shift();
        if (piece) return void response.write(piece);
        clearInterval(timer);
        response.end();
      },
      content === layer ? 40 : 0,
    );
    response.on('close', () => clearInterval(timer));
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return { image: `127.0.0.1:${(server.address() as { port: number }).port}/node:1`, close: () => void server.close() };
}

/** Of one file. */
function tarHeader(name: string, size: number): Buffer {
  const header = Buffer.alloc(512);
  for (const [at, text] of [
    [0, name],
    [100, '0000644'],
    [108, '0000000'],
    [116, '0000000'],
    [124, size.toString(8).padStart(11, '0')],
    [136, '00000000000'],
    [148, '        '],
    [156, '0'],
    [257, 'ustar\0' + '00'],
  ] as const)
    header.write(text, at, 'latin1');
  header.write(
    `${header
      .reduce((sum, byte) => sum + byte, 0)
      .toString(8)
      .padStart(6, '0')}\0 `,
    148,
    'latin1',
  );
  return header;
}

async function answers(docker: Docker, daemon: ChildProcess, log: string): Promise<void> {
  const from = Date.now();
  while (
    await docker.ping().then(
      () => false,
      () => true,
    )
  ) {
    if (daemon.exitCode !== null || Date.now() - from > START_LIMIT_MS)
      throw new Error(`dockerd did not start: ${readFileSync(log, 'utf8').trim().split('\n').at(-1)}`);
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
}

/** A node without Kubernetes: a shell, static Pods' manifests, and a systemctl that knows one unit. */
function makeNodeImage(folder: string, env: NodeJS.ProcessEnv): void {
  const root = path.join(folder, 'image');
  for (const name of ['bin', 'run', 'tmp', 'etc/kubernetes/manifests'])
    mkdirSync(path.join(root, name), { recursive: true });
  copyFileSync(
    ['/bin/busybox', '/usr/bin/busybox'].find((file) => existsSync(file))!,
    path.join(root, 'bin/busybox'),
  );
  for (const name of [
    'sh',
    'sleep',
    'mv',
    'mkdir',
    'ls',
    'cat',
    'basename',
    'rm',
    'touch',
    'hostname',
    'tail',
    'base64',
    'grep',
    'head',
    'cut',
    'timeout',
  ])
    symlinkSync('busybox', path.join(root, 'bin', name));
  writeFileSync(path.join(root, 'etc/kubernetes/manifests/kube-apiserver.yaml'), API_SERVER);
  for (const name of STATIC.slice(1))
    writeFileSync(path.join(root, 'etc/kubernetes/manifests', `${name}.yaml`), 'kind: Pod\n');
  writeFileSync(
    path.join(root, 'bin/systemctl'),
    '#!/bin/sh\ncase "$1" in is-active) [ -e /run/off-$2 ] && echo inactive || echo active;; stop) touch /run/off-$2;; start) rm -f /run/off-$2;; esac\n',
    { mode: 0o755 },
  );
  // kubectl exec runs what comes after -- in a Pod; here it is a Pod called `client`, whose wget knows one name.
  writeFileSync(path.join(root, 'bin/kubectl'), KUBECTL, { mode: 0o755 });
  for (const name of ['kube-proxy', ...STATIC])
    writeFileSync(path.join(root, 'bin', name), '#!/bin/sh\nwhile true; do sleep 1; done\n', { mode: 0o755 });
  writeFileSync(path.join(root, 'bin/kubelet'), KUBELET, { mode: 0o755 });
  writeFileSync(path.join(root, 'bin/curl'), CURL, { mode: 0o755 });
  execFileSync('sh', ['-c', `tar -C ${root} -c . | docker import - ${NODE_IMAGE}`], { env, stdio: 'ignore' });
}

const STATIC = ['kube-apiserver', 'etcd', 'kube-controller-manager', 'kube-scheduler'];
/** Starts and ends what the manifests say, on a control plane. */
const KUBELET = `#!/bin/sh
while true; do
  for name in ${STATIC.join(' ')}; do
    pid=$(cat /run/$name 2>/dev/null)
    if [ -e /etc/kubernetes/manifests/$name.yaml ]; then [ -n "$pid" ] || { $name & echo $! > /run/$name; }
    elif [ -n "$pid" ]; then kill $pid; rm /run/$name; fi
  done
  sleep 0.2
done
`;

const API_SERVER = `apiVersion: v1
kind: Pod
metadata: { name: kube-apiserver, namespace: kube-system }
spec:
  containers:
  - command: [kube-apiserver, --secure-port=6443]
    name: kube-apiserver
    volumeMounts: [{ mountPath: /etc/kubernetes/pki, name: k8s-certs, readOnly: true }]
  volumes: [{ hostPath: { path: /etc/kubernetes/pki, type: DirectoryOrCreate }, name: k8s-certs }]
`;

const KUBECTL = `#!/bin/sh
if [ "$2" = get ]; then grep -q audit-log-path /etc/kubernetes/manifests/kube-apiserver.yaml && echo '{}' >> /var/log/kubernetes/audit.log; exit 0; fi
[ "$1 $2 $3 $4 $5 $6" = "--kubeconfig=/etc/kubernetes/admin.conf exec -n default client --" ] || { echo "Error from server (NotFound): pods not found" >&2; exit 1; }
for url; do :; done
case "$url" in http://web) echo "Welcome to nginx";; http://web/none) echo "wget: server returned error: HTTP/1.1 404 Not Found" >&2; exit 1;; *) echo "wget: bad address '\${url#http://}'" >&2; exit 1;; esac
`;
const CURL = `#!/bin/sh
for url; do :; done
case "$url" in *:81/) echo "curl: (28) Connection timed out after 3000 milliseconds" >&2; exit 28;; *) printf '%s\\n200' "from $(hostname) to $url";; esac
`;

/** Speaks and labels as kind does; nodes are containers that do nothing. STAND_IN_FAILS: what it prints before it fails; STAND_IN_IMAGE: what it fetches. */
const STAND_IN = `#!/bin/sh
set -e
name=kind; kubeconfig=; retain=; image=
[ "$1" != version ] || { echo "kind v0.33.0 go1.25.0 linux/amd64"; exit; }
verb="$1 $2"; shift 2
[ "$verb" != "load image-archive" ] || { image=$(tar xOf "$1" manifest.json | sed 's/.*"RepoTags":."//; s/".*//'); shift; }
while [ $# -gt 0 ]; do case "$1" in --name) name=$2; shift;; --kubeconfig) kubeconfig=$2; shift;; --retain) retain=1;; --image|--wait|--config) shift;; esac; shift; done
nodes() { docker ps -a --filter label=io.x-k8s.kind.cluster=$name --format '"{{.Names}}"' | paste -sd' ' -; }
remove() { found=$(nodes); [ -z "$found" ] || { docker rm -f $(echo "$found" | tr -d '"') >/dev/null; echo "Deleted nodes: [$found]" >&2; }; }
step() { [ -z "$doing" ] || echo " ✓ $doing" >&2; doing=$1; [ -z "$1" ] || echo " • $1  ..." >&2; }
node() { docker run -d --restart=on-failure:1 --network none --name $1 --hostname $1 --label io.x-k8s.kind.cluster=$name --label io.x-k8s.kind.role=$2 ${NODE_IMAGE} sh -c 'rm -f /run/kube-* /run/etcd; [ '$2' = worker ] || kubelet & kube-proxy & trap "exit 0" TERM; while true; do sleep 1; done' >/dev/null; }
case "$verb" in
"create cluster")
  config=$(cat)
  echo "Creating cluster \\"$name\\" ..." >&2
  step "Ensuring node image (\${STAND_IN_IMAGE:-${NODE_IMAGE}}) 🖼"
  [ -z "$STAND_IN_IMAGE" ] || docker pull -q "$STAND_IN_IMAGE" >/dev/null
  step "Preparing nodes 📦 📦"
  node $name-control-plane control-plane
  number=0
  for worker in $(echo "$config" | grep -c 'role: worker' | xargs seq 1 2>/dev/null); do number=$((number + 1)); node $name-worker$([ $number = 1 ] || echo $number) worker; done
  step "Starting control-plane 🕹️"
  if [ -n "$STAND_IN_SLOW" ]; then sleep 30; fi
  if [ -n "$STAND_IN_FAILS" ]; then echo " ✗ $doing" >&2; [ -n "$retain" ] || remove; echo "ERROR: failed to create cluster: $STAND_IN_FAILS" >&2; exit 1; fi
  step "Installing CNI 🔌"
  step
  echo "Set kubectl context to \\"kind-$name\\"" >&2;;
"get kubeconfig") cat "$STAND_IN_KUBECONFIG";;
"load image-archive") docker image inspect "$image" >/dev/null 2>&1 || { echo "ERROR: image: \\"$image\\" not present locally" >&2; exit 1; }; for id in $(docker ps -q --filter label=io.x-k8s.kind.cluster=$name); do docker exec $id sh -c "echo $image >> /run/images"; done;;
"delete cluster") echo "Deleting cluster \\"$name\\" ..." >&2; remove; [ -z "$kubeconfig" ] || rm -f "$kubeconfig";;
*) echo "unknown command $verb" >&2; exit 1;;
esac
`;
