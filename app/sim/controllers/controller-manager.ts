import type { LoopsDetail } from '../../contracts/inspection/index.ts';
import type { Notice } from '../../contracts/ipc/index.ts';
import type { Clock, Ids, Random } from '../../base/clock/index.ts';
import type { DisposableStore } from '../../base/lifecycle/index.ts';
import { ApiClient } from '../client/api-client.ts';
import { LoopManager, type StartLoop } from '../client/loop-manager.ts';
import { EventRecorder } from '../client/event-recorder.ts';
import type { Inspection } from '../machinery/component.ts';
import { deepEqual } from '../machinery/objects.ts';
import type { TransportFactory } from '../machinery/transport.ts';
import { loopCaller, SharedInformers, type Controller, type SignToken } from './context.ts';
import { controllers } from './index.ts';
import { LoopAccounts } from './loop-accounts.ts';
import { USUAL_SETTINGS, type ControllerSettings } from './settings.ts';
import { INITIAL_RELEASE } from '../../contracts/kubernetes.ts';
import type { Log } from '../machinery/logging/log.ts';
import { logLeftOut, logLoop } from './log-lines.ts';

export interface ControllerManagerOptions {
  readonly transport: TransportFactory;
  readonly clock: Clock;
  readonly ids: Ids;
  readonly random: Random;
  readonly rootCertificate: string;
  /** The host it runs on: it leads only while it holds the Lease. Without, it leads at once (tests of loops). */
  readonly electionHost?: string;
  readonly signer?: { readonly certificate: string; readonly key: string };
  readonly signToken?: SignToken;
  readonly reportNotice?: (notice: Notice) => void;
  /** By which it held its Lease already: it is that process, after its machine was switched off and on. */
  readonly identity?: string;
}

const ID = 'kube-controller-manager';

/** kube-controller-manager: all loops in one process, each with its own switch. Stopped, nothing heals itself. */
export class ControllerManager extends LoopManager<Controller> {
  readonly log: Log;
  readonly #options: ControllerManagerOptions;
  readonly #client: ApiClient;
  #settings = USUAL_SETTINGS;

  constructor(options: ControllerManagerOptions) {
    const { electionHost: host, identity, clock, ids, random } = options;
    const client = new ApiClient(
      options.transport({
        part: ID,
        user: { name: `system:${ID}`, groups: ['system:authenticated'] },
        userAgent: `${ID}/${INITIAL_RELEASE}`,
      }),
    );
    super(
      ID,
      controllers,
      host === undefined ? undefined : { client, clock, ids, random, host, component: ID, identity },
      USUAL_SETTINGS.election,
    );
    this.#options = options;
    this.#client = client;
    this.log = client.log;
  }

  /** What its command line says. When that is news, loops that run begin anew. */
  configure(settings: ControllerSettings): void {
    if (deepEqual(settings, this.#settings)) return;
    this.#settings = settings;
    this.leadership.renew(settings.election);
  }

  /** models k8s.io/controller-manager/app: IsControllerEnabled */
  leftOut(name: string): string | undefined {
    const {
      flagNames = [name],
      isOffByDefault,
      featureGate,
    } = controllers.find((controller) => controller.name === name)!;
    const { controllers: words, featureGates } = this.#settings;
    if (featureGate && !featureGates.includes(featureGate)) return `needs the feature gate ${featureGate}`;
    const word = words.find((one) => flagNames.includes(one.replace(/^-/, '')));
    const isWanted = word === undefined ? words.includes('*') && !isOffByDefault : !word.startsWith('-');
    return isWanted ? undefined : 'is left out by --controllers';
  }

  inspect(): Inspection {
    const loops = this.views;
    const reports = loops.filter(({ running }) => running);
    const depth = reports.reduce((sum, report) => sum + report.depth, 0);
    return {
      now: this.leadership.work
        ? `${reports.length} controllers, ${depth === 0 ? 'idle' : `${depth} queued`}`
        : this.running
          ? 'waits for the Lease'
          : 'stopped: no controller runs',
      facts: reports.map((report) => ({
        name: report.name,
        value: report.depth === 0 ? 'idle' : `${report.depth} queued`,
      })),
      detail: { manager: ID, at: this.#options.clock.now(), loops } satisfies LoopsDetail,
    };
  }

  protected lead(term: DisposableStore): StartLoop<Controller> {
    const { clock, ids, random, transport, rootCertificate, signer, signToken, reportNotice } = this.#options;
    const informers = new SharedInformers(this.#client, clock, term);
    const accounts = term.add(new LoopAccounts(this.#client, clock, informers));
    for (const controller of controllers)
      if (this.leftOut(controller.name)) logLeftOut(this.log, controller, this.#settings);
    return (controller, life) => {
      if (controller.serviceAccount) accounts.ensure(controller.serviceAccount);
      const client = loopCaller(controller, transport, this.log);
      const events = new EventRecorder(
        client,
        clock,
        EVENT_SOURCES[controller.name] ?? controller.serviceAccount ?? controller.name,
      );
      const loop = controller.start({
        clock,
        ids,
        random,
        client,
        events,
        informers: informers.sharedFor(life),
        settings: this.#settings,
        life,
        rootCertificate,
        signer,
        signToken,
        reportNotice,
      });
      logLoop(this.log, controller, loop);
      return loop;
    };
  }
}

/** Loops whose events name another source than their service account. */
const EVENT_SOURCES: Readonly<Record<string, string>> = {
  nodelifecycle: 'node-controller',
  'node-ipam-controller': 'cidrAllocator',
  'taint-eviction-controller': 'taint-eviction-controller',
  'persistentvolume-binder-controller': 'persistentvolume-controller',
  'ephemeral-volume-controller': 'ephemeral_volume',
  'persistentvolume-attach-detach-controller': 'attachdetach-controller',
  'service-cidr-controller': 'service-cidr-controller',
  'persistentvolume-expander-controller': 'volume_expand',
  daemonset: 'daemonset-controller',
  disruption: 'controllermanager',
  'resourceclaim-controller': 'resource_claim',
};
