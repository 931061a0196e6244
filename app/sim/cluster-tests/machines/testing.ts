import type { Pod, Stored } from '../../../contracts/k8s/index.ts';
import { configMaps, deployments, nodes, pods, services, statefulSets } from '../../client/resource-types.ts';
import { placeOf } from '../../inside/place.ts';
import { requestFrom } from '../../inside/request.ts';
import { ClusterBench } from '../../testing.ts';
import { typeOnNode } from '../../addons/control-plane/testing.ts';

export const WEB_IP = '10.96.7.7';
const LONGEST_WAIT_SECONDS = 400;

/** As in the recordings of kind, its Pods tolerate an unreachable node for 20 seconds. */
function workload(app: string, container: object): object {
  const selector = { matchLabels: { app } };
  const spread = { maxSkew: 1, topologyKey: 'kubernetes.io/hostname', whenUnsatisfiable: 'DoNotSchedule' };
  const spec = {
    tolerations: [
      { key: 'node.kubernetes.io/unreachable', operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 20 },
    ],
    topologySpreadConstraints: [{ ...spread, nodeTaintsPolicy: 'Honor', labelSelector: selector }],
    containers: [{ name: app, image: 'nginx:1.27', ...container }],
  };
  return { selector, template: { metadata: { labels: { app } }, spec } };
}

export class MachinesBench extends ClusterBench {
  /** Two Pods behind `WEB_IP`. They need a ConfigMap to start. @returns the one on worker-1 */
  async deployWeb(): Promise<Stored<Pod>> {
    const metadata = { name: 'web' };
    const service = { clusterIP: WEB_IP, selector: { app: 'web' }, ports: [{ port: 80 }] };
    const spec = { replicas: 2, ...workload('web', { envFrom: [{ configMapRef: metadata }] }) };
    await this.client.create(configMaps, 'default', { metadata, data: { A: 'b' } }, []);
    await this.client.create(services, 'default', { metadata, spec: service }, []);
    await this.client.create(deployments, 'default', { metadata, spec }, []);
    await this.pass(15);
    return (await this.podsOf('web')).find((pod) => pod.spec?.nodeName === 'worker-1')!;
  }

  /** @returns the node of `db-0` */
  async deployDatabase(hasDisk = false): Promise<string> {
    const claim = {
      accessModes: ['ReadWriteOnce'],
      storageClassName: 'cloud-disk',
      resources: { requests: { storage: '1Gi' } },
    };
    const spec = {
      ...workload('db', hasDisk ? { volumeMounts: [{ name: 'data', mountPath: '/data' }] } : {}),
      volumeClaimTemplates: hasDisk ? [{ metadata: { name: 'data' }, spec: claim }] : [],
    };
    await this.client.create(statefulSets, 'default', { metadata: { name: 'db' }, spec }, []);
    await this.secondsUntil(async () => (await this.podsOf('db')).some(isReady));
    return (await this.pod('db-0')).spec!.nodeName!;
  }

  async podsOf(app: string): Promise<readonly Stored<Pod>[]> {
    return (await this.client.list(pods, 'default', { labelSelector: `app=${app}` })).items;
  }

  async readiness(node: string): Promise<string | undefined> {
    const { status } = await this.client.get(nodes, undefined, node);
    return status?.conditions?.find(({ type }) => type === 'Ready')?.status;
  }

  /** The names of the default namespace's Pods that truly run there. */
  runningOn(node: string): string[] {
    const sandboxes = this.cluster.nodes.find(({ config }) => config.name === node)!.engine.runningSandboxes();
    return sandboxes.filter(({ config }) => config.podNamespace === 'default').map(({ config }) => config.podName);
  }

  endpointsOn(node: string): string[] {
    const rule = this.cluster.network.rulesOf(node).rules.find(({ address }) => address === WEB_IP);
    return rule?.endpoints.map(({ address }) => address).sort() ?? [];
  }

  type(node: string, line: string, seconds = 1): Promise<string> {
    const index = this.cluster.nodes.findIndex(({ config }) => config.name === node);
    return typeOnNode(this.cluster, line, index, seconds * 1_000);
  }

  /** The status code, or the error. */
  async visit(node: string, host: string): Promise<number | string> {
    const place = await placeOf(this.cluster, { node });
    const request = {
      url: `http://${host}`,
      timeoutMs: 1_000,
      clock: this.cluster.clock,
      trace: undefined,
      pods: () => [],
    };
    return this.outcome(requestFrom({ ...place, ...request }).then(({ code }) => code));
  }

  write(): Promise<string> {
    const created = this.client.create(configMaps, 'default', { metadata: { generateName: 'write-' } }, []);
    return this.outcome(created.then(() => 'written'));
  }

  /** Lets time pass until there is a result or an error's message. */
  async outcome<T>(work: Promise<T>): Promise<T | string> {
    let isSettled = false;
    const result = work.catch((error: Error) => error.message).finally(() => (isSettled = true));
    await this.pass(0.01);
    await this.secondsUntil(() => isSettled);
    return result;
  }

  async secondsUntil(condition: () => boolean | Promise<boolean>, since = this.cluster.clock.now()): Promise<number> {
    for (let waited = 0; !(await condition()); waited++) {
      if (waited > LONGEST_WAIT_SECONDS) throw new Error(`never true: ${String(condition)}`);
      await this.pass(1);
    }
    return (this.cluster.clock.now() - since) / 1_000;
  }
}

export function isReady({ status }: Pod): boolean {
  return status?.conditions?.some(({ type, status: value }) => type === 'Ready' && value === 'True') ?? false;
}
