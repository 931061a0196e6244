// The proof's own record of failed requests. It learns whether one still fails by sending it again.
import { OrreryError } from '../../../base/errors/index.ts';
import { DisposableStore, type Disposable } from '../../../base/lifecycle/index.ts';
import type { OwnRequest, VisitorOrigin, VisitorResult } from '../../../cluster/visitors.ts';
import type { Service } from '../../../contracts/k8s/index.ts';
import { refOf } from '../../../explain/objects/object-source.ts';
import { entryOfRequest, type Entry } from '../../../explain/traffic/entry.ts';
import { FIRST_ERROR_CODE } from '../../../explain/traffic/outcome.ts';
import type { Investigation } from '../../../explain/why/investigation.ts';
import type { Bench } from '../bench.ts';
import { PATIENCE_MS } from '../sweep/requests.ts';

/** Enough to meet each Pod of a small app. */
const REPEATS = 24;

interface Sent {
  readonly entry: Entry;
  readonly origin: VisitorOrigin;
}

const hasFailed = ({ code = Infinity }: VisitorResult): boolean => code >= FIRST_ERROR_CODE;

export class FailedRequests implements Disposable {
  readonly #bench: Bench;
  readonly #life = new DisposableStore();
  readonly #sent = new Map<string, Sent>();

  constructor(bench: Bench) {
    this.#bench = bench;
    const { visitors } = bench.explanations;
    this.#life.add(visitors.onDidFail(({ entry, client }) => this.#keep({ entry, origin: client.origin })));
    this.#life.add(bench.cluster.capability('visitors')!.onOwnRequest((request) => this.#keepOwn(request)));
  }

  /** @returns the uids of the objects on the way of those that fail again */
  async repeat(): Promise<Set<string>> {
    const context = await this.#bench.explanations.why.investigation();
    const sending = [...this.#sent.values()].flatMap((sent) =>
      Array.from({ length: REPEATS }, async () => {
        const result = await this.#send(sent, context);
        return result && hasFailed(result) ? objectsOnTheWay(sent.entry, result, context) : [];
      }),
    );
    const [uids] = await Promise.all([
      Promise.all(sending),
      this.#bench.cluster.capability('time')!.advance(PATIENCE_MS),
    ]);
    return new Set(uids.flat());
  }

  dispose(): void {
    this.#life.dispose();
  }

  #keep(sent: Sent): void {
    this.#sent.set(JSON.stringify([sent.entry.url, sent.origin]), sent);
  }

  #keepOwn(request: OwnRequest): void {
    const entry = hasFailed(request) && entryOfRequest(request, this.#bench.explanations.why.lastKnown());
    if (entry) this.#keep({ entry, origin: entry.clients[0]!.origin });
  }

  /** A client that is gone, such as the Pod of `kubectl run --rm`, is replaced by a node. */
  async #send({ entry, origin }: Sent, context: Investigation): Promise<VisitorResult | undefined> {
    const { pod, node } = entry.clients[0]!;
    const isGone = pod && node && !context.objects.get(refOf({ ...pod, kind: 'Pod' }));
    const request = { url: entry.url.href, address: entry.address };
    try {
      const network = this.#bench.cluster.capability('visitors')!;
      return await network.send({ ...request, origin: isGone ? { type: 'node', node } : origin });
    } catch (error) {
      if (error instanceof OrreryError) return undefined;
      throw error;
    }
  }
}

function objectsOnTheWay({ service, rule }: Entry, { connections }: VisitorResult, context: Investigation): string[] {
  const backends = (rule?.backends ?? []).map((backend) => context.objects.get<Service>(backend.service));
  const pods = connections.flatMap(({ pod }) => (pod ? { ...pod, kind: 'Pod' } : []));
  const objects = [service, rule?.owner, ...backends, ...pods, ...pods.flatMap((pod) => context.owners(pod))];
  return objects.flatMap((object) => object?.metadata.uid ?? []);
}
