import { OrreryError } from '../../base/errors/index.ts';
import type { Endpoints, Lease, Node, Pod } from '../../contracts/k8s/index.ts';
import type { KubeClient, TimeCapability } from '../cluster.ts';
import { NODE_LEASES } from '../map/heartbeats.ts';
import { failedChecks } from './control-plane.ts';
import { SYSTEM, type Facts } from './facts.ts';
import { renewedAt } from './leases.ts';

type Answer = Awaited<ReturnType<KubeClient['raw']>>;

interface FactSources {
  readonly client: Pick<KubeClient, 'raw'>;
  /** The simulator's, whose answers carry this computer's date. */
  readonly time?: TimeCapability | undefined;
  /** From a watch, which spares a large cluster the lists. Undefined: the watch fails. */
  readonly watched?: <T>(resource: 'nodes' | 'pods') => Promise<readonly T[] | undefined>;
}

const PATIENCE_MS = 10_000;
/** The Date header has whole seconds, and takes a while to arrive. */
const LEAST_OFFSET_MS = 3_000;
const NOT_SIGNED_IN = ['http-401', 'credential-command'];
const API_ENDPOINTS = '/api/v1/namespaces/default/endpoints?fieldSelector=metadata.name%3Dkubernetes';
const leasesIn = (namespace: string): string => `/apis/coordination.k8s.io/v1/namespaces/${namespace}/leases`;

/** Asks the API for the facts. It only reads, and does not ask again for what is forbidden. */
export class FactReader {
  readonly #sources: FactSources;
  readonly #refusals = new Map<string, Answer>();
  readonly #allowed = new Set<string>();
  #last: Facts = { now: 0 };
  /** How far the server's clock is ahead of this computer's. */
  clockOffsetMs = 0;

  constructor(sources: FactSources) {
    this.#sources = sources;
  }

  /** @param describe words the error that keeps everything from being read */
  async read(describe: (error: unknown) => string): Promise<Facts> {
    try {
      const health = await this.#health();
      const dated = Date.parse(health.headers['date'] ?? '');
      const offset = dated - Date.now();
      this.clockOffsetMs = Math.abs(offset) > LEAST_OFFSET_MS ? offset : 0;
      // Taken before the lists, so that a slow answer cannot age a Lease.
      const serverTime = this.#sources.time?.state.now ?? dated;
      const objects = await this.#objects().catch((error: unknown) => {
        if (error instanceof OrreryError && NOT_SIGNED_IN.includes(error.code)) throw error;
        return { ...this.#last, isOutdated: true };
      });
      const leases = [...(objects.leases ?? []), ...(objects.nodeLeases ?? [])];
      this.#last = { ...objects, health, now: serverTime || Math.max(0, ...leases.map(renewedAt)) };
      return this.#last;
    } catch (error) {
      return { ...this.#last, outage: describe(error) };
    }
  }

  async #health(): Promise<Answer> {
    const answer = await this.#get('/readyz?verbose');
    if (answer.code === 200 || failedChecks(answer.body).length > 0) return answer;
    // The checks may be hidden, or a proxy may have answered for a server that it cannot reach.
    const version = await this.#send('/version');
    if (version.code !== 200) throw failure('/version', version);
    return { ...answer, headers: version.headers };
  }

  async #objects(): Promise<Omit<Facts, 'now'>> {
    const [nodes, allPods, leases, nodeLeases, apiAddresses] = await Promise.all([
      this.#all<Node>('nodes'),
      this.#all<Pod>('pods'),
      this.#list<Lease>(leasesIn(SYSTEM)),
      this.#list<Lease>(leasesIn(NODE_LEASES)),
      this.#apiAddresses(),
    ]);
    const pods = allPods ?? (await this.#list<Pod>(`/api/v1/namespaces/${SYSTEM}/pods`));
    return { nodes, pods, hasAllPods: allPods !== undefined, leases, nodeLeases, apiAddresses };
  }

  /** They only help to find a place, so a failure to read them outdates nothing else. */
  async #apiAddresses(): Promise<Facts['apiAddresses']> {
    try {
      const subsets = (await this.#list<Endpoints>(API_ENDPOINTS))?.flatMap((one) => one.subsets ?? []);
      return subsets?.flatMap(({ addresses = [] }) => addresses.map(({ ip }) => ip));
    } catch {
      return this.#last.apiAddresses;
    }
  }

  async #all<T>(resource: 'nodes' | 'pods'): Promise<readonly T[] | undefined> {
    const { watched } = this.#sources;
    if (!watched) return this.#list<T>(`/api/v1/${resource}`);
    // A forbidden watch falls back to one namespace, which must not pass for the whole cluster.
    if (!this.#allowed.has(resource) && !(await this.#list(`/api/v1/${resource}?limit=1`))) return undefined;
    this.#allowed.add(resource);
    return (await watched<T>(resource)) ?? this.#list<T>(`/api/v1/${resource}`);
  }

  /** Undefined: it is forbidden. */
  async #list<T>(path: string): Promise<readonly T[] | undefined> {
    const answer = await this.#get(path);
    if (answer.code === 403) return undefined;
    if (answer.code !== 200) throw failure(path, answer);
    return (JSON.parse(answer.body) as { items: T[] | null }).items ?? [];
  }

  async #get(path: string): Promise<Answer> {
    const answer = this.#refusals.get(path) ?? (await this.#send(path));
    // An API server that is starting forbids for a moment what it has allowed before.
    if (answer.code === 200) this.#allowed.add(path);
    if (answer.code === 403 && !this.#allowed.has(path)) this.#refusals.set(path, answer);
    return answer;
  }

  async #send(path: string): Promise<Answer> {
    const { client, time } = this.#sources;
    const signal = AbortSignal.timeout(PATIENCE_MS);
    return client
      .raw('GET', path, { signal, headers: time && { 'orrery-clock': 'cluster' } })
      .catch((error: unknown) => {
        throw signal.aborted ? Object.assign(new Error('the request timed out'), { code: 'ETIMEDOUT' }) : error;
      });
  }
}

const failure = (path: string, { code }: Answer): OrreryError =>
  new OrreryError(`http-${code}`, `GET ${path}: ${code}`);
