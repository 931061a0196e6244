import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type Docker from 'dockerode';
import { expect, it } from 'vitest';
import { stepOf, whyFailed } from './create-progress.ts';
import { environmentFor, findEngine, identify, socketPaths } from './engine.ts';
import { preflight, type PreflightOptions } from './preflight.ts';
import { clusterConfig } from './provider.ts';
import { skewWarning } from './versions.ts';
import { KUBECTL_RELEASE, minorNumberOf } from '../contracts/kubernetes.ts';

/** As `docker info` answered on machines where kind works. */
const WELL = {
  ServerVersion: '28.3.2',
  OperatingSystem: 'Debian GNU/Linux 12 (bookworm)',
  CgroupDriver: 'systemd',
  CgroupVersion: '2',
  MemoryLimit: true,
  MemTotal: 16 * 2 ** 30,
  DockerRootDir: '/var/lib/docker',
  SecurityOptions: ['name=apparmor', 'name=seccomp,profile=builtin', 'name=cgroupns'],
};
const engine = (info: object | Error): PreflightOptions['engine'] => ({
  socketPath: '/var/run/docker.sock',
  isRemote: false,
  docker: {
    info: async () => {
      if (info instanceof Error) throw info;
      return info;
    },
  } as unknown as Docker,
});
const look = (
  more: Partial<PreflightOptions>,
): Promise<{ id: string; severity: string; problem: string; remedy: string }[]> =>
  preflight({
    engine: engine(WELL),
    kind: '/usr/bin/kind',
    platform: 'linux',
    environment: { PATH: '/usr/bin' },
    isExecutable: (file) => /docker(\.exe)?$/.test(file),
    freeBytes: () => 50 * 2 ** 30,
    ...more,
  });
const failing = (code: string): Error => Object.assign(new Error(code), { code });

it('finds nothing where all is well', async () => expect(await look({})).toEqual([]));

it.each<[string, Partial<PreflightOptions>, string[], RegExp]>([
  ['no kind', { kind: undefined }, ['stop no-kind'], /PATH/],
  [
    'a proxy on localhost',
    { environment: { PATH: '/usr/bin', https_proxy: 'localhost:3128' } },
    ['warn local-proxy'],
    /set https_proxy/,
  ],
  ['no kind on a Mac', { kind: undefined, platform: 'darwin' }, ['stop no-kind'], /brew/],
  ['no kind on Windows', { kind: undefined, platform: 'win32' }, ['stop no-kind'], /winget/],
  ['no engine', { engine: undefined }, ['stop no-engine'], /apt-get install docker\.io/],
  ['no engine on a Mac', { engine: undefined, platform: 'darwin' }, ['stop no-engine'], /Docker Desktop/],
  [
    'an engine that is off',
    { engine: engine(failing('ECONNREFUSED')) },
    ['stop not-running'],
    /systemctl start docker/,
  ],
  ['one that is not ours', { engine: engine(failing('EACCES')) }, ['stop no-permission'], /usermod -aG docker/],
  [
    'one elsewhere',
    { engine: { ...engine(WELL)!, socketPath: 'ssh://ada:secret@far', isRemote: true } },
    ['stop remote'],
    /docker context use default/,
  ],
  ['an old one', { engine: engine({ ...WELL, ServerVersion: '19.03.15' }) }, ['stop old-engine'], /20\.10/],
  [
    'Podman, whose numbers are others',
    { engine: engine({ ...WELL, ServerVersion: '5.4.0', OperatingSystem: 'fedora', BuildahVersion: '1.39.0' }) },
    [],
    /^$/,
  ],
  [
    'rootless on cgroup v1',
    { engine: engine({ ...WELL, CgroupVersion: '1', SecurityOptions: ['name=rootless'] }) },
    ['stop rootless'],
    /cgroup v2/,
  ],
  [
    'rootless without systemd',
    { engine: engine({ ...WELL, CgroupDriver: 'cgroupfs', SecurityOptions: ['name=rootless'] }) },
    ['warn rootless'],
    /Delegate/,
  ],
  ['no cgroups', { engine: engine({ ...WELL, CgroupDriver: 'none' }) }, ['stop cgroup'], /Mount cgroups/],
  ['little memory', { engine: engine({ ...WELL, MemTotal: 3 * 2 ** 30 }) }, ['warn memory'], /without workers/],
  [
    'far too little',
    { engine: engine({ ...WELL, MemTotal: 2 ** 30 }), platform: 'win32' },
    ['stop memory'],
    /wslconfig/,
  ],
  ['little disk', { freeBytes: () => 5 * 2 ** 30 }, ['warn disk'], /prune/],
  ['no disk', { freeBytes: () => 2 ** 30 }, ['stop disk'], /prune/],
  ['a proxy, which kind handles', { environment: { PATH: '/usr/bin', HTTPS_PROXY: 'http://proxy:3128' } }, [], /^$/],
  [
    'a socket without the docker command',
    { platform: 'darwin', isExecutable: () => false },
    ['stop no-engine-command'],
    /docker version/,
  ],
  [
    "Podman's socket without its command",
    { engine: { ...engine(WELL)!, socketPath: '/run/podman/podman.sock' } },
    ['stop no-engine-command'],
    /podman version/,
  ],
  [
    'docker.exe on Path',
    { platform: 'win32', environment: { Path: 'C:\\a;D:\\b' }, isExecutable: (file) => file === 'D:\\b\\docker.exe' },
    [],
    /^$/,
  ],
])('%s', async (_, options, found, remedy) => {
  const findings = await look(options);
  expect(findings.map(({ id, severity }) => `${severity} ${id}`)).toEqual(found);
  expect(findings.map((finding) => finding.remedy).join()).toMatch(remedy);
  expect(JSON.stringify(findings)).not.toContain('secret');
});

