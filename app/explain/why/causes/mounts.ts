import type { ContainerInputs } from '../../../cluster/diagnostics.ts';
import type { ConfigMap, Container, Pod, Stored } from '../../../contracts/k8s/index.ts';
import { about, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { listed } from '../words.ts';

type VolumeMount = NonNullable<Container['volumeMounts']>[number];
type Volume = NonNullable<NonNullable<Pod['spec']>['volumes']>[number];

const DEFAULT_MODE = 0o644;
const PROGRAM_FOLDER = /^(?=\/.)(\/usr(\/local)?)?(\/s?bin)?\/?$/;

/** A path inside one of a container's volumes. */
export interface MountedPath {
  readonly path: string;
  readonly mount: VolumeMount;
  readonly volume: Volume;
  /** `ConfigMap scripts`, `volume data` */
  readonly source: string;
  /** Of a ConfigMap or Secret: the mode of the file, and the files that the volume has. */
  readonly files?: { readonly mode: number; readonly names: readonly string[]; readonly text?: string };
}

/** The absolute paths that a message names. */
export function pathsIn(message: string): string[] {
  return [...message.matchAll(/(?<=^|[\s"'`‘(=[])\/[\w./@+-]+/g)].map(([path]) => path.replace(/(?<=.)[/.]+$/, ''));
}

export function mountAt(
  path: string,
  pod: Stored<Pod>,
  container: Container,
  context: Investigation,
): MountedPath | undefined {
  const [mount] = (container.volumeMounts ?? [])
    .filter(({ mountPath }) => `${path}/`.startsWith(`${withoutSlash(mountPath)}/`))
    .sort((a, b) => b.mountPath.length - a.mountPath.length);
  const volume = pod.spec?.volumes?.find(({ name }) => name === mount?.name);
  if (!mount || !volume) return undefined;
  const { configMap, secret } = volume;
  const given = configMap ?? secret;
  if (!given) return { path, mount, volume, source: `volume ${volume.name}` };
  const ref = { kind: configMap ? 'ConfigMap' : 'Secret', name: configMap?.name ?? secret?.secretName ?? '' };
  const object = context.objects.get<ConfigMap>({ ...ref, namespace: pod.metadata.namespace });
  const source = `${ref.kind} ${ref.name}`;
  if (!object) return { path, mount, volume, source };
  const file = mount.subPath ?? path.slice(withoutSlash(mount.mountPath).length + 1);
  const item = given.items?.find((one) => one.path === file);
  const files = {
    mode: item?.mode ?? given.defaultMode ?? DEFAULT_MODE,
    names: given.items?.map((one) => one.path) ?? Object.keys({ ...object.data, ...object.binaryData }),
    text: configMap && object.data?.[item?.key ?? file],
  };
  return { path, mount, volume, source, files };
}

export const withoutSlash = (path: string): string => path.replace(/\/+$/, '');

/** Why a path that should be a file is missing or is a directory. Undefined: the mount does not explain it. */
export function fileNotMounted({ path, mount, source, files }: MountedPath, pod: Stored<Pod>): Finding | undefined {
  const { subPath } = mount;
  const mountPath = withoutSlash(mount.mountPath);
  const has = (file: string): boolean => files?.names.some((name) => `${name}/`.startsWith(`${file}/`)) ?? false;
  const evidence = [files && `Its files: ${listed(files.names)}`];
  if (subPath) {
    if (!files || has(subPath)) return undefined;
    const summary = `The subPath ${subPath} is not a file of ${source}, so an empty directory is mounted at ${mountPath}.`;
    return about(pod, summary, { evidence });
  }
  if (path === mountPath) {
    const summary = `The ${source} is mounted at ${path} as a directory. To mount a single file there, set subPath.`;
    return about(pod, summary, { evidence });
  }
  const file = path.slice(mountPath.length + 1);
  if (!files || has(file)) return undefined;
  const summary = `${source} has no file ${file}, and its mount hides whatever the image has in ${mountPath}.`;
  return about(pod, summary, { evidence: [...evidence, 'A mount with subPath adds one file and hides nothing else.'] });
}

const inputsOf = (pod: Stored<Pod>, { name }: Container, { cluster }: Investigation): ContainerInputs | undefined =>
  cluster.capability('diagnostics')?.containerInputs(pod.spec?.nodeName ?? '', pod.metadata.uid, name);

/** A program that was not found, because a mount covers it. Only the simulator knows an image's files. */
export function hiddenProgram(
  program: string,
  pod: Stored<Pod>,
  container: Container,
  context: Investigation,
): Finding | undefined {
  const { name, volumeMounts } = container;
  if (!volumeMounts) return undefined;
  const inputs = inputsOf(pod, container, context);
  const path = inputs
    ? inputs.mountHiding(program)
    : volumeMounts.find(({ mountPath }) => PROGRAM_FOLDER.test(mountPath))?.mountPath;
  const mounted = path && mountAt(withoutSlash(path), pod, container, context);
  if (!mounted) return undefined;
  const effect = inputs
    ? 'hides what the image needs to run it'
    : 'hides whatever the image has there, which may be the cause';
  const summary = `Container ${name} cannot run ${program}. The mount of ${mounted.source} at ${path} ${effect}. Choose another mountPath, or add single files with subPath.`;
  return about(pod, summary, { state: inputs ? undefined : 'unknown' });
}

/** Linux says "no such file" of a script whose interpreter is missing. */
export function missingInterpreter({ path, source, files }: MountedPath, pod: Stored<Pod>): Finding | undefined {
  const interpreter = /^#![ \t]*([^ \t\n]+)/.exec(files?.text ?? '')?.[1];
  if (interpreter === undefined) return undefined;
  return interpreter.endsWith('\r')
    ? about(pod, `${path} in ${source} has Windows line ends (CRLF), so its interpreter is not found.`)
    : about(pod, `${path} asks for ${interpreter} in its first line, which the image does not have.`);
}

/** A web server refuses to list a directory that is a volume without an index page. */
export function noIndexPage(
  { path, mount, volume, source, files }: MountedPath,
  pod: Stored<Pod>,
  container: Container,
  context: Investigation,
): Finding | undefined {
  if (path !== withoutSlash(mount.mountPath)) return undefined;
  // No object says what another kind of volume holds, but the simulator can look.
  const hasIndex = files
    ? files.names.includes('index.html')
    : inputsOf(pod, container, context)?.readFile?.(`${path}/index.html`) !== undefined;
  if (hasIndex) return undefined;
  const onNode = volume.hostPath && `The volume is ${volume.hostPath.path} on node ${pod.spec?.nodeName}.`;
  return about(pod, `Requests get 403 Forbidden: the ${source} is mounted at ${path} and has no index.html.`, {
    evidence: ["A mount hides the image's own files.", onNode, files && `Its files: ${listed(files.names)}`],
  });
}
