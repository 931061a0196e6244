import { afterEach, beforeEach } from 'vitest';
import type { Pod, Stored } from '../contracts/k8s/index.ts';
import { shellQuote } from '../shared/shell-quote.ts';
import { typeOnNode } from './addons/control-plane/testing.ts';
import { ApiClient } from './client/api-client.ts';
import { events, pods } from './client/resource-types.ts';
import { EARLIER_RELEASE } from './machinery/nodes/earlier-release.ts';
import { SimCluster, type SimClusterOptions } from './assembly/sim-cluster.ts';

/** A whole cluster for each test of a file: two workers, ten seconds old, its clock standing. */
export class ClusterBench {
  cluster!: SimCluster;
  readonly #options: SimClusterOptions;

  constructor(options: Partial<SimClusterOptions> = {}) {
    this.#options = { workers: 2, seed: 1, speed: 1, startAt: Date.UTC(2026, 0, 1), paused: true, ...options };
    beforeEach(() => this.#create());
    afterEach(async () => {
      await this.cluster.close();
      await new Promise((resolve) => setImmediate(resolve));
    });
  }

  async #create(): Promise<void> {
    this.cluster = await SimCluster.create(this.#options);
    await this.pass(10);
  }

  /** A fresh cluster in the place of this one. */
  async reset(): Promise<void> {
    await this.cluster.close();
    await this.#create();
  }

  get client(): ApiClient {
    return new ApiClient(this.cluster.adminTransport());
  }

  pass(seconds: number): Promise<void> {
    return this.cluster.clock.advance(seconds * 1_000);
  }

  /** As when the app is closed and opened. */
  async reopen(): Promise<void> {
    const { timeline, clock } = this.cluster;
    await this.cluster.close();
    this.cluster = await SimCluster.create({ ...this.#options, timeline, startAt: clock.now() + 1_000 });
  }

  /** As when the cluster was read from a file in this old format. */
  async reopenFromFormat(format: number): Promise<void> {
    this.cluster.timeline.put(EARLIER_RELEASE, { format });
    await this.reopen();
  }

  /** Edits the manifest of a static Pod, and waits for the kubelet. */
  async addFlags(program: string, ...flags: readonly string[]): Promise<void> {
    await typeOnNode(
      this.cluster,
      flags
        .map((flag) => `sed -i 's#^\\( *- \\)${program}$#&\\n\\1${flag}#' /etc/kubernetes/manifests/${program}.yaml`)
        .join('\n'),
    );
    await this.pass(40);
  }

  /** Of the last container of that name. @param node 0: the control-plane node */
  logOf(container: string, node = 0): Promise<string> {
    return typeOnNode(this.cluster, `crictl logs $(crictl ps -a --name ${container} -q | head -1)`, node);
  }

  /** An nginx with the label `app=name`. */
  run(name: string, spec: object = {}, container: object = {}): Promise<Stored<Pod>> {
    return this.client.create(
      pods,
      'default',
      {
        metadata: { name, labels: { app: name } },
        spec: { containers: [{ name, image: 'nginx:1.27', ...container }], ...spec },
      },
      [],
    );
  }

  /** What a script prints, on both outputs, in the first running container of that name on a worker. */
  async exec(container: string, script: string, seconds = 1): Promise<string> {
    const line = `id=$(crictl ps --name '^${container}$' -q | head -1); [ -z "$id" ] || crictl exec $id sh -c ${shellQuote(script)}`;
    let output = '';
    for (let node = 1; node < this.cluster.nodes.length; node++)
      output += await typeOnNode(this.cluster, line, node, seconds * 1_000);
    return output;
  }

  pod(name: string): Promise<Stored<Pod>> {
    return this.client.get(pods, 'default', name);
  }

  /** `Reason: message`, with ` (x3)` for what came again. */
  async told(kind: string, name: string): Promise<string[]> {
    const { items } = await this.client.list(events, 'default', {
      fieldSelector: `involvedObject.kind=${kind},involvedObject.name=${name}`,
    });
    return items.map(({ reason, message, count = 1 }) => `${reason}: ${message}${count > 1 ? ` (x${count})` : ''}`);
  }
}