// version-history
/** Recorded from kind v0.31.0 as it made a cluster of three v1.36.2 nodes. */
const MADE = `Creating cluster "orrery" ...
 • Ensuring node image (kindest/node:v1.36.2) 🖼  ...
 ✓ Ensuring node image (kindest/node:v1.36.2) 🖼
 • Preparing nodes 📦 📦 📦   ...
 ✓ Preparing nodes 📦 📦 📦 
 • Writing configuration 📜  ...
 ✓ Writing configuration 📜
 • Starting control-plane 🕹️  ...
 ✓ Starting control-plane 🕹️
 • Installing CNI 🔌  ...
 ✓ Installing CNI 🔌
 • Installing StorageClass 💾  ...
 ✓ Installing StorageClass 💾
 • Joining worker nodes 🚜  ...
 ✓ Joining worker nodes 🚜
 • Waiting ≤ 3m0s for control-plane = Ready ⏳  ...
 ✓ Waiting ≤ 3m0s for control-plane = Ready ⏳
 • Ready after 3s 💚
Set kubectl context to "kind-orrery"
You can now use your cluster with:

kubectl cluster-info --context kind-orrery --kubeconfig /home/ada/orrery.kubeconfig

Have a nice day! 👋`;
it('tells each step of kind once', () => {
  const steps = [
    'Pulling the node image',
    'Preparing nodes',
    'Writing the configuration',
    'Starting the control plane',
    'Installing the network',
    'Installing storage',
    'Joining workers',
    'Waiting until it is ready',
    'Done',
  ];
  expect(MADE.split('\n').flatMap((line) => stepOf(line)?.step ?? [])).toEqual(steps);
});

it('has kubelets accept cgroup v1 where the engine has nothing newer', () => {
  expect(clusterConfig('a', 1, false)).toEqual({
    kind: 'Cluster',
    apiVersion: 'kind.x-k8s.io/v1alpha4',
    name: 'a',
    nodes: [{ role: 'control-plane' }, { role: 'worker' }],
  });
  expect(clusterConfig('a', 0, true)).toMatchObject({
    kubeadmConfigPatches: [
      'kind: KubeletConfiguration\napiVersion: kubelet.config.k8s.io/v1beta1\nfailCgroupV1: false\n',
    ],
  });
});

