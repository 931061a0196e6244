// The property: whatever the user and the workspaces do, and whenever Orrery is killed, no object of the user is lost.
import { mkdtempSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it, vi } from 'vitest';
import { RealClock, SeededRandom } from '../../../base/clock/index.ts';
import { setDisposableTracker } from '../../../base/lifecycle/index.ts';
import { Connection, readCredentials, type Channel } from '../../kube-client/connection.ts';
import { HttpsKubeClient } from '../../kube-client/kube-client.ts';
import type { Owner, Switches } from '../capability.ts';
import type { References } from '../dependents.ts';
import { ObjectApi, unless, type ApiObject } from '../object-api.ts';
import { Ownership } from '../ownership.ts';
import { writtenBy } from '../recorder.ts';
import {
  claim,
  claimOwningSet,
  consumed,
  consumer,
  plain,
  pod,
  volume,
  workload,
  type Manifest,
} from '../samples/testing.ts';

const MOVES = 24;
const LIMIT_MS = 600_000;
const WORKSPACES: readonly Owner[] = [
  { id: 'one', title: 'One' },
  { id: 'two', title: 'Two' },
  { id: 'playground', title: 'Mine', keepsData: true },
];
const clock = new RealClock();
const operation = { signal: new AbortController().signal };
/** The name is taken, or the namespace is gone. */
const unlessRefused = unless('http-403', 'http-404', 'http-409');

interface Power {
  readonly switches: Switches;
  readonly ids: readonly string[];
}

interface Subject {
  outsideKubeconfig(): string;
  readonly folder: string;
  readonly references: References;
  /** The cluster's switches, and those of them that a workspace may leave off. */
  readonly power: () => Power;
  /** `ORRERY_SEQUENCES` overrides it. */
  readonly sequences: number;
}

export function itLosesNothingInAnySequence(subject: Subject): void {
  const seeds = Array.from({ length: Number(process.env['ORRERY_SEQUENCES'] ?? subject.sequences) }, (_, at) => at + 1);
  it.each(seeds)('loses nothing in sequence %i', { timeout: LIMIT_MS }, async (seed) => {
    setDisposableTracker(undefined);
    const kubeconfig = readFileSync(subject.outsideKubeconfig(), 'utf8');
    await new Sequence(seed, kubeconfig, subject, mkdtempSync(path.join(subject.folder, 'sequence-'))).play();
  });
}

/**
 * One run of Orrery. When it is killed, no request is sent or answered any more. All its writes to disk follow an answer,
 * so the files stay as a real kill leaves them.
 */
