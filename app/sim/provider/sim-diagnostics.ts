import type { DiagnosticsCapability, ObjectVersion } from '../../cluster/diagnostics.ts';
import type { KubeObject } from '../../contracts/k8s/index.ts';
import { BASE_HOST } from '../../contracts/practice/exam-conditions.ts';
import { namesRegistry } from '../../shared/registry.ts';
import { policyDifference } from '../apiserver/audit/policy-difference.ts';
import { requestInfo } from '../apiserver/filters/request-info.ts';
import { StoredObject } from '../apiserver/registry/stored-object.ts';
import type { OwnImages } from '../images/own/own-images.ts';
import { placeOf } from '../inside/place.ts';
import { loggedContainerId } from '../kubelet/server/logged-container.ts';
import type { FileSystem } from '../linux/filesystem/filesystem.ts';
import type { ProgramControls } from '../linux/processes/controls.ts';
import { openBytes } from '../machinery/credentials/sealed-bytes.ts';
import { resolveBy } from '../network/dns/resolver.ts';
import { DialError } from '../network/network.ts';
import { RESTART_MS } from '../node/services.ts';
import type { SimNode } from '../node/sim-node.ts';
import type { SimCluster } from '../assembly/sim-cluster.ts';
import { componentSettings, joinedServers } from './component-settings.ts';
import { latestChange } from './latest-change.ts';

const ADMIN = { name: 'kubernetes-admin', groups: ['kubeadm:cluster-admins', 'system:authenticated'] };

/** @param sim the current simulator: a reset replaces it */
export function simDiagnostics(
  sim: () => SimCluster,
  controls?: ProgramControls,
  images?: OwnImages,
): DiagnosticsCapability {
  const nodeNamed = (name: string): SimNode | undefined => sim().nodes.find(({ config }) => config.name === name);
  return {
    listeners(address) {
      const sockets = sim().network.namespaceAt(address)?.sockets;
      return sockets?.filter(({ state }) => state !== 'ESTAB').map(({ local, protocol }) => ({ ...local, protocol }));
    },
    async resolve(name, from) {
      const { namespace, resolver } = await placeOf(sim(), from);
      try {
        return resolver && (await resolveBy(namespace, sim().clock, resolver, name));
      } catch (error) {
        if (error instanceof DialError) return undefined;
        throw error;
      }
    },
    containerActivity: (podUid, name) => sim().nodes.flatMap(({ engine }) => engine.activityOf(podUid, name)),
    containerLog(pod, container, previous) {
      const node = nodeNamed(pod.spec?.nodeName ?? '');
      if (!node?.kubelet.running || node.kubelet.server.refusal?.('/containerLogs')) return undefined;
      const id = loggedContainerId(pod, container, previous);
      return id ? node.engine.logLines(id.replace(/^.*\/\//, '')) : undefined;
    },
    isDnsUnsynced: (pod) => controls?.dnsServers.get(pod)?.isReady === false,
    etcdAlarm() {
      const { etcd } = sim();
      return etcd.alarm && { databaseBytes: etcd.databaseBytes, quotaBytes: etcd.quotaBytes };
    },
    endedWithContainer(id) {
      const { switches } = sim().etcd;
      return sim().endedWithContainer(id === 'etcd' && switches.length === 1 ? switches[0]!.id : id);
    },
    unitFailure(name, unit) {
      const failure = nodeNamed(name)?.machine.services.find(unit)?.failure;
      return failure && { at: failure.at, retryAt: failure.at + RESTART_MS };
    },
    hasOwnImage: (image) =>
      (namesRegistry(image) ? images?.registry.resolve(image) : images?.find(image)) !== undefined,
    pressureEndsAt: (name, condition) => nodeNamed(name)?.kubelet.pressureEndsAt(condition),
    hasRegistered: (name) => nodeNamed(name)?.kubelet.hasRegistered ?? false,
    kubeletRefusal(name) {
      const kubelet = nodeNamed(name)?.kubelet;
      if (!kubelet?.running || !kubelet.server.refusal?.('/containerLogs')) return undefined;
      return kubelet.access?.clientCa ? 'other-ca' : 'no-ca';
    },
    lostAdminBinding() {
      const has = (key: string): boolean => sim().etcd.disk.range(`/registry/${key}`).items.length > 0;
      if (has('clusterrolebindings/kubeadm:cluster-admins')) return undefined;
      // Another binding, or another authorization mode, may let the administrator in.
      const listPods = { ...requestInfo('GET', '/api/v1/pods', {}), user: ADMIN };
      if (sim().apiServer.active.authorizer.authorize(listPods).allowed) return undefined;
      return has('configmaps/kube-system/kubeadm-config') ? 'alone' : 'with-all-objects';
    },
    nodeFiles(name, path) {
      if (name === BASE_HOST) return new Map(filesBelow(sim().baseHost.files, path));
      const node = sim().presentNodes.find(({ config }) => config.name === name);
      return new Map(node ? filesBelow(node.machine.files, path) : []);
    },
    nodeFileMode(name, path) {
      const files = sim().presentNodes.find(({ config }) => config.name === name)?.machine.files;
      return files?.isFile(path) ? files.stat(path).mode : undefined;
    },
    nodeFileTime(name, path) {
      const files = nodeNamed(name)?.machine.files;
      return files?.exists(path) ? files.stat(path).mtime : undefined;
    },
    containerInputs: (name, podUid, container) => nodeNamed(name)?.engine.inputsOf(podUid, container),
    runningContainers(name, podUid) {
      const node = sim().presentNodes.find(({ config }) => config.name === name);
      return node?.engine.runningContainers(podUid) ?? [];
    },
    componentSettings: (when) => componentSettings(sim(), when),
    auditDifference: (policy) =>
      joinedServers(sim())
        .map(({ component }) => policyDifference(policy, component.settings?.audit?.policy ?? { rules: [] }))
        .find(Boolean),
    latestChange: () => latestChange(sim().timeline.entries),
    versions: (object) => storedVersions(sim(), object),
  };
}

function* filesBelow(files: FileSystem, path: string): Generator<[string, string]> {
  if (files.isFile(path)) yield [path, files.readText(path)];
  // A link to a directory may form a loop.
  else if (files.isDirectory(path) && files.lstat(path).target === undefined)
    for (const name of files.list(path)) yield* filesBelow(files, `${path}/${name}`);
}

function storedVersions({ timeline }: SimCluster, { metadata }: KubeObject): ObjectVersion[] {
  const keyEnd = `/${metadata.name}`;
  const versions: ObjectVersion[] = [];
  const { base, entries } = timeline.past;
  for (const { at, steps } of [{ at: base.at, steps: base.items }, ...entries]) {
    for (const [key, item] of steps) {
      if (!item || !key.endsWith(keyEnd) || !key.startsWith('/registry/')) continue;
      const { value } = item;
      const object =
        value instanceof StoredObject
          ? value.object
          : (JSON.parse(openBytes(value.encode()).plain.toString()) as KubeObject);
      if (object.metadata.uid === metadata.uid) versions.push({ at, object, isCreation: item.version === 1 });
    }
  }
  return versions;
}
