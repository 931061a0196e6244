import type { IncomingMessage } from 'node:http';
import path from 'node:path';
import type { Clock } from '../../base/clock/index.ts';
import { OrreryError } from '../../base/errors/index.ts';
import { Turns, type Disposable } from '../../base/lifecycle/index.ts';
import type { ResetPreview } from '../../contracts/ipc/index.ts';
import { Connection, type Channel, type Credentials, type Exchange } from '../kube-client/connection.ts';
import { HttpsKubeClient } from '../kube-client/kube-client.ts';
import {
  NOBODY,
  type NoteName,
  type Operation,
  type Owner,
  type OwnershipCapability,
  type Prompter,
  type Switches,
} from './capability.ts';
import type { References } from './dependents.ts';
import { uidOf } from './family.ts';
import { isHolder } from './holders.ts';
import { digestOf, Ledger, ledgerFolderOf, SET_ASIDE, type Checkpoint, type WorkspaceRecord } from './ledger.ts';
import { inCreationOrder } from './manifests.ts';
import * as messages from './messages.ts';
import { ObjectApi, type ApiObject, type Located } from './object-api.ts';
import { Recorder, type Guard } from './recorder.ts';
import { Relay, type RelayOptions } from './relay.ts';
import { TerminalKubeconfig } from './terminal-kubeconfig.ts';
import { stoppedAmong, WorkspaceState } from './workspace-state.ts';

const NO_CHANGES: ResetPreview = { deleted: [], kept: [] };
const DELETION_LIMIT_MS = 60_000;
/** A shorter wait of a command needs no explanation. */
const NOTICED_WAIT_MS = 2_000;

export interface OwnershipOptions {
  /** The terminal's. The ledger is kept beside it. */
  readonly kubeconfigPath: string;
  /** The server and its authority. A `certificate` is one that the terminal keeps; otherwise it gets a token. */
  readonly credentials: Credentials;
  /** PEM. The authority of client certificates, where it is known. A kubeconfig names only that of the server. */
  readonly clientAuthority?: string | undefined;
  /** Tells this cluster from an earlier one of the same name. */
  readonly identity: string;
  readonly connection: Channel;
  /** The same server without the user's credentials, if `credentials` do not say enough to reach it. */
  readonly anonymous?: Channel;
  readonly isServerSilent?: RelayOptions['isServerSilent'];
  readonly references: References;
  readonly components?: Switches;
  readonly prompter?: Prompter | undefined;
  readonly clock: Clock;
}

/**
 * Which workspace created what in a real cluster.
 *
 * ```
 *   terminal ─▶ Relay ─┐
 *   set-up, faults ────┴▶ Recorder ─▶ API server ◀─ everybody else
 *                            └▶ Ledger
 * ```
 *
 * Invariants
 * 1. Only objects whose UID is in the ledger are deleted, without cascading, and those that the user confirms by name.
 *    What existed before the workspace touched it never enters the ledger.
 * 2. Objects are on disk before they are deleted to be set aside, so a crash at any point loses none.
 * 3. Operations take turns, and the terminal's writes wait for them and for set-ups.
 */
export class Ownership implements OwnershipCapability, Disposable {
  /** For the cluster's own client. It asks before it overwrites somebody else's object. */
  readonly channel: Channel;
  readonly #options: OwnershipOptions;
  readonly #prompter: Prompter;
  readonly #ledger: Ledger;
  readonly #client: HttpsKubeClient;
  readonly #anonymous: Channel;
  readonly #recorder: Recorder;
  readonly #relay: Relay;
  readonly #turns = new Turns();
  readonly #holds = new Set<Promise<unknown>>();
  /** UIDs of objects and ids of workspaces that the user chose to keep. */
  readonly #declined = new Set<string>();
  #kubeconfig: TerminalKubeconfig | undefined;
  #entered: { readonly id: string; readonly record: WorkspaceRecord } | undefined;
  /** Gets what is created. It is also set while a workspace that failed to enter has the terminal. */
  #recording: WorkspaceRecord | undefined;
  #terminalGuard: Guard = 'allow';

