import type { Cluster } from '../../cluster/cluster.ts';
import type { ControlPlaneInside } from '../../contracts/explain/inside.ts';
import type { LoopsDetail, MembersDetail, SchedulerDetail } from '../../contracts/inspection/index.ts';
import type { JourneyStore } from '../store/journey-store.ts';
import { RecentReconciles } from './recent-reconciles.ts';
import { RecentRequests } from './recent-requests.ts';

/** Catches up with the trace only when it is asked, so it costs nothing while nobody looks inside. */
export class ControlPlaneReader {
  readonly #cluster: Pick<Cluster, 'capability'>;
  readonly #requests: RecentRequests;
  readonly #reconciles = new RecentReconciles('kube-controller-manager');
  readonly #cloudReconciles = new RecentReconciles('cloud-controller-manager');
  #nextSeq = 0;

  constructor(cluster: Pick<Cluster, 'capability'>, journeys: Pick<JourneyStore, 'isOfCommand'>) {
    this.#requests = new RecentRequests(journeys);
    this.#cluster = cluster;
  }

  read(): ControlPlaneInside {
    for (const event of this.#cluster.capability('trace')?.since(this.#nextSeq) ?? []) {
      this.#requests.take(event);
      this.#reconciles.take(event);
      this.#cloudReconciles.take(event);
      this.#nextSeq = event.seq + 1;
    }
    const detailOf = (id: string): unknown => this.#cluster.capability('components')?.inspect(id)?.detail;
    return {
      requests: this.#requests.list(),
      write: this.#requests.latestWrite,
      reconciles: this.#reconciles.list(),
      loops: (detailOf('kube-controller-manager') as LoopsDetail | undefined)?.loops,
      cloud: {
        reconciles: this.#cloudReconciles.list(),
        loops: (detailOf('cloud-controller-manager') as LoopsDetail | undefined)?.loops,
      },
      scheduler: detailOf('kube-scheduler') as SchedulerDetail | undefined,
      members: (detailOf('etcd') as MembersDetail | undefined)?.members,
    };
  }
}
