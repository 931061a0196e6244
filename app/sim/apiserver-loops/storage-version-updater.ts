import type { V1alpha1ServerStorageVersion } from '../../contracts/k8s/index.ts';
import { apiVersionOf, type ApiClient } from '../client/api-client.ts';
import { ControlLoop } from '../client/control-loop.ts';
import { leases, storageVersions } from '../client/resource-types.ts';
import { isAlreadyExists, unlessNotFound } from '../machinery/status.ts';
import { statusWith } from '../machinery/storage-versions.ts';
import { compareVersions } from '../machinery/versions.ts';
import { localPriority } from '../resources/apiregistration/priorities.ts';
import type { ResourceDefinition } from '../resources/definition.ts';
import { registeredKind, registeredVersions } from '../resources/scheme.ts';
import type { ApiServerLoop } from './context.ts';
import { apiServices } from './crd-registration.ts';
import { apiServerId } from './identity-lease.ts';

const FIRST_MS = 100;
const PERIOD_MS = 600_000;
const { group: GROUP, version: VERSION } = storageVersions;
const API_SERVICE = `${VERSION}.${GROUP}`;
const RBAC = 'rbac.authorization.k8s.io';
const COLLECTOR = 'storage-version-garbage-collector';

/**
 * Where StorageVersions are served, writes into one for each kind how this server stores it.
 *
 * models kube-aggregator: built-in-resources-storage-version-updater; apiserver/pkg/storageversion
 */
export const storageVersionUpdater: ApiServerLoop = {
  name: 'storage-version-updater',
  isPerServer: true,
  start({ client, clock, host, builtIn }) {
    const kinds = builtIn().filter(({ transient }) => !transient);
    const loop = new ControlLoop('storage-version-updater', clock, {
      async reconcile(id, cause) {
        if (!kinds.some(({ group }) => group === GROUP)) return unregister(client);
        await register(client);
        // What a server says before it has its Lease would be collected at once.
        await client.get(leases, 'kube-system', id);
        for (const kind of kinds.filter(({ storageVersion }) => !storageVersion)) {
          const name = `${kind.group || 'core'}.${kind.plural}`;
          const known =
            (await client.get(storageVersions, undefined, name).catch(unlessNotFound)) ??
            (await client.create(storageVersions, undefined, { metadata: { name } }, cause));
          const own = entryOf(id, kind, kinds);
          const servers = new Map(
            [...(known.status?.storageVersions ?? []), own].map((entry) => [entry.apiServerID, entry]),
          );
          await client.update(
            storageVersions,
            { ...known, status: statusWith([...servers.values()], known.status, clock.now()) },
            cause,
            'status',
          );
        }
        return { requeueAfterMs: PERIOD_MS };
      },
    });
    // The server's container, which says what is served, starts a moment after the server does.
    loop.queue.addAfter(apiServerId(host), FIRST_MS);
    return loop;
  },
};

function entryOf(
  apiServerID: string,
  { group, version, encodedVersion = version, kind }: ResourceDefinition,
  all: readonly ResourceDefinition[],
): V1alpha1ServerStorageVersion {
  const served = all.filter((other) => other.group === group && other.kind === kind).map((other) => other.version);
  const older = registeredVersions()
    .filter((name) => name.startsWith(`${group}/`))
    .flatMap((name) => registeredKind(kind, name)?.version ?? []);
  const named = (versions: readonly string[]): string[] =>
    [...new Set(versions)].sort(compareVersions).map((one) => apiVersionOf({ group, version: one }));
  return {
    apiServerID,
    encodingVersion: apiVersionOf({ group, version: encodedVersion }),
    decodableVersions: named([...served, ...older, encodedVersion]),
    servedVersions: named(served),
  };
}

/** What a server makes at its start only with this gate: the group's APIService, and the rights of its collector. */
async function register(client: ApiClient): Promise<void> {
  const metadata = {
    name: `system:controller:${COLLECTOR}`,
    labels: { 'kubernetes.io/bootstrapping': 'rbac-defaults' },
    annotations: { 'rbac.authorization.kubernetes.io/autoupdate': 'true' },
  };
  const rules = [
    { apiGroups: [leases.group], resources: ['leases'], verbs: ['get', 'list', 'watch'] },
    {
      apiGroups: [GROUP],
      resources: ['storageversions'],
      verbs: ['delete', 'get', 'list', 'patch', 'update', 'watch'],
    },
    { apiGroups: [GROUP], resources: ['storageversions/status'], verbs: ['get', 'patch', 'update'] },
  ];
  const objects = {
    [`${apiServices.group}/v1/apiservices`]: {
      metadata: { name: API_SERVICE, labels: { 'kube-aggregator.kubernetes.io/automanaged': 'onstart' } },
      spec: { group: GROUP, version: VERSION, ...localPriority(GROUP, VERSION) },
    },
    [`${RBAC}/v1/clusterroles`]: { metadata, rules },
    [`${RBAC}/v1/clusterrolebindings`]: {
      metadata,
      roleRef: { apiGroup: RBAC, kind: 'ClusterRole', name: metadata.name },
      subjects: [{ kind: 'ServiceAccount', namespace: 'kube-system', name: COLLECTOR }],
    },
  };
  for (const [collection, body] of Object.entries(objects)) {
    await client.transport
      .send({ method: 'POST', path: `/apis/${collection}`, body, cause: [] })
      .catch((error: unknown) => {
        if (!isAlreadyExists(error)) throw error;
      });
  }
}

async function unregister(client: ApiClient): Promise<void> {
  if (await client.get(apiServices, undefined, API_SERVICE).catch(unlessNotFound))
    await client.delete(apiServices, undefined, API_SERVICE, undefined, []);
}
