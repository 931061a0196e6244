import type Docker from 'dockerode';
import type { Clock } from '../base/clock/index.ts';
import { DisposableStore, type Disposable } from '../base/lifecycle/index.ts';
import type { KubeClient } from '../cluster/cluster.ts';
import { AuditTrace } from '../cluster/audit-trace/audit-trace.ts';
import { readLine } from '../cluster/audit-trace/audit-event.ts';
import { Owners } from '../cluster/audit-trace/owners.ts';
import { TraceLog } from '../cluster/trace-log.ts';
import { WatchTrace } from '../cluster/watch-trace/watch-trace.ts';
import { logDefect } from '../shared/defect.ts';
import { FileFeed } from './audit/feed.ts';
import { auditLogOf, switchAuditOn } from './audit/switch-on.ts';
import { TimeOrder } from './audit/time-order.ts';

/** The trace of a kind cluster: from the audit logs if each API server writes one, otherwise from watches. */
export class KindTrace implements Disposable {
  readonly log: TraceLog;
  readonly #controlPlanes: ReadonlyMap<string, Docker.Container>;
  readonly #client: KubeClient;
  readonly #clock: Clock;
  readonly #source = new DisposableStore();
  #hasAuditLog = false;
  #isDisposed = false;

  constructor(controlPlanes: ReadonlyMap<string, Docker.Container>, client: KubeClient, clock: Clock) {
    this.#controlPlanes = controlPlanes;
    this.#client = client;
    this.#clock = clock;
    this.log = new TraceLog(clock);
  }

  get hasAuditLog(): boolean {
    return this.#hasAuditLog;
  }

  async start(): Promise<void> {
    const found = await Promise.all(
      [...this.#controlPlanes].map(async ([node, container]) => {
        const file = await auditLogOf(container).catch(logDefect);
        return file === undefined ? [] : [{ node, container, file }];
      }),
    );
    const logs = found.flat();
    if (this.#isDisposed) return;
    this.#source.clear();
    this.#hasAuditLog = logs.length === found.length;
    if (!this.#hasAuditLog) return this.#source.add(new WatchTrace(this.#client, this.#clock, this.log)).start();
    const audit = new AuditTrace(this.log, this.#source.add(new Owners(this.#client)).of);
    const merged = this.#source.add(new TimeOrder(this.#clock, (event, server) => audit.take(event, server)));
    const feeds = logs.map(({ node, container, file }) => {
      const onLine = (line: string): void => {
        const event = readLine(line);
        if (!event) return;
        if (logs.length > 1) merged.take(event, node);
        else audit.take(event);
      };
      return this.#source.add(new FileFeed({ container, file, clock: this.#clock, onLine }));
    });
    await Promise.all(feeds.map((feed) => feed.start()));
  }

  async enableAuditLog(): Promise<void> {
    await Promise.all([...this.#controlPlanes.values()].map(switchAuditOn));
    await this.start();
  }

  dispose(): void {
    this.#isDisposed = true;
    this.#source.dispose();
    this.log.dispose();
  }
}
