import type { GraphView } from '../../../app/contracts/explain/graph.ts';
import type { ObjectRef } from '../../../app/contracts/explain/object-ref.ts';
import type { Scope } from '../../../app/contracts/explain/scope.ts';
import type { DrawnRevision } from '../../../app/contracts/ipc/past.ts';
import { reasonOf } from '../../../app/shared/defect.ts';
import { addedIds } from './added.ts';
import type { Bridge } from '../../bridge/bridge.ts';

const NONE: ReadonlySet<string> = new Set();
const REFRESH_MS = 200;
const REFRESH_WHILE_FAILING_MS = 1_000;
/** Of more objects at once, none stands out. */
const MAX_MARKED_NEW = 3;

/** The live object graph. It asks again only after an answer, so a busy cluster cannot flood the window. */
export class GraphState {
  graph = $state.raw<GraphView>();
  /** The ids of the objects that appeared last. Pods come and go too often to count. */
  newest = $state.raw<ReadonlySet<string>>(NONE);
  problem = $state<string>();
  /** The graph is still that of another revision or scope. */
  isLoading = $state(true);

  /** Shows the graph of an earlier revision until the returned function is called. */
  showAt(bridge: Bridge, scope: Scope, { revision, isListed }: DrawnRevision): () => void {
    let isStopped = false;
    this.isLoading = true;
    bridge
      .request('replay:graph', { ...scope, revision, isListed })
      .then(
        (graph) => {
          if (isStopped) return;
          this.graph = { ...graph, version: `revision ${revision}`, isStale: false };
          this.problem = undefined;
        },
        (error: Error) => {
          if (!isStopped) this.problem = reasonOf(error);
        },
      )
      .finally(() => {
        if (!isStopped) this.isLoading = false;
      });
    return () => (isStopped = true);
  }

  /** Keeps the graph current until the returned function is called. */
  follow(bridge: Bridge, scope: Scope & { readonly selected?: ObjectRef | undefined }): () => void {
    let isStopped = false;
    this.isLoading = true;
    const refresh = async (): Promise<void> => {
      try {
        const json = await bridge.request('graph:get', { ...scope, known: this.graph?.version });
        if (isStopped) return;
        if (json) this.#show(JSON.parse(json) as GraphView);
        this.problem = undefined;
      } catch (error) {
        if (isStopped) return;
        this.problem = reasonOf(error);
      }
      this.isLoading = false;
      timer = setTimeout(
        () => void refresh(),
        this.problem || this.graph?.isStale ? REFRESH_WHILE_FAILING_MS : REFRESH_MS,
      );
    };
    let timer = setTimeout(() => void refresh());
    return () => {
      isStopped = true;
      clearTimeout(timer);
      this.newest = NONE;
    };
  }

  #show(graph: GraphView): void {
    const added = this.graph && !this.isLoading ? addedIds(this.graph, graph) : NONE;
    if (added.size > 0) this.newest = added.size <= MAX_MARKED_NEW ? added : NONE;
    this.graph = graph;
  }
}