// version-history: these failures are recorded.
/** What each failure of `docker run` begins with: words of it must not be taken for the reason. */
const RUN =
  'ERROR: failed to create cluster: command "docker run --name x-control-plane --label io.x-k8s.kind.role=control-plane --privileged --security-opt seccomp=unconfined --net kind --restart=on-failure:1 --init=false --cgroupns=private --publish=127.0.0.1:18099:6443/TCP kindest/node:v1.36.1" failed with error: exit status 125\n\nCommand Output: 49c1ec66600a\ndocker: Error response from daemon: ';
/** As kind 0.32's source prints it, with a shorter script: Envoy's configuration spreads the command over many lines. */
const RUN_BALANCER = `ERROR: failed to create cluster: command "docker run --name x-external-load-balancer --hostname x-external-load-balancer --label io.x-k8s.kind.role=external-load-balancer --detach --tty --label io.x-k8s.kind.cluster=x --net kind --restart=on-failure:1 --init=false --cgroupns=private --publish=127.0.0.1:18099:6443/TCP docker.io/envoyproxy/envoy:v1.36.2 bash -c 'mkdir -p /home/envoy && echo -en '"'"'\nnode:\n  cluster: x\n\n'"'"' > /home/envoy/envoy.yaml'" failed with error: exit status 125\n\nCommand Output: `;
const PULL_BALANCER = `${RUN_BALANCER}Unable to find image 'envoyproxy/envoy:v1.36.2' locally\n`;
it.each([
  [
    `${PULL_BALANCER}docker: Error response from daemon: no such host`,
    'no-image',
    /load balancer's image, envoyproxy\/envoy:v1.36.2,/,
  ],
  [
    `${RUN_BALANCER}docker: Error response from daemon: network kind not found.`,
    'kind-failed',
    /network kind not found/,
  ],
  [
    `${PULL_BALANCER}Status: Downloaded newer image for envoyproxy/envoy:v1.36.2\ndocker: Error response from daemon: port is already allocated`,
    'port-taken',
    /port/,
  ],
  [
    'ERROR: failed to create cluster: node(s) already exist for a cluster with the name "x"',
    'exists',
    /already exists/,
  ],
  [
    `${RUN}driver failed programming external connectivity on endpoint port-control-plane (c0f7ab8699f3): Error starting userland proxy: listen tcp4 127.0.0.1:18099: bind: address already in use\n\nRun 'docker run --help' for more information`,
    'port-taken',
    /port/,
  ],
  [
    `${RUN}failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: unable to apply caps: operation not permitted: unknown\n\nRun 'docker run --help' for more information`,
    'no-privilege',
    /privileged/,
  ],
  [
    `${RUN}No command specified\n\nRun 'docker run --help' for more information`,
    'kind-failed',
    /^kind failed: No command specified$/,
  ],
  [
    ' ✗ Ensuring node image (nowhere.invalid/x:1) 🖼\nERROR: failed to create cluster: failed to pull image "nowhere.invalid/x:1": command "docker pull nowhere.invalid/x:1" failed with error: exit status 1\n\nCommand Output: Error response from daemon: Get "https://nowhere.invalid/v2/": dial tcp: lookup nowhere.invalid on 10.0.0.1:53: no such host',
    'no-image',
    /pulled/,
  ],
  [
    `ERROR: failed to create cluster: failed to get docker info: command "docker info --format '{{json .}}'" failed with error: exit status 1\n\nCommand Output: {"ID":"","CgroupDriver":"","Containers":0}\nCannot connect to the Docker daemon at unix:///tmp/none.sock. Is the docker daemon running?`,
    'not-running',
    /not running/,
  ],
  ['write /var/lib/docker/tmp/x: no space left on device', 'disk-full', /full/],
  [
    'ERROR: failed to create cluster: could not find a log line that matches "Reached target .*Multi-User System.*|detected cgroup v1"',
    'cgroup',
    /cgroups/,
  ],
  [
    'ERROR: failed to create cluster: failed to init node with kubeadm: ...\n[kubelet-check] The kubelet is not healthy after 4m0s\ncontext deadline exceeded',
    'timed-out',
    /in time/,
  ],
  // Recorded: the kubelets refused cgroup v1.
  [
    `ERROR: failed to create cluster: failed to init node with kubeadm: command "docker exec --privileged orrery-control-plane kubeadm init --config=/kind/kubeadm.conf --skip-token-print --v=6" failed with error: exit status 1\n\nCommand Output: [init] Using Kubernetes version: v1.36.2\nI1223 01:31:03.199913     162 kubelet.go:69] Stopping the kubelet\nI1223 01:31:03.873791     162 envvar.go:195] "cgroup, permission denied: said in passing"\nerror: error execution phase wait-control-plane: cannot obtain client without bootstrap: could not bootstrap the admin user in file admin.conf: unable to create ClusterRoleBinding: Post "https://172.28.0.2:6443/apis/rbac.authorization.k8s.io/v1/clusterrolebindings?timeout=10s": dial tcp 172.28.0.2:6443: connect: connection refused`,
    'timed-out',
    /in time/,
  ],
])('%s', (output, code, message) =>
  expect(whyFailed(output, '/log')).toMatchObject({
    code,
    message: expect.stringMatching(message),
    remedy: expect.stringContaining('/log'),
  }),
);

