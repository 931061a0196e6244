import type { Container, Pod, Service, Stored } from '../../../contracts/k8s/index.ts';
import { isReady } from '../../objects/pods.ts';
import { about, faultOnly, firstFinding, type Finding, type LogRule } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { accessDenied, parseForbidden } from './access.ts';
import { changedPassword } from './changed-password.ts';
import { cannotConnect } from './container-activity.ts';
import { serviceRefOf } from '../../objects/routes.ts';
import { nameUnresolved } from './dns.ts';
import { LOGIN_FAILED, trailingNewline, unexpandedVariable } from './environment.ts';
import { windowsLineEnds } from './line-ends.ts';
import { isError, isHarmless, NETWORK_ERROR } from './log-lines.ts';
import { fileNotMounted, hiddenProgram, missingInterpreter, mountAt, noIndexPage, pathsIn } from './mounts.ts';
import { permissionDenied } from './permissions.ts';
import { portTaken, wrongLocalhost } from './ports.ts';
import { deniedByProfile } from './profiles.ts';
import { noInternet, standInNeighbour } from './simulator-limits.ts';

const NOT_EMPTY =
  'The database needs an empty data directory, and this one has files. The root of a disk, for one, holds lost+found: mount the volume with a subPath.';
const OLD_LAYOUT =
  'This image is PostgreSQL 18 or later, which refuses a volume at /var/lib/postgresql/data and the data of older versions. For a new database, mount the volume at /var/lib/postgresql. For existing data, use the version that wrote it, such as postgres:17.';
const NO_INTERPRETER_LINE =
  'Linux cannot run the command: it is a script that does not begin with a #! line, or a binary for another processor.';
