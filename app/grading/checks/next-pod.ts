// Reads from the stored objects what a Deployment's next Pod would get. A check can then tell a repair that lasts from
// one that was made in a running Pod, on any cluster and without deleting that Pod.
import { createHash } from 'node:crypto';
import type { ConfigMap, Container, Deployment, Pod, PodSpec, Secret, Service } from '../../contracts/k8s/index.ts';
import { contains } from './contains.ts';

type Source = ConfigMap | Secret;
type Variables = Record<string, string>;

/** Of its first container, except for `lines` and `startup`. */
interface NextPod {
  /** The variables whose values stand in the template, a ConfigMap or a Secret. */
  readonly env: Variables;
  /** What its readiness probe asks for. A probe that runs a command has neither. */
  readonly probedPort?: number | undefined;
  readonly probedPath?: string | undefined;
  /** Where it could be told a path: its commands, hooks, variables and the lines of its mounted ConfigMaps. */
  readonly lines: readonly string[];
  /** A digest of all that gives the Pod its files and processes, apart from images. */
  readonly startup: string;
}

const specOf = ({ spec }: Deployment): PodSpec => spec!.template.spec!;

/** CEL's integers are bigints. */
const toJson = (value: unknown): string =>
  JSON.stringify(value, (_, inner: unknown) => (typeof inner === 'bigint' ? Number(inner) : inner));

function portNumber(port: unknown, { containers }: PodSpec): number | undefined {
  const declared = containers.flatMap(({ ports = [] }) => ports);
  const number = typeof port === 'string' ? declared.find(({ name }) => name === port)?.containerPort : port;
  return number === undefined ? undefined : Number(number);
}

/** Of a Secret's fields, only `type` is always there and never in a ConfigMap. A listed object has no `kind`. */
const isSecret = (source: Source): boolean => 'type' in source;

function dataOf(sources: readonly Source[], configMap?: { name?: string }, secret?: { name?: string }): Variables {
  const source = sources.find((one) => one.metadata?.name === (isSecret(one) ? secret : configMap)?.name);
  const decode = (value: string): string => (secret ? Buffer.from(value, 'base64').toString() : value);
  return Object.fromEntries(Object.entries(source?.data ?? {}).map(([key, value]) => [key, decode(value)]));
}

function variablesOf({ env = [], envFrom = [] }: Container, sources: readonly Source[]): Variables {
  const variables = new Map<string, string>();
  for (const { prefix = '', configMapRef, secretRef } of envFrom)
    for (const [key, value] of Object.entries(dataOf(sources, configMapRef, secretRef)))
      variables.set(prefix + key, value);
  for (const { name, value = '', valueFrom } of env) {
    const { configMapKeyRef, secretKeyRef } = valueFrom ?? {};
    const key = (configMapKeyRef ?? secretKeyRef)?.key ?? '';
    const resolved = valueFrom ? dataOf(sources, configMapKeyRef, secretKeyRef)[key] : value;
    // The kubelet fills in $(NAME).
    if (resolved === undefined || value.includes('$(')) variables.delete(name);
    else variables.set(name, resolved);
  }
  return Object.fromEntries(variables);
}

/** An emptyDir is left out: it starts empty, so only a command or another container can put a file there. */
function mountedFiles({ volumeMounts = [] }: Container, { volumes = [] }: PodSpec, sources: readonly Source[]) {
  return volumeMounts.flatMap((mount) => {
    const volume = volumes.find(({ name }) => name === mount.name);
    return volume?.emptyDir ? [] : [{ mount, volume, data: dataOf(sources, volume?.configMap) }];
  });
}

/** @param allSources ConfigMaps and Secrets, of any namespace */
export function nextPod(deployment: Deployment, allSources: readonly Source[]): NextPod {
  const sources = allSources.filter(({ metadata }) => metadata?.namespace === deployment.metadata?.namespace);
  const spec = specOf(deployment);
  const main = spec.containers[0]!;
  const containers = [...(spec.initContainers ?? []), ...spec.containers];
  const commands = containers.map(({ command = [], args = [], lifecycle }) =>
    [...command, ...args, ...(lifecycle?.postStart?.exec?.command ?? [])].join(' '),
  );
  const files = containers.map((container) => mountedFiles(container, spec, sources));
  const { httpGet, tcpSocket } = main.readinessProbe ?? {};
  const env = variablesOf(main, sources);
  const mountedTexts = files.flat().flatMap(({ data }) => Object.values(data));
  return {
    env,
    probedPort: portNumber((httpGet ?? tcpSocket)?.port, spec),
    probedPath: httpGet?.path?.replace(/^\/*([^?#]*).*/, '/$1'),
    lines: [...commands, ...Object.values(env), ...mountedTexts].flatMap((text) => text.split('\n')),
    startup: createHash('sha256')
      .update(toJson([commands, files, spec.hostAliases, spec.dnsConfig]))
      .digest('hex'),
  };
}

/**
 * The ports of the next Pod to which the Service would send requests. There are none if it selects by a label that the
 * template lacks, such as `pod-template-hash` or one that was put on a Pod by hand.
 */
export function targetPorts(service: Service, deployment: Deployment): number[] {
  const { selector = {}, ports = [] } = service.spec ?? {};
  const isSelected =
    service.metadata?.namespace === deployment.metadata?.namespace &&
    Object.keys(selector).length > 0 &&
    contains(deployment.spec!.template.metadata?.labels, selector);
  if (!isSelected) return [];
  return ports.flatMap(({ port, targetPort = port }) => portNumber(targetPort, specOf(deployment)) ?? []);
}

/** Whether the Pod still has its template's images and resources, which can be changed in a running Pod. */
export function matchesTemplate(pod: Pod, deployment: Deployment): boolean {
  const containers = specOf(deployment).containers.map(({ name, image, resources }) => ({ name, image, resources }));
  return contains(pod.spec?.containers, containers);
}
