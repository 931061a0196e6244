// A small app that can be broken, repaired and sent requests. What became of a request is read from the network, never from Why.
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Ingress, Node, Pod, Service, Stored } from '../../../contracts/k8s/index.ts';
import { isServing } from '../../../explain/objects/workloads.ts';
import { deployment, ingress, manifest, podSpec, script, service, type Manifest } from '../../../lab-server/testing.ts';
import type { Bench } from '../bench.ts';
import { run, runOrThrow } from '../sweep/play.ts';
import { catchUp } from '../sweep/speakers.ts';

export const WAYS_IN = ['name', 'cluster IP', 'headless', 'alias', 'node port', 'load balancer', 'Ingress'] as const;
export const SENDERS = ['learner', 'visitors', 'container'] as const;
export type Sender = (typeof SENDERS)[number];

export interface AppPlan {
  readonly replicas: number;
  readonly wayIn: (typeof WAYS_IN)[number];
}

/** What differs from an nginx that works. */
export interface Variant {
  readonly container?: object;
  readonly pod?: object;
  readonly service?: object;
  readonly others?: readonly Manifest[];
  readonly path?: string;
}

export interface Results {
  readonly hasFailure: boolean;
  /** The names of the Pods that answered with an error. */
  readonly failingPods: readonly string[];
}

const API_VERSIONS: Readonly<Record<string, string>> = {
  Deployment: 'apps/v1',
  Ingress: 'networking.k8s.io/v1',
  NetworkPolicy: 'networking.k8s.io/v1',
};
const SERVICE_BY_WAY: Partial<Record<AppPlan['wayIn'], object>> = {
  headless: { clusterIP: 'None' },
  'node port': { type: 'NodePort' },
  'load balancer': { type: 'LoadBalancer' },
};
/** Long enough for a rollout, and for a kubelet to update a mounted ConfigMap. */
const SETTLE_MS = 100_000;
/** A request that reaches no Pod is repeated this often. */
const MOST_REQUESTS = 20;
const VISIT_STRIDE_MS = 500;

export class SmallApp {
  readonly #bench: Bench;
  readonly #namespace: string;
  readonly #plan: AppPlan;
  #path = '/';

  constructor(bench: Bench, namespace: string, plan: AppPlan) {
    this.#bench = bench;
    this.#namespace = namespace;
    this.#plan = plan;
  }

  /** The objects that every request passes, as `KIND/NAME`. */
  get entrance(): string {
    return this.#plan.wayIn === 'Ingress' ? 'Ingress/web' : 'Service/web';
  }