it('looks for engines where they listen', () => {
  expect(socketPaths({ HOME: '/home/ada', XDG_RUNTIME_DIR: '/run/user/1000' }, 'linux')).toEqual(
    expect.arrayContaining([
      '/var/run/docker.sock',
      '/run/user/1000/docker.sock',
      '/home/ada/.colima/default/docker.sock',
      '/run/user/1000/podman/podman.sock',
    ]),
  );
  expect(socketPaths({}, 'win32')[0]).toContain('pipe');
});

it('uses the engine that the docker command would use, and has kind use it too', () => {
  const home = mkdtempSync(path.join(tmpdir(), 'orrery-engine-'));
  const socket = path.join(home, 'desktop.sock');
  writeFileSync(socket, '');
  // As `docker context create desktop` and `docker context use desktop` leave them.
  const meta = path.join(home, '.docker/contexts/meta', createHash('sha256').update('desktop').digest('hex'));
  mkdirSync(meta, { recursive: true });
  writeFileSync(
    path.join(meta, 'meta.json'),
    JSON.stringify({
      Name: 'desktop',
      Metadata: {},
      Endpoints: { docker: { Host: `unix://${socket}`, SkipTLSVerify: false } },
    }),
  );
  writeFileSync(path.join(home, '.docker/config.json'), '{"currentContext":"desktop"}');
  const found = findEngine({ HOME: home }, 'linux')!;
  expect(found).toMatchObject({ socketPath: socket, isRemote: false });
  expect(environmentFor(found, { HOME: home }, 'linux')).toEqual({ HOME: home, DOCKER_HOST: `unix://${socket}` });
  expect(findEngine({ HOME: home, DOCKER_HOST: `unix://${home}/none.sock` }, 'linux')).toBeUndefined();
  expect(
    ['tcp://localhost:2375', 'tcp://10.0.0.7:2376', 'ssh://ada@far'].map(
      (host) => findEngine({ HOME: home, DOCKER_HOST: host }, 'linux')?.isRemote,
    ),
  ).toEqual([false, true, true]);
  rmSync(home, { recursive: true });
});

it('tells kind to use Podman when Podman answers on Docker’s socket', async () => {
  const podman = await identify(engine({ ...WELL, ServerVersion: '5.6.1', BuildahVersion: '1.41.4' })!);
  expect(environmentFor(podman, {}, 'linux')).toEqual({ KIND_EXPERIMENTAL_PROVIDER: 'podman' });
});

it('warns of the versions that the pinned kubectl does not support', () => {
  const minor = minorNumberOf(KUBECTL_RELEASE);
  const warned = [-2, -1, 0, 1, 2].map((step) => skewWarning(`v1.${minor + step}.0`) !== undefined);
  expect(warned).toEqual([true, false, false, false, true]);
});
