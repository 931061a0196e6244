import type { Capabilities, Cluster } from '../../cluster/cluster.ts';
import type { Diagnosis } from '../../contracts/explain/diagnosis.ts';
import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import type { KubeObject } from '../../contracts/k8s/index.ts';
import { refOf } from '../objects/object-source.ts';
import { Why } from './why.ts';

export const LONG_AGO = '2020-01-01T00:00:00Z';

export function objectOf(kind: string, name: string, fields: object = {}, metadata: object = {}): KubeObject {
  const identity = {
    name,
    namespace: 'default',
    uid: `${kind}/${name}`,
    resourceVersion: '1',
    creationTimestamp: LONG_AGO,
  };
  return { apiVersion: 'v1', kind, metadata: { ...identity, ...metadata }, ...fields };
}

/** Ready, with the label app=web, unless `status` gives its container another state. */
export function podOf(name: string, { container = {}, status = {}, spec = {}, metadata = {} } = {}): KubeObject {
  const running = { ready: true, state: { running: { startedAt: LONG_AGO } }, containerID: `containerd://${name}` };
  const own = { name: 'app', restartCount: 0, imageID: 'sha256:aa', ...running, ...status };
  const conditions = [{ type: 'Ready', status: own.ready ? 'True' : 'False', lastTransitionTime: LONG_AGO }];
  const fields = {
    spec: { nodeName: 'worker', containers: [{ name: 'app', image: 'app:v1', ...container }], ...spec },
    status: { phase: 'Running', podIP: '10.244.1.2', conditions, containerStatuses: [own] },
  };
  return objectOf('Pod', name, fields, { labels: { app: 'web' }, ...metadata });
}

interface Surroundings {
  readonly provider?: Cluster['provider'];
  readonly capabilities?: Partial<Capabilities>;
  /** Of every container. */
  readonly log?: string;
}

/** Asks Why about the first of these objects, without starting a cluster. */
export function whyAbout(given: readonly KubeObject[], surroundings?: Surroundings): Promise<Diagnosis> {
  return whyOver(given, surroundings).diagnose(refOf(given[0]!));
}

export function whyOver(
  given: readonly KubeObject[],
  { provider = 'sim', capabilities = {}, log = '' }: Surroundings = {},
): Why {
  const all = [...given, objectOf('Node', 'worker', { status: { conditions: [{ type: 'Ready', status: 'True' }] } })];
  const list = (kind: string): KubeObject[] => all.filter((object) => object.kind === kind);
  const get = ({ kind, name }: ObjectRef): KubeObject | undefined =>
    list(kind).find(({ metadata }) => metadata.name === name);
  const knows = (kind: string): boolean => list(kind).length > 0;
  const sources = {
    cluster: {
      provider,
      capability: (name: keyof Capabilities) => capabilities[name],
      client: { raw: () => Promise.resolve({ code: 200, body: log }) },
    },
    objects: { all: () => all, list, get, read: get, knows, cells: () => ({}), sync() {} },
    journeys: { commandFor() {}, commandForComponent() {} },
  };
  return new Why(sources as unknown as ConstructorParameters<typeof Why>[0]);
}