  constructor(options: OwnershipOptions) {
    const { kubeconfigPath, credentials, identity, connection, components, clock } = options;
    const { server, authority, certificate } = credentials;
    this.#options = options;
    this.#prompter = options.prompter ?? NOBODY;
    this.#ledger = new Ledger(path.join(ledgerFolderOf(kubeconfigPath), digestOf(identity)));
    this.#client = new HttpsKubeClient(connection, clock);
    this.#anonymous = options.anonymous ?? new Connection({ server, authority }, 'orrery/0.1');
    this.#recorder = new Recorder({
      references: options.references,
      api: this.#api(),
      ledger: this.#ledger,
      stoppedComponents: () => stoppedAmong(components),
      makeWay: (obstacle, signal) => this.#makeWay(obstacle, signal),
      onNameTaken: (obstacle) => this.#prompter.notify(messages.nameTaken(obstacle)),
      onStaysTheirs: (object, reason) => this.#prompter.notify(messages.staysTheirs(object, reason)),
    });
    this.channel = { open: (exchange) => this.#send(connection, exchange, 'ask'), dispose: () => connection.dispose() };
    this.#relay = new Relay({
      asUser: connection,
      anonymous: this.#anonymous,
      userCertificate: certificate,
      clientAuthority: options.clientAuthority,
      isServerSilent: options.isServerSilent,
      write: async (channel, exchange) => {
        await this.#terminalMayWrite();
        return this.#send(channel, exchange, this.#terminalGuard);
      },
    });
  }

  /** Writes the terminal's kubeconfig. @param original the kubeconfig that leads straight to the API server */
  async start(original: string): Promise<void> {
    const { kubeconfigPath, credentials, clock } = this.#options;
    const address = await this.#relay.start(clock.now());
    const keepsUser = credentials.certificate !== undefined;
    this.#kubeconfig = new TerminalKubeconfig(kubeconfigPath, original, address, { keepsUser });
    this.#kubeconfig.write();
  }

  enter({ id, title, keepsData = false }: Owner, operation: Operation): Promise<boolean> {
    return this.#turns.take(async () => {
      operation.signal.throwIfAborted();
      if (this.#entered?.id === id) return false;
      this.leave();
      await this.#options.components?.refresh();
      const { records } = this.#ledger;
      // If its objects cannot be brought back, nothing else is touched either.
      this.#ledger.readCheckpoint(id, SET_ASIDE);
      await this.#finishClearing(operation);
      for (const [other, record] of this.#lastEnteredFirst())
        if (other !== id) await this.#setAside(other, record, operation, true);
      const record = records.get(id) ?? { title, keepsData, isPresent: true, created: {}, settings: {} };
      record.stoppedBefore ??= stoppedAmong(this.#options.components);
      records.set(id, Object.assign(record, { title, isPresent: true }));
      this.#ledger.save();
      this.#recording = record;
      const isRestored = await this.#bringBack(id, record, operation);
      operation.signal.throwIfAborted();
      this.#kubeconfig?.write(record.kubeconfig, { keepsNamespace: keepsData });
      this.#entered = { id, record };
      return isRestored;
    });
  }

  leave(): void {
    this.#recording = undefined;
    if (!this.#entered) return;
    this.#entered.record.kubeconfig = this.#kubeconfig?.additions();
    for (const key of this.#declined) if (!this.#ledger.records.has(key)) this.#declined.delete(key);
    this.#entered = undefined;
    try {
      this.#ledger.save();
    } catch (error) {
      this.#prompter.notify(messages.notRecorded(error as Error));
    }
  }

  vacate(operation: Operation): Promise<void> {
    return this.#turns.take(async () => {
      this.leave();
      await this.#options.components?.refresh();
      await this.#finishClearing(operation);
      for (const [id, record] of this.#lastEnteredFirst()) await this.#setAside(id, record, operation, false);
    });
  }

  recall(name: NoteName = 'note'): unknown {
    return structuredClone(this.#entered?.record[name]);
  }

  remember(note: object, name: NoteName = 'note'): void {
    const record = this.#entered?.record;
    if (!record || JSON.stringify(record[name]) === JSON.stringify(note)) return;
    record[name] = structuredClone(note);
    this.#ledger.save();
  }

  objects(operation: Operation): Promise<ApiObject[]> {
    return this.#inTurn(operation, (state) => state.objects());
  }

  hasCreated(uid: string): boolean {
    return this.#entered?.record.created[uid] !== undefined;
  }

  async preview(operation: Operation): Promise<ResetPreview> {
    await this.#turns.over;
    return this.#entered ? this.#inTurn(operation, (state) => state.preview()) : NO_CHANGES;
  }

  clear(operation: Operation): Promise<void> {
    return this.#inTurn(operation, (_, id, record) => this.#clear(id, record, operation));
  }

  clearAll(operation: Operation): Promise<void> {
    return this.#turns.take(async () => {
      await this.#options.components?.refresh();
      for (const [id, record] of this.#ledger.records) await this.#clear(id, record, operation);
    });
  }

  startComponents(operation: Operation): Promise<void> {
    return this.#inTurn(operation, (state) => state.startComponents());
  }

  holdTerminal(setUp: Promise<unknown>): void {
    const release = (): boolean => this.#holds.delete(setUp);
    this.#holds.add(setUp);
    setUp.then(release, release);
  }

  async guarded<T>(work: () => Promise<T>): Promise<T> {
    this.#terminalGuard = 'refuse';
    return work().finally(() => (this.#terminalGuard = 'allow'));
  }

  dispose(): void {
    this.#relay.dispose();
    this.#anonymous.dispose();
    this.#client.dispose();
  }

  async #terminalMayWrite(): Promise<void> {
    const timer = this.#options.clock.schedule(NOTICED_WAIT_MS, () => this.#prompter.notify(messages.COMMAND_WAITS));
    do await Promise.allSettled([...this.#holds, this.#turns.over]);
    while (this.#holds.size > 0);
    timer.dispose();
  }

  #send(channel: Channel, exchange: Exchange, guard: Guard): Promise<IncomingMessage> {
    const record = this.#recording;
    return record ? this.#recorder.send(channel, exchange, record, guard) : channel.open(exchange);
  }

  /** Setting any workspace aside starts the API server, so the one that stopped it has to note that first. */
  #lastEnteredFirst(): [string, WorkspaceRecord][] {
    return [...this.#ledger.records].sort(([, a], [, b]) => Number(!a.stoppedBefore) - Number(!b.stoppedBefore));
  }

  async #setAside(id: string, record: WorkspaceRecord, operation: Operation, mayAsk: boolean): Promise<void> {
    if (!record.isPresent) return;
    const state = this.#stateOf(record, operation);
    const earlier = this.#ledger.readCheckpoint(id, SET_ASIDE);
    // Written before each change. After a crash, what an earlier attempt wrote is kept.
    let aside: Checkpoint = {
      objects: earlier?.objects ?? [],
      settings: { ...earlier?.settings, ...record.settings },
      stopped: [...new Set([...(earlier?.stopped ?? []), ...state.stopped])],
    };
    this.#ledger.writeCheckpoint(id, SET_ASIDE, aside);
    await state.startComponents();
    delete record.stoppedBefore;
    await state.moveSettingsTo({});
    const movable = (live: Located[]): Located[] =>
      live.filter(({ object }) => !(record.keepsData && object.kind.startsWith('PersistentVolume')));
    if (record.keepsData && movable(await state.live()).length > 0) {
      if (!mayAsk || this.#declined.has(id)) return;
      const preview = await state.preview(movable);
      if (preview.deleted.length === 0) return;
      operation.report?.('Waiting for your answer');
      if (!(await this.#consent(id, messages.maySetAside(record, preview), operation))) return;
    }
    operation.report?.(`Setting aside the objects of “${record.title}”`);
    const objects = await state.save();
    const missing = aside.objects.filter((old) => !objects.some((saved) => saved.path === old.path));
    aside = { ...aside, objects: inCreationOrder([...missing, ...objects]) };
    this.#ledger.writeCheckpoint(id, SET_ASIDE, aside);
    this.#reportKept(await state.remove(movable, { sparesVolumes: record.keepsData }));
    record.isPresent = false;
    this.#ledger.save();
  }

  async #bringBack(id: string, record: WorkspaceRecord, operation: Operation): Promise<boolean> {
    const aside = this.#ledger.readCheckpoint(id, SET_ASIDE);
    if (!aside) return false;
    const { objects, settings, stopped } = aside;
    const state = this.#stateOf(record, operation);
    this.#reportKept(await state.finishRemoval());
    if (objects.length > 0) operation.report?.('Bringing your objects back');
    await state.startComponents([]);
    const unrestored = await state.restore({ ...aside, settings: { ...settings, ...record.settings }, stopped });
    if (unrestored.length > 0) {
      // The next return tries them again.
      const rest = { objects: unrestored.map(({ saved }) => saved), settings: {}, stopped: [] };
      this.#ledger.writeCheckpoint(id, SET_ASIDE, rest);
      this.#prompter.notify(messages.notRestored(unrestored));
    } else this.#ledger.dropCheckpoint(id, SET_ASIDE);
    const isRestored = objects.length > unrestored.length;
    if (isRestored) this.#prompter.notify(messages.restored(record, objects));
    return isRestored;
  }

  async #finishClearing(operation: Operation): Promise<void> {
    for (const [id, record] of this.#ledger.records) if (record.isClearing) await this.#clear(id, record, operation);
  }

  async #clear(id: string, record: WorkspaceRecord, operation: Operation): Promise<void> {
    const state = this.#stateOf(record, operation);
    // A file that cannot be read is not deleted either.
    this.#ledger.readCheckpoint(id, SET_ASIDE);
    if (this.#recording === record) this.leave();
    record.isClearing = true;
    this.#ledger.save();
    operation.report?.(`Deleting the objects of “${record.title}”`);
    await state.startComponents();
    await state.moveSettingsTo({});
    this.#reportKept(await state.remove((live) => live));
    this.#ledger.dropCheckpoints(id);
    // What had to stay is still the workspace's.
    const { title, keepsData, created, foreign } = record;
    this.#ledger.records.set(id, { title, keepsData, created, foreign, isPresent: false, settings: {} });
    if (Object.keys(created).length === 0) this.#ledger.records.delete(id);
    this.#ledger.save();
  }

  async #makeWay(obstacle: Located, signal: AbortSignal | undefined): Promise<boolean> {
    // Its name would not tell the user all that goes with it.
    if (isHolder(obstacle)) return false;
    if (!(await this.#consent(uidOf(obstacle), messages.mayDelete(obstacle), { signal }))) return false;
    const api = this.#api(signal);
    // The question says that what it owns goes too.
    await api.delete(obstacle, { propagationPolicy: 'Background' });
    return api.until(DELETION_LIMIT_MS, async () => !(await api.exists(obstacle)));
  }

  async #consent(key: string, question: messages.Question, { signal }: Partial<Operation>): Promise<boolean> {
    if (this.#declined.has(key)) return false;
    const agreed = await this.#prompter.ask(question, signal);
    signal?.throwIfAborted();
    if (!agreed) this.#declined.add(key);
    return agreed;
  }

  #reportKept(kept: readonly string[]): void {
    if (kept.length > 0) this.#prompter.notify(messages.kept(kept));
  }

  #inTurn<T>(
    operation: Operation,
    work: (state: WorkspaceState, id: string, record: WorkspaceRecord) => Promise<T>,
  ): Promise<T> {
    return this.#turns.take(async () => {
      await this.#options.components?.refresh();
      if (!this.#entered) throw new OrreryError('not-entered', 'The workspace is not set up on this cluster yet.');
      const { id, record } = this.#entered;
      return work(this.#stateOf(record, operation), id, record);
    });
  }

  #stateOf(record: WorkspaceRecord, operation: Operation): WorkspaceState {
    return new WorkspaceState({
      references: this.#options.references,
      ...operation,
      api: this.#api(operation.signal),
      ledger: this.#ledger,
      record,
      components: this.#options.components,
      makeWay: (obstacle) => this.#makeWay(obstacle, operation.signal),
      onNotStopped: (id, error) => this.#prompter.notify(messages.notStopped(id, error)),
    });
  }

  #api(signal?: AbortSignal): ObjectApi {
    return new ObjectApi(this.#client, this.#options.clock, signal);
  }
}
