import { createHash } from 'node:crypto';
import { accessSync, readFileSync } from 'node:fs';
import path from 'node:path';
import Docker from 'dockerode';
import { logDefect } from '../shared/defect.ts';

type Environment = Readonly<Record<string, string | undefined>>;

export interface Engine {
  readonly docker: Docker;
  /** A socket, a named pipe, or the address of an engine elsewhere. */
  readonly socketPath: string;
  /** On another machine: what a cluster opens there is out of reach here. */
  readonly isRemote: boolean;
  /** Set by `identify`. */
  readonly isPodman?: boolean;
}

/** Where an engine listens when nobody chose one, in the order in which they are tried: Docker, Docker of this user, Podman. */
export function socketPaths(environment: Environment, platform: string): string[] {
  if (platform === 'win32') return ['//./pipe/docker_engine', '//./pipe/podman-machine-default'];
  const home = environment['HOME'] ?? '';
  const runtime = environment['XDG_RUNTIME_DIR'];
  return [
    '/var/run/docker.sock',
    ...(runtime ? [path.posix.join(runtime, 'docker.sock')] : []),
    ...['.docker/run', '.docker/desktop', '.rd', '.colima/default'].map((folder) =>
      path.posix.join(home, folder, 'docker.sock'),
    ),
    ...(runtime ? [path.posix.join(runtime, 'podman/podman.sock')] : []),
    '/run/podman/podman.sock',
    ...(platform === 'darwin'
      ? [path.posix.join(environment['TMPDIR'] ?? '/tmp', 'podman/podman-machine-default-api.sock')]
      : []),
  ];
}

/**
 * The engine that the docker command would use, and with it kind: that of $DOCKER_HOST, or of `docker context use`, or the first
 * that is there. Undefined: there is none.
 */
export function findEngine(environment: Environment, platform: string): Engine | undefined {
  const chosen = environment['DOCKER_HOST'] || hostOfContext(environment);
  const [, scheme = '', place = ''] = /^(\w+):\/\/(.*)$/.exec(chosen ?? '') ?? [];
  if (chosen && !['unix', 'npipe'].includes(scheme)) {
    const { hostname, port } = new URL(`http://${place || 'unknown'}`);
    return {
      docker: new Docker({ host: hostname, port: Number(port || 2375) }),
      socketPath: chosen,
      isRemote: scheme !== 'tcp' || !/^(localhost|127\..*|\[::1\])$/.test(hostname),
    };
  }
  const socketPath = (chosen ? [place] : socketPaths(environment, platform)).find(socketExists);
  return socketPath === undefined ? undefined : { docker: new Docker({ socketPath }), socketPath, isRemote: false };
}

/** Docker's named pipe on Windows serves one caller at a time, and `existsSync` takes a busy one for missing. */
function socketExists(file: string): boolean {
  try {
    accessSync(file);
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EBUSY';
  }
}

/** Podman also serves Docker's socket, and reports a bare version. Only it knows Buildah. */
export const isPodmanInfo = (info: object): boolean => 'BuildahVersion' in info;

/** Asks the engine. One that does not answer is judged by its socket. */
export async function identify(engine: Engine): Promise<Engine> {
  if (engine.isRemote) return engine;
  const info = (await engine.docker.info().catch(logDefect)) as object | undefined;
  return info ? { ...engine, isPodman: isPodmanInfo(info) } : engine;
}

/** For kind: it must go to the engine in which its clusters are looked for. */
export function environmentFor(
  { socketPath, isPodman }: Engine,
  environment: Environment,
  platform: string,
): Environment {
  if (isPodman ?? socketPath.includes('podman')) return { KIND_EXPERIMENTAL_PROVIDER: 'podman', ...environment };
  const host = socketPath.includes('://') ? socketPath : `${platform === 'win32' ? 'npipe' : 'unix'}://${socketPath}`;
  return { ...environment, DOCKER_HOST: host };
}

/** As the docker command keeps contexts: a folder each, named by the digest of the name. */
function hostOfContext(environment: Environment): string | undefined {
  const folder =
    environment['DOCKER_CONFIG'] ?? path.join(environment['HOME'] ?? environment['USERPROFILE'] ?? '', '.docker');
  const read = (file: string): unknown => {
    try {
      return JSON.parse(readFileSync(path.join(folder, file), 'utf8'));
    } catch {
      return undefined;
    }
  };
  const name =
    environment['DOCKER_CONTEXT'] || (read('config.json') as { currentContext?: string } | undefined)?.currentContext;
  if (!name || name === 'default') return undefined;
  const context = read(`contexts/meta/${createHash('sha256').update(name).digest('hex')}/meta.json`) as
    { Endpoints?: { docker?: { Host?: string } } } | undefined;
  return context?.Endpoints?.docker?.Host;
}

/** Runs a program inside a container and gives its exit code and what it printed. */
export async function execute(
  container: Docker.Container,
  command: readonly string[],
): Promise<{ code: number; output: string }> {
  const exec = await container.exec({ Cmd: [...command], AttachStdout: true, AttachStderr: true, Tty: true });
  const stream = await exec.start({ Tty: true });
  const chunks: Buffer[] = [];
  for await (const chunk of stream) chunks.push(chunk as Buffer);
  const { ExitCode } = await exec.inspect();
  return { code: ExitCode ?? 1, output: Buffer.concat(chunks).toString('utf8').replaceAll('\r\n', '\n') };
}
