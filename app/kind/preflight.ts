import type Docker from 'dockerode';
import { statfsSync } from 'node:fs';
import { environmentFor, isPodmanInfo, type Engine } from './engine.ts';
import { findProgram, type ProgramSearch } from './find-program.ts';
import { proxiesForNodes } from './node-proxy.ts';

/** Something that stands in the way of a kind cluster, or may. */
export interface Finding {
  readonly id:
    | 'no-engine'
    | 'remote'
    | 'not-running'
    | 'no-permission'
    | 'old-engine'
    | 'rootless'
    | 'memory'
    | 'disk'
    | 'cgroup'
    | 'no-engine-command'
    | 'local-proxy'
    | 'no-kind';
  /** `stop`: a cluster cannot be made. `warn`: it may fail or be slow. */
  readonly severity: 'stop' | 'warn';
  readonly problem: string;
  readonly remedy: string;
}

export interface PreflightOptions extends ProgramSearch {
  /** Undefined: no socket of an engine is there. */
  readonly engine: Engine | undefined;
  readonly kind: string | undefined;
  /** Free bytes where the engine keeps images; undefined when it cannot be told. */
  readonly freeBytes?: (folder: string) => number | undefined;
}

const GIB = 2 ** 30;
const LEAST_MEMORY = 4 * GIB;
const LEAST_DISK = 10 * GIB;

const INSTALL: Readonly<Record<string, string>> = {
  linux:
    'Install Docker Engine: on Debian and Ubuntu `sudo apt-get install docker.io`, then `sudo usermod -aG docker $USER` and sign in again. With Podman, start its API socket: `systemctl --user enable --now podman.socket`.',
  darwin: 'Install Docker Desktop, Rancher Desktop or Colima, and start it.',
  win32: 'Install Docker Desktop or Rancher Desktop (with WSL 2), and start it.',
};
const START: Readonly<Record<string, string>> = {
  linux: 'Start it: `sudo systemctl start docker`, or for Podman `systemctl --user enable --now podman.socket`.',
  darwin: 'Start Docker Desktop (or Rancher Desktop, or `colima start`).',
  win32: 'Start Docker Desktop and wait until it is running.',
};
const MEMORY: Readonly<Record<string, string>> = {
  linux: 'Close other programs, or create a cluster without workers.',
  darwin:
    'Give it more in Docker Desktop: Settings, Resources. For Colima: `colima stop`, then `colima start --memory 6`. For Podman: `podman machine set --memory 6144`.',
  win32: 'Give WSL more: `memory=6GB` under [wsl2] in %UserProfile%\\.wslconfig.',
};

const on = (texts: Readonly<Record<string, string>>, platform: string): string => texts[platform] ?? texts['linux']!;

/** What is missing for a kind cluster on this machine, and how to fix it. Empty: all is well. */
export async function preflight(options: PreflightOptions): Promise<Finding[]> {
  const { kind, platform } = options;
  const findings: Finding[] = [];
  if (!kind)
    findings.push({
      id: 'no-kind',
      severity: 'stop',
      problem: 'The kind command was not found.',
      remedy:
        platform === 'darwin'
          ? 'Install it: `brew install kind`.'
          : platform === 'win32'
            ? 'Install it: `winget install Kubernetes.kind`.'
            : 'Download it from kind.sigs.k8s.io into a folder on your PATH.',
    });
  findings.push(...(await engineFindings(options)), ...commandFindings(options), ...proxyFindings(options));
  return findings;
}

/** Orrery uses the engine's socket, but kind runs its command. */
function commandFindings(options: PreflightOptions): Finding[] {
  const { engine, environment, platform } = options;
  if (!engine || engine.isRemote) return [];
  const chosen = environmentFor(engine, environment, platform)['KIND_EXPERIMENTAL_PROVIDER'];
  // Podman can serve Docker's socket, and kind falls back to it.
  const commands = chosen ? [chosen] : ['docker', 'podman'];
  if (commands.some((command) => findProgram(command, options))) return [];
  return [
    {
      id: 'no-engine-command',
      severity: 'stop',
      problem: `kind needs the ${commands[0]} command, which is not on PATH.`,
      remedy: `Install it or add its folder to PATH. When \`${commands[0]} version\` works in a new terminal, restart Orrery.`,
    },
  ];
}

function proxyFindings({ engine, environment, platform }: PreflightOptions): Finding[] {
  if (!engine || engine.isRemote) return [];
  const proxies = proxiesForNodes(environment, { platform, socketPath: engine.socketPath });
  const leftOut = Object.keys(proxies).find((name) => proxies[name] === undefined);
  if (!leftOut) return [];
  return [
    {
      id: 'local-proxy',
      severity: 'warn',
      problem: `${leftOut} names a proxy on localhost, which kind's nodes cannot reach, so a new cluster gets no proxy. Orrery loads the chapters' images onto the nodes itself.`,
      remedy: `If other images need the proxy, let it listen on an address that containers can reach, set ${leftOut} to that address and restart Orrery.`,
    },
  ];
}