const NO_PROGRAM = /([^\s":]+)"?: (?:command |executable file )?not found/;
const UNRESOLVED_NAME =
  /(?:bad address|resolve host:?|can't resolve|can't find|lookup|not found in upstream|translate host name|server host) ['"]?([a-z][\w.-]*(?::\/\/[^\s'"]*[\w/])?)/i;

/** The cause that rests on the latest of these lines, with that line as its evidence. */
export function restingOn(
  lines: readonly string[],
  examine: (line: string) => Finding | undefined,
): Finding | undefined {
  return firstFinding(new Set(lines.toReversed()), (line) => {
    const cause = isHarmless(line) ? undefined : examine(line);
    return cause && { ...cause, evidence: [line, ...(cause.evidence ?? [])] };
  });
}

/** Follows an error in a container's log to a cause that the cluster's current state confirms. */
export function causeInLog(
  pod: Stored<Pod>,
  container: Container,
  lines: readonly string[],
  context: Investigation,
): Finding | undefined {
  return restingOn(lines, (line) => {
    if (/is not simulated/.test(line))
      return about(pod, `This is a limit of the simulator: ${line}`, { isLimit: true });
    const garbled =
      windowsLineEnds(pod, container, line, context) ??
      (isError(line) ? unexpandedVariable(pod, container, line, context) : undefined);
    if (garbled) return garbled;
    if (/address (already )?in use|EADDRINUSE/i.test(line)) return portTaken(pod, container, line);
    if (/permission denied|operation not permitted/i.test(line))
      return deniedByProfile(pod, container, line) ?? permissionDenied(pod, container, line, context);
    if (/contains a lost\+found|data directory has files in it/.test(line)) return about(pod, NOT_EMPTY);
    if (line.includes('there appears to be PostgreSQL data in')) return about(pod, OLD_LAYOUT);
    if (line.startsWith('"root" execution of the PostgreSQL')) return entrypointReplaced(pod, container);
    if (/^exec \S+: exec format error/.test(line)) return about(pod, NO_INTERPRETER_LINE);
    const program = NO_PROGRAM.exec(line)?.[1];
    const hidden = program && hiddenProgram(program, pod, container, context);
    if (hidden) return hidden;
    if (/no such file|is a directory|can't open|directory index of/i.test(line))
      return missingFile(pod, container, line, context);
    if (/read-only file system/i.test(line)) return readOnlyMount(pod, container, line);
    if (LOGIN_FAILED.test(line))
      return trailingNewline(pod, container, context) ?? changedPassword(pod, container, context);
    const request = parseForbidden(line);
    if (request) return accessDenied(request, context);
    return NETWORK_ERROR.test(line) ? failedConnection(pod, container, line, context) : undefined;
  });
}

const missingFile: LogRule = (pod, container, line, context) => {
  // A line may begin with the path of the program that prints it.
  const [path] = pathsIn(line.replace(/^\/\S+: (?=.*\/)/, ''));
  const mounted = path === undefined ? undefined : mountAt(path, pod, container, context);
  if (!mounted && !/^exec \S+: no such file/.test(line)) return undefined;
  if (!mounted) return hiddenProgram(path ?? '', pod, container, context) ?? interpreterNotFound(pod, path);
  const neighbour = mounted.volume.emptyDir && standInNeighbour(pod, container, context);
  if (neighbour) return neighbour;
  if (line.includes('directory index of')) return noIndexPage(mounted, pod, container, context);
  return (line.startsWith('exec ') ? missingInterpreter(mounted, pod) : undefined) ?? fileNotMounted(mounted, pod);
};

function interpreterNotFound(pod: Stored<Pod>, path = 'The command'): Finding {
  return about(
    pod,
    `${path} exists, but its interpreter does not. A script's #! line may end in a Windows line end (CRLF) or name a shell that the image lacks; a binary may need another C library.`,
  );
}

function entrypointReplaced(pod: Stored<Pod>, { name }: Container): Finding {
  return about(
    pod,
    `The command of container ${name} replaces the image's entrypoint, so PostgreSQL starts as root, which it refuses. Use args instead of command.`,
  );
}

function readOnlyMount(pod: Stored<Pod>, container: Container, line: string): Finding | undefined {
  const mount = container.volumeMounts
    ?.filter(({ mountPath }) => line.includes(mountPath))
    .sort((a, b) => b.mountPath.length - a.mountPath.length)[0];
  if (mount)
    return about(pod, `Volume ${mount.name} is mounted read-only at ${mount.mountPath}, where the container writes.`, {
      evidence: [
        mount.readOnly
          ? 'The volumeMount has readOnly: true.'
          : 'The volume itself is read-only, as ConfigMap and Secret volumes always are.',
      ],
    });
  if (!container.securityContext?.readOnlyRootFilesystem) return undefined;
  return about(pod, `Container ${container.name} has readOnlyRootFilesystem: true, and writes outside its volumes.`);
}

const failedConnection: LogRule = (pod, container, line, context) => {
  const { namespace } = pod.metadata;
  const name = UNRESOLVED_NAME.exec(line)?.[1];
  if (name) return faultOnly(nameUnresolved(name, pod, context));
  // Many programs do not log where they failed to connect. Their command and environment say.
  const { command = [], args = [], env = [] } = container;
  const text = [line, ...command, ...args, ...env.map(({ value }) => value)].join(' ');
  const services = context.objects.list<Service>('Service');
  const addressesIn = (words: string): string[] | undefined => words.match(/\b\d+(\.\d+){3}\b/g) ?? undefined;
  const outside = noInternet(addressesIn(line) ?? addressesIn([...command, ...args].join(' ')) ?? [], pod, context);
  return (
    outside ??
    wrongLocalhost(pod, line, context) ??
    firstFinding(text.matchAll(/([a-z\d][a-z\d.-]*)(?::(\d+))?/g), ([, host = '', port]) => {
      const service =
        services.find(({ spec }) => spec?.clusterIP === host) ??
        context.objects.get<Service>(serviceRefOf(host, namespace));
      if (!service) return undefined;
      // An app's own name is all over its command and environment.
      const isOwnName =
        host !== service.spec?.clusterIP &&
        context.podsBehind(service).some(({ metadata }) => metadata.uid === pod.metadata.uid);
      return isOwnName && !isReady(pod) ? undefined : cannotConnect(pod, service, port, context);
    })
  );
};