class Run {
  readonly ownership: Ownership;
  #die: (() => void) | undefined;
  readonly death = new Promise<void>((resolve) => (this.#die = resolve));
  /** It is killed when this reaches 0. Sending a write counts, and so does its answer. */
  fuse = Infinity;
  /** The path of an object that it created as it was killed. Nothing proves whose that is, so it stays. */
  unrecorded: string | undefined;
  terminal!: ObjectApi;
  #client: HttpsKubeClient | undefined;

  constructor(kubeconfig: string, kubeconfigPath: string, { references, power }: Subject, agrees: () => boolean) {
    const credentials = readCredentials(kubeconfig);
    const direct = new Connection(credentials, 'orrery/0.1');
    const tick = async (isWrite: boolean): Promise<void> => {
      if (isWrite) this.fuse--;
      if (this.fuse > 0) return;
      this.#die?.();
      await new Promise(() => {});
    };
    const connection: Channel = {
      open: async (exchange) => {
        const isWrite = writtenBy(exchange) !== undefined;
        await tick(isWrite);
        if (exchange.method === 'POST' && this.fuse === 1)
          this.unrecorded = `${exchange.path}/${(JSON.parse(String(exchange.body)) as Manifest).metadata.name}`;
        return direct.open(exchange).finally(() => tick(isWrite));
      },
      dispose: () => direct.dispose(),
    };
    // The user never agrees to the deletion of an object of theirs.
    const prompter = {
      ask: ({ action }: { action: string }) => Promise.resolve(action === 'Set aside' && agrees()),
      notify() {},
    };
    this.ownership = new Ownership({
      kubeconfigPath,
      credentials,
      identity: 'test',
      connection,
      clock,
      prompter,
      references,
      components: power().switches,
    });
  }

  async start(kubeconfig: string, kubeconfigPath: string): Promise<void> {
    await this.ownership.start(kubeconfig);
    this.#client = clientOf(readFileSync(kubeconfigPath, 'utf8'));
    this.terminal = new ObjectApi(this.#client, clock);
  }

  dispose(): void {
    this.fuse = 0;
    this.#client?.dispose();
    this.ownership.dispose();
  }
}

const clientOf = (kubeconfig: string): HttpsKubeClient =>
  new HttpsKubeClient(new Connection(readCredentials(kubeconfig), 'test'), clock);

class Sequence {
  readonly #seed: number;
  readonly #random: SeededRandom;
  readonly #kubeconfig: string;
  readonly #subject: Subject;
  readonly #terminalKubeconfig: string;
  readonly #client: HttpsKubeClient;
  readonly #user: ObjectApi;
  /** The user makes the first namespace, and a workspace may make the second. */
  readonly #namespaces: readonly [string, string];
  /** The user's objects and those that they need, by path. */
  readonly #theirs = new Map<string, { uid: string; manifest: Manifest }>();
  /** The paths of the ConfigMaps that each workspace must get back. */
  readonly #own = new Map(WORKSPACES.map((owner) => [owner, new Set<string>()]));
  readonly #moves: string[] = [];
  #run!: Run;
  #open: Owner;

  constructor(seed: number, kubeconfig: string, subject: Subject, folder: string) {
    const name = path.basename(folder).toLowerCase();
    this.#seed = seed;
    this.#random = new SeededRandom(seed);
    this.#kubeconfig = kubeconfig;
    this.#subject = subject;
    this.#terminalKubeconfig = path.join(folder, 'terminal');
    this.#client = clientOf(kubeconfig);
    this.#user = new ObjectApi(this.#client, clock);
    this.#namespaces = [name, `${name}-own`];
    this.#open = this.#pick(WORKSPACES);
  }

  async play(): Promise<void> {
    try {
      await this.#userCreates(plain('Namespace', this.#namespaces[0]));
      await vi.waitFor(
        () => this.#user.send('GET', `/api/v1/namespaces/${this.#namespaces[0]}/serviceaccounts/default`),
        30_000,
      );
      await this.#restart();
      const outageAt = (7 * this.#seed) % MOVES;
      for (let move = 0; move < MOVES; move++) {
        await this.#move(move);
        if (move === outageAt) await this.#leaveSwitchedOff();
        await this.#expectNothingLost();
      }
      for (const owner of WORKSPACES) await this.#switchTo(owner);
      await this.#run.ownership.clearAll(operation);
      await this.#letGarbageBeCollected();
      await this.#expectNothingLost();
      for (const at of [...this.#own.values()].flatMap((paths) => [...paths]))
        expect(await this.#user.get(at), this.#story(`${at} is left`)).toBeUndefined();
    } finally {
      await this.#cleanUp();
    }
  }

  async #move(move: number): Promise<void> {
    // Things must exist before an operation can lose them.
    const roll = this.#random.int(move < MOVES / 3 ? 60 : 100);
    if (roll < 7) return this.#userBorrows(`lent-${move}`);
    if (roll < 28) return this.#userWrites();
    if (roll < 60) return this.#workspaceWrites(move);
    const isKilled = this.#random.int(2) === 0;
    if (isKilled) this.#run.fuse = 1 + this.#random.int(8);
    const work = roll < 85 ? this.#switchTo(this.#pick(WORKSPACES.filter((one) => one !== this.#open))) : this.#reset();
    await Promise.race([work, this.#run.death]);
    if (!isKilled) return;
    this.#moves.push(this.#run.fuse > 0 ? 'kill afterwards' : 'kill midway');
    if (this.#run.unrecorded) this.#moves.push(`${this.#run.unrecorded} was not recorded`);
    for (const paths of this.#own.values()) paths.delete(this.#run.unrecorded ?? '');
    this.#open = this.#pick(WORKSPACES);
    await this.#restart();
  }

  /** Each seed takes the next switch. The workspace is left with it off, and must open again as it was. */
  async #leaveSwitchedOff(): Promise<void> {
    const { switches, ids } = this.#subject.power();
    const id = ids[(this.#seed - 1) % ids.length]!;
    const owner = this.#open;
    const own = plain('ConfigMap', 'before-outage');
    await this.#workspaceCreates(own, this.#namespaces[0]);
    this.#own.get(owner)!.add(pathOf(own, this.#namespaces[0]));
    this.#moves.push(`${owner.id} stops ${id}`);
    switches.stop(id);
    await switches.settled();
    this.#open = WORKSPACES.find((other) => other !== owner)!;
    await (this.#seed % 2 === 0 ? this.#restart() : this.#switchTo(this.#open));
    expect(switches.switchedOff(), this.#story('it stayed off')).toEqual([]);
    await this.#run.ownership.enter(owner, operation);
    expect(switches.switchedOff(), this.#story('it was not stopped again')).toEqual([id]);
    await this.#run.ownership.startComponents(operation);
    await this.#switchTo(owner);
  }

  async #userWrites(): Promise<void> {
    const [home, other] = this.#namespaces;
    await this.#pick([
      () => this.#userCreates(plain('ConfigMap', `shared-${this.#random.int(2)}`), home),
      () => this.#userCreates(plain('Secret', 'guest'), other),
      () => this.#userCreates(claim('data-db-0'), home),
      () => this.#userCreates(volume(`${home}-${this.#random.int(2)}`, this.#pick(['Delete', 'Retain']))),
      () => this.#userCreates(helmRevision(1), home),
      async () => {
        // A ReplicaSet that has enough Pods deletes a further one, with or without Orrery.
        const isWatched = await this.#user.get(`/apis/apps/v1/namespaces/${home}/replicasets/adopter`);
        const count = [...this.#theirs.values()].filter(({ manifest }) => manifest.kind === 'Pod').length;
        if (!isWatched && count < 2) await this.#userCreates(pod('adopter', this.#pick(['adopter-', 'mine-'])), home);
      },
      async () => {
        const owner = await this.#user.get(
          [...this.#own.get(this.#open)!][0] ?? pathOf(plain('ConfigMap', 'none'), home),
        );
        const { name, uid } = owner?.metadata ?? {};
        const ownerReferences = [{ apiVersion: 'v1', kind: 'ConfigMap', name, uid }];
        if (owner) await this.#userCreates(plain('Secret', `${name}-dependent`, { ownerReferences }), home);
      },
    ])();
  }

  async #workspaceWrites(move: number): Promise<void> {
    const [home, other] = this.#namespaces;
    const index = this.#random.int(2);
    await this.#pick<() => Promise<unknown>>([
      async () => {
        const own = plain('ConfigMap', `own-${move}`);
        if (await this.#workspaceCreates(own, home)) this.#own.get(this.#open)!.add(pathOf(own, home));
      },
      () => this.#workspaceCreates(plain('ConfigMap', `shared-${index}`), home),
      () => this.#workspaceCreates(plain('Namespace', other)),
      () => this.#workspaceCreates(claimOwningSet('db', 2), home),
      () => this.#workspaceCreates(workload('ReplicaSet', 'adopter', 3), home),
      () => this.#workspaceCreates(workload('Deployment', 'web', 1), home),
      () => this.#workspaceCreates(claim(`bound-${index}`, `${home}-${index}`), home),
      () => this.#replaceTheirs(),
      () => this.#upgradeTheirRelease(move),
    ])();
    // Sometimes the controllers are still at work when the next move begins.
    if (this.#random.int(2) === 0) await clock.sleep(300);
  }

  /** The user's workload, with or without Pods, names objects that the workspace created and uses itself. */
  async #userBorrows(name: string): Promise<void> {
    const [home] = this.#namespaces;
    for (const manifest of consumed(name)) await this.#workspaceCreatesTheirs(manifest);
    await this.#workspaceCreates(consumer(`owner-of-${name}`, 1, name), home);
    await this.#userCreates(consumer(`user-of-${name}`, this.#random.int(2), name), home);
  }

  async #replaceTheirs(): Promise<void> {
    const [at, { manifest } = { manifest: undefined }] =
      [...this.#theirs].find(([key]) => key.includes('/configmaps/shared-')) ?? [];
    if (!at || !manifest) return;
    this.#moves.push(`${this.#open.id} deletes ${at}`);
    await this.#run.terminal.send('DELETE', at);
    this.#theirs.delete(at);
    await this.#workspaceCreatesTheirs(manifest);
  }

  async #upgradeTheirRelease(move: number): Promise<void> {
    const [home] = this.#namespaces;
    if (!this.#theirs.has(pathOf(helmRevision(1), home))) return;
    const annotations = { 'meta.helm.sh/release-name': 'app', 'meta.helm.sh/release-namespace': home };
    await this.#workspaceCreatesTheirs(helmRevision(move + 2));
    await this.#workspaceCreatesTheirs(plain('ConfigMap', `app-${move}`, { annotations }));
  }

  async #userCreates(manifest: Manifest, namespace?: string): Promise<void> {
    const object = await this.#create('the user', this.#user, manifest, namespace);
    if (object) this.#noteTheirs(object, manifest);
  }

  #workspaceCreates(manifest: Manifest, namespace?: string): Promise<ApiObject | undefined> {
    return this.#create(this.#open.id, this.#run.terminal, manifest, namespace);
  }

  async #workspaceCreatesTheirs(manifest: Manifest): Promise<void> {
    const object = await this.#workspaceCreates(manifest, this.#namespaces[0]);
    if (object) this.#noteTheirs(object, manifest);
  }

  async #create(who: string, api: ObjectApi, manifest: Manifest, namespace?: string): Promise<ApiObject | undefined> {
    const object = await api.send('POST', collectionOf(manifest, namespace), manifest).catch(unlessRefused);
    if (object) this.#moves.push(`${who} creates ${object.kind} ${object.metadata.name}`);
    return object;
  }

  #noteTheirs({ metadata: { name, namespace, uid } }: ApiObject, manifest: Manifest): void {
    this.#theirs.set(`${collectionOf(manifest, namespace)}/${name}`, { uid, manifest });
  }

  async #switchTo(owner: Owner): Promise<void> {
    this.#moves.push(`open ${owner.id}`);
    this.#open = owner;
    await this.#run.ownership.enter(owner, operation);
    for (const at of this.#own.get(owner)!) {
      const object = await this.#user.get(at);
      expect(object && !object.metadata.deletionTimestamp, this.#story(`${at} did not come back`)).toBe(true);
    }
  }

  /** One that has begun is completed, even after a kill. */
  async #reset(): Promise<void> {
    this.#moves.push(`reset ${this.#open.id}`);
    this.#own.get(this.#open)!.clear();
    await this.#run.ownership.clear(operation);
    await this.#switchTo(this.#open);
  }

  async #restart(): Promise<void> {
    this.#run?.dispose();
    this.#run = new Run(this.#kubeconfig, this.#terminalKubeconfig, this.#subject, () => this.#random.int(4) > 0);
    await this.#run.start(this.#kubeconfig, this.#terminalKubeconfig);
    await this.#switchTo(this.#open);
  }

  async #expectNothingLost(): Promise<void> {
    for (const [at, { uid }] of this.#theirs) {
      const { metadata, status } = (await this.#user.get(at)) ?? {};
      const isStranded = ['Released', 'Failed'].includes(status?.['phase'] as string);
      expect(metadata?.uid === uid && !metadata.deletionTimestamp && !isStranded, this.#story(`${at} is lost`)).toBe(
        true,
      );
    }
  }

  /** The garbage collector works in order, so what it owed before this is done afterwards. */
  async #letGarbageBeCollected(): Promise<void> {
    const [home] = this.#namespaces;
    const ownerReferences = [{ apiVersion: 'v1', kind: 'ConfigMap', name: 'gone', uid: 'gone' }];
    const garbage = plain('ConfigMap', 'garbage', { ownerReferences });
    await this.#user.send('POST', collectionOf(garbage, home), garbage);
    expect(await this.#user.until(60_000, async () => !(await this.#user.get(pathOf(garbage, home))))).toBe(true);
  }

  async #cleanUp(): Promise<void> {
    this.#run?.dispose();
    const { switches } = this.#subject.power();
    for (const id of switches.switchedOff()) {
      switches.start(id);
      await switches.settled();
    }
    const volumes = [...this.#theirs.keys()].filter((at) => at.includes('/persistentvolumes/'));
    for (const at of [...this.#namespaces.map((name) => `/api/v1/namespaces/${name}`), ...volumes])
      await this.#user.send('DELETE', at).catch(unlessRefused);
    this.#client.dispose();
  }

  #pick<T>(choices: readonly T[]): T {
    return choices[this.#random.int(choices.length)]!;
  }

  #story(ending: string): string {
    return [...this.#moves, ending].join('\n');
  }
}

const helmRevision = (revision: number): Manifest =>
  plain('Secret', `sh.helm.release.v1.app.v${revision}`, { labels: { owner: 'helm', name: 'app' } });

const collectionOf = ({ apiVersion, kind }: Manifest, namespace?: string): string =>
  `${apiVersion === 'v1' ? '/api' : '/apis'}/${apiVersion}${namespace ? `/namespaces/${namespace}` : ''}/${kind.toLowerCase()}s`;

const pathOf = (manifest: Manifest, namespace?: string): string =>
  `${collectionOf(manifest, namespace)}/${manifest.metadata.name}`;