  kubectl(args: string): Promise<void> {
    return runOrThrow(`kubectl -n ${this.#namespace} ${args}`, this.#bench);
  }

  async settle(): Promise<void> {
    await this.#bench.pass(SETTLE_MS);
    await catchUp(this.#bench);
  }

  async apply({ container, pod, service: ofService, others = [], path: page = '/' }: Variant): Promise<void> {
    const { replicas, wayIn } = this.#plan;
    const namespace = this.#namespace;
    const backend = { service: { name: 'web', port: { number: 80 } } };
    const rules = [{ host: `${namespace}.example`, http: { paths: [{ path: '/', pathType: 'Prefix', backend }] } }];
    const alias = { type: 'ExternalName', externalName: `web.${namespace}.svc.cluster.local` };
    const items = [
      manifest('Namespace', namespace),
      manifest('ServiceAccount', 'default'),
      ...others,
      deployment(container, { terminationGracePeriodSeconds: 1, ...pod }, { replicas }),
      service({ ...SERVICE_BY_WAY[wayIn], ...ofService }),
      manifest('Pod', 'client', { spec: podSpec(script('sleep 99999'), { terminationGracePeriodSeconds: 1 }) }),
      ...(wayIn === 'Ingress' ? [ingress(80, { ingressClassName: 'nginx', rules })] : []),
      ...(wayIn === 'alias' ? [manifest('Service', 'alias', { spec: alias })] : []),
    ].map((one) => ({ apiVersion: API_VERSIONS[one.kind] ?? 'v1', ...one }));
    mkdirSync(this.#bench.files, { recursive: true });
    writeFileSync(path.join(this.#bench.files, 'app.json'), JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
    this.#path = page;
    await this.kubectl('apply --server-side --validate=false -f app.json');
    await this.settle();
  }

  /** Those that get requests, by name. */
  get pods(): Stored<Pod>[] {
    return this.#bench.explanations.objects
      .list<Pod>('Pod', this.#namespace)
      .filter((pod) => pod.metadata.labels?.['app'] === 'web' && isServing(pod))
      .toSorted((a, b) => a.metadata.name.localeCompare(b.metadata.name));
  }

  /** The objects that are amber or red, as `KIND/NAME`, with what is said of them. */
  async colours(): Promise<Record<string, string>> {
    await catchUp(this.#bench);
    const flags = await this.#bench.explanations.why.flags();
    const own = flags.filter(({ object }) => object.namespace === this.#namespace);
    return Object.fromEntries(own.map(({ object, summary }) => [`${object.kind}/${object.name}`, summary]));
  }

  /** @returns whether it succeeded */
  async request(sender: Sender): Promise<boolean> {
    const { host, port, from, address = host } = this.#destination();
    const url = `http://${host}:${port}${this.#path}`;
    if (sender === 'visitors') return this.#visit(url, from);
    if (sender === 'learner') {
      const { output } = await run(`lab http ${url} ${from}`, this.#bench);
      return output.includes('HTTP 200');
    }
    const { code } = await this.#bench.cluster
      .capability('inside')!
      .get(`http://${address}:${port}${this.#path}`, { pod: this.#client, headers: { Host: host }, silent: true })
      .catch(() => ({ code: undefined }));
    return code === 200;
  }

  /** Sends requests until every Pod has answered one. */
  async requestAllPods(sender: Sender): Promise<Results> {
    const { pods } = this;
    const codes = new Map<string, number>();
    const listener = this.#bench.cluster.capability('visitors')!.onArrival(({ address, http }) => {
      const pod = pods.find(({ status }) => status?.podIP === address);
      if (pod && http?.code) codes.set(pod.metadata.name, http.code);
    });
    let hasFailure = false;
    for (let sent = 0; sent < MOST_REQUESTS && codes.size < pods.length; sent++)
      if (!(await this.request(sender))) hasFailure = true;
    listener.dispose();
    return { hasFailure, failingPods: [...codes].flatMap(([name, code]) => (code === 200 ? [] : name)) };
  }

  async remove(): Promise<void> {
    await this.kubectl(`delete namespace ${this.#namespace} --wait=false`);
  }

  get #client(): string {
    return `${this.#namespace}/client`;
  }

  async #visit(to: string, from: string): Promise<boolean> {
    const { visitors } = this.#bench.explanations;
    visitors.start({ to, from, rate: 1 });
    while (visitors.status.sent === 0) await this.#bench.pass(VISIT_STRIDE_MS);
    visitors.stop();
    return visitors.status.failed === 0;
  }

  #destination(): { host: string; port: number; from: string; address?: string } {
    const { objects } = this.#bench.explanations;
    const namespace = this.#namespace;
    const { spec, status } = objects.get<Service>({ kind: 'Service', namespace, name: 'web' })!;
    const inside = { port: 80, from: this.#client };
    const outside = { port: 80, from: 'internet' };
    switch (this.#plan.wayIn) {
      case 'name':
      case 'headless':
        return { ...inside, host: `web.${namespace}` };
      case 'alias':
        return { ...inside, host: `alias.${namespace}` };
      case 'cluster IP':
        return { ...inside, host: spec!.clusterIP! };
      case 'node port': {
        const node = objects.get<Node>({ kind: 'Node', name: 'worker-1' })!;
        return { ...outside, host: node.status!.addresses![0]!.address, port: spec!.ports![0]!.nodePort! };
      }
      case 'load balancer':
        return { ...outside, host: status!.loadBalancer!.ingress![0]!.ip! };
      case 'Ingress': {
        const route = objects.get<Ingress>({ kind: 'Ingress', namespace, name: 'web' })!;
        return { ...outside, host: `${namespace}.example`, address: route.status!.loadBalancer!.ingress![0]!.ip! };
      }
    }
  }
}
