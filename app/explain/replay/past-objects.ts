import type { TableRow } from '../../cluster/cluster.ts';
import { drawnCells } from '../../cluster/map/printed-status.ts';
import { nodeViews, podViews, serviceViews } from '../../cluster/map/views.ts';
import { wantedViews } from '../../cluster/descriptions/wanted.ts';
import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import type { PastCluster } from '../../contracts/ipc/journey.ts';
import type { EndpointSlice, KubeObject, Node, Pod, Service, Stored } from '../../contracts/k8s/index.ts';
import { groupBy } from '../../shared/diagram/group-by.ts';
import { objectKey } from '../../shared/diagram/object-key.ts';
import { groupOf } from '../objects/kinds.ts';
import { refOf, type ObjectSource } from '../objects/object-source.ts';

/** The objects of one revision, readable as the live ones are. */
export class PastObjects implements ObjectSource {
  readonly #objects: readonly Stored<KubeObject>[];
  readonly #byKind: ReadonlyMap<string, Stored<KubeObject>[]>;
  #byName: Map<string, Stored<KubeObject>> | undefined;

  constructor(objects: readonly KubeObject[]) {
    this.#objects = objects as readonly Stored<KubeObject>[];
    this.#byKind = groupBy(this.#objects, ({ kind }) => kind);
  }

  all(): readonly Stored<KubeObject>[] {
    return this.#objects;
  }

  list<T = KubeObject>(kind: string, namespace?: string): readonly Stored<T>[] {
    const ofKind: readonly Stored<KubeObject>[] = this.#byKind.get(kind) ?? [];
    const objects = ofKind as readonly Stored<T>[];
    return namespace ? objects.filter(({ metadata }) => metadata.namespace === namespace) : objects;
  }

  get<T = KubeObject>({ apiVersion, kind, namespace, name }: ObjectRef): Stored<T> | undefined {
    this.#byName ??= new Map(this.#objects.map((one) => [objectKey(refOf(one)), one]));
    const found = this.#byName.get(objectKey({ kind, namespace, name })) ?? this.#byName.get(objectKey({ kind, name }));
    const isOtherGroup = found && apiVersion !== undefined && groupOf(found.apiVersion) !== groupOf(apiVersion);
    return isOtherGroup ? undefined : (found as Stored<T> | undefined);
  }

  knows(): boolean {
    return true;
  }

  cells(object: KubeObject): Readonly<Record<string, string>> {
    return drawnCells(object);
  }

  /** What the Architecture view draws of them. */
  cluster(): PastCluster {
    const pods = this.#rows<Pod>('Pod');
    return {
      pods: podViews(pods),
      nodes: nodeViews(this.#rows<Node>('Node'), pods),
      services: serviceViews(this.#rows<Service>('Service'), this.#rows<EndpointSlice>('EndpointSlice')),
      wanted: wantedViews((kind) => this.list(kind)),
    };
  }

  #rows<T>(kind: string): Map<string, TableRow<T>> {
    return new Map(
      this.list(kind).map((object) => [object.metadata.uid, { object: object as T, cells: this.cells(object) }]),
    );
  }
}
