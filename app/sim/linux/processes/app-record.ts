import { hash } from 'node:crypto';
import type { Clock } from '../../../base/clock/index.ts';
import type { AppActivity, Call, ListeningSocket } from '../../../cluster/diagnostics.ts';
import type { Connection } from '../../machinery/streams.ts';
import { ROOT, type FileSystem } from '../filesystem/filesystem.ts';
import { DirectoryNode, FileNode, type Inode } from '../filesystem/inode.ts';

/** Of each kind. A script can name new hosts, files and ports without end. */
const KEPT = 32;
/** A dropped packet takes minutes to time out, and an answer inside the cluster takes milliseconds. */
const UNANSWERED_MS = 5_000;
/** The kubelet keeps a volume's files in a folder that is named after the time of their update. */
const UPDATE_FOLDER = /\/\.\.\d{4}_[^/]+/;
/** Its token is renewed all the time, and real clients read it again. */
const SERVICE_ACCOUNT = '/secrets/kubernetes.io/serviceaccount';

type Target = Pick<Call, 'host' | 'port'>;

/** Makes this the newest entry, and drops the oldest of too many. */
export function keepNewest<T>(entries: Map<string, T>, key: string, value: T): void {
  entries.delete(key);
  entries.set(key, value);
  if (entries.size > KEPT) entries.delete(entries.keys().next().value!);
}

/** What a container's command and its children did in one run. Probes, hooks and `kubectl exec` leave nothing here. */
export class AppRecord {
  /** While it is open, the app is taken to read files for that client. */
  latestClient: Connection | undefined;
  readonly #clock: Pick<Clock, 'now'>;
  readonly #files: FileSystem;
  // Each is made at its first use: most containers of a big cluster only are there.
  #calls: Map<string, Call & { readonly isPending?: boolean }> | undefined;
  #reads: Map<string, Inode | string> | undefined;
  #sockets: Map<string, { readonly socket: ListeningSocket; closedAt: number }> | undefined;
  #ignoredSettings: Set<string> | undefined;

  /** Something is read that was not before. */
  onRead: (() => void) | undefined;

  constructor(clock: Pick<Clock, 'now'>, files: FileSystem) {
    this.#clock = clock;
    this.#files = files;
  }

  /** An earlier failure stands until this try has ended. */
  beginCall(target: Target): void {
    const key = keyOf(target);
    if (this.#calls?.get(key)?.hasFailed) return;
    keepNewest((this.#calls ??= new Map()), key, {
      ...target,
      at: this.#clock.now(),
      hasFailed: true,
      isPending: true,
    });
  }

  endCall(target: Target, hasFailed: boolean): void {
    keepNewest((this.#calls ??= new Map()), keyOf(target), { ...target, at: this.#clock.now(), hasFailed });
  }

  forgetCall(target: Target): void {
    this.#calls?.delete(keyOf(target));
  }

  /** @returns what to call when the socket closes */
  listen(socket: ListeningSocket): () => void {
    const entry = { socket, closedAt: Infinity };
    keepNewest((this.#sockets ??= new Map()), `${socket.protocol} ${socket.address}:${socket.port}`, entry);
    return () => void (entry.closedAt = Math.min(entry.closedAt, this.#clock.now()));
  }

  /** Keeps only what the kubelet updates: the files of a ConfigMap or Secret, and the list of their names. */
  read(realPath: string, node: Inode): void {
    const isUpdated = UPDATE_FOLDER.test(realPath) || (node instanceof DirectoryNode && node.get('..data'));
    if (!isUpdated || realPath.includes(SERVICE_ACCOUNT)) return;
    const path = realPath.replace(UPDATE_FOLDER, '');
    // A page that was read for one request is read again for the next.
    if (!this.#reads?.has(path) && this.latestClient?.output.closed === false) return;
    // An update replaces a file's node, so this one keeps what was read.
    const read = node instanceof DirectoryNode ? digestOf(node) : node;
    if (this.#reads?.get(path) !== read) this.onRead?.();
    keepNewest((this.#reads ??= new Map()), path, read);
  }

  /** A digest of what was read, by path. It is stored, because an app that goes on does not read it again. */
  get reads(): Readonly<Record<string, string>> | undefined {
    if (!this.#reads) return undefined;
    const paths = [...this.#reads.keys()].sort();
    return Object.fromEntries(paths.map((path) => [path, digestOf(this.#reads!.get(path)!)]));
  }

  set reads(digests: Readonly<Record<string, string>> | undefined) {
    this.#reads = digests && new Map(Object.entries(digests));
  }

  ignoreSetting(what: string): void {
    this.#ignoredSettings ??= new Set();
    if (this.#ignoredSettings.size < KEPT) this.#ignoredSettings.add(what);
  }

  /** The program loads its settings again. */
  forgetSettings(): void {
    this.#ignoredSettings = undefined;
  }

  get activity(): AppActivity {
    const now = this.#clock.now();
    const sockets = [...(this.#sockets?.values() ?? [])];
    const lastClosedAt = Math.max(...sockets.map(({ closedAt }) => closedAt));
    return {
      calls: [...(this.#calls?.values() ?? [])].filter(({ isPending, at }) => !isPending || now - at > UNANSWERED_MS),
      changedFiles: [...(this.#reads ?? [])].filter(([path, read]) => this.#differs(path, read)).map(([path]) => path),
      ignoredSettings: [...(this.#ignoredSettings ?? [])],
      lastSockets: sockets.filter(({ closedAt }) => closedAt === lastClosedAt).map(({ socket }) => socket),
    };
  }

  /** A file that has gone cannot be read again, so only its directory counts as changed. */
  #differs(path: string, read: Inode | string): boolean {
    const current = this.#files.as(ROOT).find(path);
    if (!current || current === read) return false;
    return digestOf(current) !== digestOf(read);
  }
}

const keyOf = ({ host, port }: Target): string => `${host} ${port}`;

function digestOf(read: Inode | string): string {
  return typeof read === 'string' ? read : hash('sha256', contentOf(read), 'base64url').slice(0, 16);
}

function contentOf(node: Inode): Uint8Array | string {
  if (node instanceof FileNode) return node.bytes();
  const names = node instanceof DirectoryNode ? node.names() : [];
  return names.filter((name) => !name.startsWith('..')).join('/');
}
