// kind hands its own proxy variables to the nodes, where localhost is the node itself, so that every pull would fail.
type Environment = Readonly<Record<string, string | undefined>>;

const PROXY_VARIABLE = /^https?_proxy$/i;
/** The scheme and the credentials, then a loopback address. A proxy is often given without a scheme. */
const ON_LOOPBACK = /^((?:\w+:\/\/)?(?:[^/]*@)?)(?:localhost|127(?:\.\d+){3}|0\.0\.0\.0|\[::1\])(?=(?::\d+)?\/?$)/i;
/** Engines that run in a virtual machine forward this name to the computer's own loopback address. */
const COMPUTER = 'host.docker.internal';

interface EnginePlace {
  readonly platform: string;
  readonly socketPath: string;
}

const isInVirtualMachine = ({ platform, socketPath }: EnginePlace): boolean =>
  platform !== 'linux' || /\/(?:\.docker\/desktop|\.rd)\//.test(socketPath);

const loopbackProxies = (environment: Environment): [name: string, url: string][] =>
  Object.entries(environment).flatMap(([name, url = '']): [string, string][] =>
    PROXY_VARIABLE.test(name) && ON_LOOPBACK.test(url) ? [[name, url]] : [],
  );

/** What to change in kind's environment: each such proxy gets an address that nodes can reach, or is left out. */
export function proxiesForNodes(environment: Environment, engine: EnginePlace): Environment {
  const forNodes = (url: string): string | undefined =>
    isInVirtualMachine(engine) ? url.replace(ON_LOOPBACK, `$1${COMPUTER}`) : undefined;
  return Object.fromEntries(loopbackProxies(environment).map(([name, url]) => [name, forNodes(url)]));
}
