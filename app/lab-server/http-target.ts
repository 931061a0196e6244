import { OrreryError } from '../base/errors/index.ts';
import type { Pod } from '../contracts/k8s/index.ts';
import { INTERNET } from '../explain/request/source.ts';
import { findEntry, objectOfTarget, runningWorkers } from '../explain/traffic/entry.ts';
import type { LabContext } from './command.ts';
import { namespaceOf, type NamespaceFlag } from './target-namespace.ts';
import { withNamespace } from './traffic-target.ts';

const POD_TARGET = /^(?:pods?|po)\/(?:(?<namespace>[^/]+)\/)?(?<name>[^/]+)$/i;

/** Its own address, with the first port that it declares. */
function urlOfPod(pod: Pod | undefined, name: string): string {
  if (!pod) throw new OrreryError('no-target', `There is no Pod ${name}.`);
  if (!pod.status?.podIP) throw new OrreryError('no-target', `Pod ${name} has no IP address yet.`);
  const [port] = pod.spec?.containers.flatMap(({ ports }) => ports ?? []) ?? [];
  return `http://${pod.status.podIP}:${port?.containerPort ?? 80}`;
}

/** Turns `pod/NAME`, `service/NAME`, `ingress/NAME` or `httproute/NAME` into a URL and its sender. */
export async function resolveHttpTarget(
  typed: string,
  from: string | undefined,
  flags: NamespaceFlag,
  lab: LabContext,
): Promise<{ url: string; from: string | undefined }> {
  const { why } = lab.explanations;
  const { namespace: written, name } = POD_TARGET.exec(typed)?.groups ?? {};
  if (name) {
    const namespace = written ?? (await namespaceOf({ kind: 'Pod', name }, flags, lab));
    const pod = (await why.investigation()).objects.get<Pod>({ kind: 'Pod', namespace, name });
    return { url: urlOfPod(pod, `${namespace}/${name}`), from };
  }
  const to = await withNamespace(typed, flags, lab);
  const object = objectOfTarget(to);
  if (!object) return { url: to, from };
  const context = await why.investigation();
  const sender = from ?? (object.kind === 'Service' ? undefined : INTERNET);
  // From a node, a Service answers at its cluster IP, whatever its type.
  const entry = findEntry({ to, from: sender ?? runningWorkers(context)[0]?.metadata.name }, context);
  if (typeof entry === 'string') throw new OrreryError('no-target', entry);
  if (entry.obstacle) throw new OrreryError('no-target', entry.obstacle);
  return { url: entry.url.href, from: sender };
}