async function engineFindings({ engine, platform, freeBytes = freeOn }: PreflightOptions): Promise<Finding[]> {
  if (!engine)
    return [
      {
        id: 'no-engine',
        severity: 'stop',
        problem: 'Docker or Podman is not installed, or is not running.',
        remedy: on(INSTALL, platform),
      },
    ];
  if (engine.isRemote)
    return [
      {
        id: 'remote',
        severity: 'stop',
        problem: `Docker is set to another machine (${engine.socketPath.replace(/\/\/[^@/]*@/, '//')}), and a cluster there could not be reached from here.`,
        remedy: 'Run `docker context use default`, unset DOCKER_HOST and restart Orrery.',
      },
    ];
  let info: Awaited<ReturnType<Docker['info']>>;
  try {
    info = (await engine.docker.info()) as typeof info;
  } catch (error) {
    return [unreachable(error, engine.socketPath, platform)];
  }
  const findings: Finding[] = [];
  const major = Number(/^(\d+)/.exec(String(info.ServerVersion))?.[1] ?? 0);
  if (!isPodmanInfo(info as object) && major > 0 && major < 20)
    findings.push({
      id: 'old-engine',
      severity: 'stop',
      problem: `Docker ${info.ServerVersion} is too old for kind.`,
      remedy: 'Use Docker 20.10 or newer.',
    });
  const security = ((info.SecurityOptions ?? []) as string[]).join(' ');
  if (/rootless/.test(security) && String(info.CgroupVersion) !== '2')
    findings.push({
      id: 'rootless',
      severity: 'stop',
      problem: 'The engine runs without root, and this system has cgroup v1.',
      remedy:
        'Rootless kind needs cgroup v2: boot with systemd.unified_cgroup_hierarchy=1, or use an engine that runs as root.',
    });
  else if (/rootless/.test(security) && info.CgroupDriver !== 'systemd')
    findings.push({
      id: 'rootless',
      severity: 'warn',
      problem: 'The engine runs without root and without systemd for its cgroups.',
      remedy: 'Delegate cgroups to your user: kind.sigs.k8s.io, section Rootless.',
    });
  if (info.CgroupDriver === 'none' || info.MemoryLimit === false)
    findings.push({
      id: 'cgroup',
      severity: 'stop',
      problem: 'The engine cannot limit memory: cgroups are not mounted here.',
      remedy: 'Mount cgroups (in a container or a chroot: ask whoever runs it), or use another machine.',
    });
  const memory = Number(info.MemTotal ?? 0);
  if (memory > 0 && memory < LEAST_MEMORY)
    findings.push({
      id: 'memory',
      severity: memory < LEAST_MEMORY / 2 ? 'stop' : 'warn',
      problem: `The engine has ${(memory / GIB).toFixed(1)} GiB of memory; a cluster of three nodes needs 4.`,
      remedy: on(MEMORY, platform),
    });
  const free = platform === 'linux' ? freeBytes(String(info.DockerRootDir ?? '/')) : undefined;
  if (free !== undefined && free < LEAST_DISK)
    findings.push({
      id: 'disk',
      severity: free < LEAST_DISK / 4 ? 'stop' : 'warn',
      problem: `${(free / GIB).toFixed(1)} GiB are free where the engine keeps images; a cluster needs 10.`,
      remedy: 'Remove what is not needed: `docker system prune`.',
    });
  return findings;
}

function unreachable(error: unknown, socketPath: string, platform: string): Finding {
  const { code } = error as NodeJS.ErrnoException;
  if (code === 'EACCES' || code === 'EPERM')
    return {
      id: 'no-permission',
      severity: 'stop',
      problem: `You do not have permission to use the container engine at ${socketPath}.`,
      remedy:
        platform === 'linux'
          ? '`sudo usermod -aG docker $USER`, then sign in again. (Members of that group are as powerful as root.)'
          : 'Start the engine as the user who uses it.',
    };
  return {
    id: 'not-running',
    severity: 'stop',
    problem: `An engine is installed, but nothing answers at ${socketPath} (${code ?? String(error)}).`,
    remedy: on(START, platform),
  };
}

function freeOn(folder: string): number | undefined {
  try {
    const { bavail, bsize } = statfsSync(folder);
    return bavail * bsize;
  } catch {
    return undefined;
  }
}
