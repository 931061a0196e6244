import type { Pod } from '../../../contracts/k8s/index.ts';
import { SimCluster } from '../../assembly/sim-cluster.ts';
import { ApiClient } from '../../client/api-client.ts';
import { pods } from '../../client/resource-types.ts';
import { HARDWARE, StoredBytes, type Image } from '../../durability/image.ts';
import { Timeline } from '../../durability/timeline.ts';
import type { RandomScript } from './random-scripts.ts';

const OPTIONS = { workers: 1, seed: 1, speed: 1, startAt: Date.UTC(2026, 0, 1), paused: true, addons: [] };
const LIST_FILES = 'for path in $(find /work | sort); do echo "== $path"; [ -d $path ] || cat $path; done';

export interface Outcome {
  readonly files: string;
  readonly stdout: string;
  /** Sorted, because the commands of a pipeline share it. */
  readonly stderr: readonly string[];
  readonly restarts: number | undefined;
  readonly exitCode: number | undefined;
}

/** As it would be read from a file, so that no live object comes along. */
function throughBytes(image: Image): Image {
  const items = [...image.items].map(([key, item]) =>
    key.startsWith(HARDWARE)
      ? ([key, { ...item, value: new StoredBytes(item.value.encode()) }] as const)
      : ([key, item] as const),
  );
  return { ...image, items: new Map(items) };
}

/** A cluster with one Pod for each script. */
export class ScriptCluster {
  cluster: SimCluster;

  private constructor(cluster: SimCluster) {
    this.cluster = cluster;
  }

  static async start(scripts: readonly RandomScript[]): Promise<ScriptCluster> {
    const started = new ScriptCluster(await SimCluster.create(OPTIONS));
    await started.cluster.clock.advance(10_000);
    for (const [number, script] of scripts.entries())
      await started.#client.create(pods, 'default', podOf(script, number), []);
    return started;
  }

  get #client(): ApiClient {
    return new ApiClient(this.cluster.adminTransport());
  }

  /** Quits, and opens the cluster so much later. */
  async leave(awayMs: number): Promise<void> {
    const { timeline, clock } = this.cluster;
    await this.cluster.close();
    await this.#open(timeline.imageAt(), clock.now() + awayMs);
  }

  /** Opens the cluster as it was after an entry, as going back does, and as a kill leaves it. */
  async goBackTo(seq: number): Promise<void> {
    const image = this.cluster.timeline.imageAt(seq);
    await this.cluster.close();
    await this.#open(image, image.at);
  }

  async #open(image: Image, startAt: number): Promise<void> {
    const timeline = new Timeline({ startAt, past: { base: throughBytes(image), entries: [] } });
    this.cluster = await SimCluster.create({ ...OPTIONS, timeline, startAt });
  }

  async hasEnded(): Promise<boolean> {
    const { items } = await this.#client.list(pods, 'default');
    return items.every((pod) => {
      const exitCode = statusOf(pod, 'script')?.state?.terminated?.exitCode;
      return pod.spec?.restartPolicy === 'Never' ? exitCode !== undefined : exitCode === 0;
    });
  }

  async outcomeOf(number: number): Promise<Outcome> {
    const pod = await this.#client.get(pods, 'default', `script-${number}`);
    const { engine } = this.cluster.nodes[1]!;
    const idOf = (name: string): string => statusOf(pod, name)!.containerID!.replace('containerd://', '');
    const listing = engine.execSync(idOf('reader'), ['sh', '-c', LIST_FILES], 0);
    await this.cluster.clock.advance(200);
    const logOf = (name: string): string[] =>
      engine
        .logLines(idOf('script'))!
        .filter(({ stream }) => stream === name)
        .map(({ bytes }) => Buffer.from(bytes).toString());
    const { restartCount, state } = statusOf(pod, 'script')!;
    return {
      files: Buffer.from((await listing).stdout).toString(),
      stdout: logOf('stdout').join(''),
      stderr: logOf('stderr').sort(),
      restarts: restartCount,
      exitCode: state?.terminated?.exitCode,
    };
  }
}

type ContainerStatus = NonNullable<NonNullable<Pod['status']>['containerStatuses']>[number];

function statusOf({ status }: Pod, container: string): ContainerStatus | undefined {
  return status?.containerStatuses?.find(({ name }) => name === container);
}

function podOf({ image, shell, text, failsOnce }: RandomScript, number: number): Pod {
  const volumeMounts = [{ name: 'work', mountPath: '/work' }];
  return {
    metadata: { name: `script-${number}` },
    spec: {
      restartPolicy: failsOnce ? 'OnFailure' : 'Never',
      volumes: [{ name: 'work', emptyDir: {} }],
      containers: [
        { name: 'reader', image: 'busybox:1.36', command: ['sleep', 'infinity'], volumeMounts },
        { name: 'script', image, command: [shell, '-c', text], volumeMounts },
      ],
    },
  };
}
