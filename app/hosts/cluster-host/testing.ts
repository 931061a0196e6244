import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { json } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { RealClock } from '../../base/clock/index.ts';
import { accessTo } from '../../cluster/access.ts';
import { HttpsKubeClient } from '../../cluster/kube-client/kube-client.ts';
import type { Push } from '../../contracts/ipc/host.ts';
import type { Notice, RequestChannel, Requests } from '../../contracts/ipc/index.ts';
import { parsedChapters } from '../../course/loader/testing.ts';
import { ClusterTemplates } from '../../sim/assembly/cluster-templates.ts';
import { FEATURES } from '../../workspaces/features/features.ts';
import { memoryFeature } from '../../workspaces/features/memory-feature.ts';
import type { Served } from '../protocol/serve.ts';
import { startClusterHost } from './cluster-host.ts';

const ROOT = path.resolve(import.meta.dirname, '../../..');
/** The app builds each template once for a launch; the tests do so once for all their hosts. */
const templates = new ClusterTemplates(new RealClock(), Date.now() % 2 ** 31);
/** Collecting a test worker's large heap after each workspace would take longer than opening it. */
const features = FEATURES.filter((feature) => feature !== memoryFeature);

/** The cluster host on a temporary data folder, asked as the window asks it. */
export class TestHost {
  readonly data = mkdtempSync(path.join(tmpdir(), 'orrery-host-'));
  readonly notices: Notice[] = [];
  labs = path.join(ROOT, 'labs');
  launch = 'first';
  #served: Promise<Served> | undefined;

  path(relative: string): string {
    return path.join(this.data, relative);
  }

  /** Starts the host if it is not running. */
  async ask<C extends RequestChannel>(channel: C, payload?: Requests[C][0]): Promise<Requests[C][1]> {
    const served = await (this.#served ??= this.#start());
    return (await served.answer!(channel, payload)) as Requests[C][1];
  }

  /** Reaches the open workspace's cluster as a terminal does. */
  async withClient<T>(use: (client: HttpsKubeClient) => Promise<T>): Promise<T> {
    const client = new HttpsKubeClient(readFileSync(this.path('kubeconfig'), 'utf8'), new RealClock());
    return use(client).finally(() => client.dispose());
  }

  /** What `lab ARGS…` prints. */
  async lab(...args: readonly string[]): Promise<string> {
    const socket = connect(accessTo(this.data, process.platform).socket);
    socket.write(`${JSON.stringify(args)}\n`);
    return ((await json(socket)) as { output: string }).output;
  }

  /** What the bundled kubectl prints, against the open workspace's cluster. */
  async kubectl(...args: readonly string[]): Promise<string> {
    const target = ['--kubeconfig', this.path('kubeconfig'), '--cache-dir', this.path('kubectl-cache')];
    return (await promisify(execFile)(path.join(ROOT, '.cache/tools/kubectl'), [...target, ...args])).stdout;
  }

  /** The ids of the skills that are begun and not solid. Whether one has faded depends on today's date. */
  async begunSkills(): Promise<string[]> {
    const { skills } = await this.ask('today:overview');
    return skills.flatMap(({ id, state }) => (state === 'learning' || state === 'fading' ? id : [])).toSorted();
  }

  /** Time goes on, and a task that has come due would open with new values. Call it before the host starts. */
  makeAttemptsRecent(): void {
    const file = this.path('practice.json');
    const stored = JSON.parse(readFileSync(file, 'utf8')) as { attempts: object[] };
    const attempts = stored.attempts.map((one) => ({ ...one, at: Date.now() }));
    writeFileSync(file, JSON.stringify({ ...stored, attempts }));
  }

  async quit(): Promise<void> {
    await (await this.#served)?.dispose();
    this.#served = undefined;
  }

  async remove(): Promise<void> {
    await this.quit();
    rmSync(this.data, { recursive: true, force: true });
  }

  #start(): Promise<Served> {
    const folders = {
      data: this.data,
      workspaces: this.path('workspaces'),
      tools: path.join(ROOT, '.cache/tools'),
      labs: this.labs,
    };
    const config = {
      folders,
      workers: 2,
      labCommand: path.join(ROOT, 'out/hosts/lab.mjs'),
      runtime: process.execPath,
      launch: this.launch,
    };
    const push: Push = (channel, value) => {
      if (channel === 'notice') this.notices.push(value as Notice);
    };
    return startClusterHost(config, push, { chapters: parsedChapters(), features, templates });
  }
}
