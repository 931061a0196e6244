import type { Cluster } from '../../cluster/cluster.ts';
import type { ObjectVersion } from '../../cluster/diagnostics.ts';
import { downPhrase, healthIn, type ComponentHealth } from '../../shared/component-health.ts';
import { USUAL_WAIT_MS } from '../../shared/inside-node/compare/verdict.ts';
import { kindWord, namespaceFlag } from '../../shared/kubectl.ts';
import type { LogQuery } from '../../contracts/explain/object-details.ts';
import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import { ifReadable, type NodeParts } from '../../contracts/inspection/node-facts.ts';
import type { MachineView, NetworkCut, PartView } from '../../contracts/ipc/map.ts';
import type { EndpointSlice, KubeObject, LabelSelector, Pod, Service, Stored } from '../../contracts/k8s/index.ts';
import { ObjectIndex } from '../objects/object-index.ts';
import type { ObjectSource } from '../objects/object-source.ts';
import { isActive } from '../objects/pods.ts';
import { notYetInstalled } from './causes/helm.ts';
import { ifOutdated, type Change, type Failure } from './evidence.ts';
import { about, asNote, firstFinding, type Analyzer, type Finding } from './finding.ts';
import { LabelIndex } from './label-index.ts';
import type { FailureRecord } from './lifetime/seen-failure.ts';
import type { LogTail } from './log-tail.ts';
import type { LookUp } from './look-ups.ts';
import { isSimilar, listed, named } from './words.ts';

export interface InvestigationOptions {
  readonly cluster: Pick<Cluster, 'capability' | 'provider'>;
  readonly objects: ObjectSource;
  readonly analyzers: readonly Analyzer[];
  /** On the cluster's clock. */
  readonly now: number;
  /** The last lines of a log; undefined if it has not been read. */
  readonly log?: (query: LogQuery) => LogTail | undefined;
  /** Absent: nothing is read. */
  readonly lookUp?: LookUp | undefined;
  /** The window asks again and again. By default, whatever has no `lookUp` is polled. */
  readonly isPolled?: boolean;
  /** For `lookUp`: an object of a kind that is not watched. */
  readonly read?: (ref: ObjectRef) => Promise<KubeObject | undefined>;
  /** Oldest first. */
  readonly versions?: (object: KubeObject) => readonly ObjectVersion[];
  /** When the learner or the visitors last sent a request to it. */
  readonly requestedAt?: (service: KubeObject) => number | undefined;
  readonly seenFailures?: FailureRecord | undefined;
}

const podsByLabels = ({ objects }: Investigation): LabelIndex<Stored<Pod>> =>
  new LabelIndex(objects.list<Pod>('Pod').filter(isActive));

const slicesByLabels = ({ objects }: Investigation): LabelIndex<Stored<EndpointSlice>> =>
  new LabelIndex(objects.list<EndpointSlice>('EndpointSlice'));

/** What analyzers see of a cluster at one moment. Each object is analyzed once. */
export class Investigation extends ObjectIndex {
  readonly cluster: InvestigationOptions['cluster'];
  readonly logIfRead: NonNullable<InvestigationOptions['log']>;
  readonly lookUp: LookUp;
  readonly read: NonNullable<InvestigationOptions['read']>;
  readonly versions: NonNullable<InvestigationOptions['versions']>;
  readonly requestedAt: InvestigationOptions['requestedAt'];
  readonly seenFailures: InvestigationOptions['seenFailures'];
  /** The window asks again and again, so costly questions are left out. */
  readonly isPolled: boolean;
  readonly now: number;
  readonly components: readonly PartView[];
  readonly stoppedComponents: ReadonlySet<string>;
  /** The Pods in which a stand-in runs, as `namespace/name`. */
  readonly standIns: ReadonlySet<string>;
  readonly cuts: readonly NetworkCut[];
  #machines: readonly MachineView[] | undefined;
  readonly #analyzers: readonly Analyzer[];
  readonly #findings = new Map<string, Finding | undefined>();
  readonly #notes = new Map<string, readonly Finding[]>();
  readonly #nodeParts = new Map<string, unknown>();
  readonly #indexes = new Map<unknown, unknown>();
  /** The objects whose diagnoses are under way, the first asked first. */
  readonly #path: KubeObject[] = [];

  constructor(options: InvestigationOptions) {
    const { cluster, objects, analyzers, now, log = () => undefined, lookUp, read, versions = () => [] } = options;
    super(objects);
    this.cluster = cluster;
    this.logIfRead = log;
    this.lookUp = lookUp ?? (() => undefined);
    this.isPolled = options.isPolled ?? !lookUp;
    this.read = read ?? (() => Promise.resolve(undefined));
    const known = new Map<KubeObject, readonly ObjectVersion[]>();
    this.versions = (object) => known.get(object) ?? known.set(object, versions(object)).get(object)!;
    this.requestedAt = options.requestedAt;
    this.seenFailures = options.seenFailures;
    this.now = now;
    this.#analyzers = analyzers;
    this.standIns = new Set(cluster.capability('standIns')?.list());
    this.cuts = cluster.capability('machines')?.cuts() ?? [];
    this.components = cluster.capability('components')?.list() ?? [];
    this.stoppedComponents = new Set(this.components.filter(({ running }) => !running).map(({ id }) => id));
  }

  /** No lines prove nothing: the log may not have been read. */
  readonly log = (query: LogQuery): LogTail => this.logIfRead(query) ?? [];

  readonly healthOf = (component: string): ComponentHealth | undefined => healthIn(this.components, component);

  readonly downPhrase = (component: string): string => downPhrase(this.healthOf(component));

  get machines(): readonly MachineView[] {
    return (this.#machines ??= this.cluster.capability('machines')?.list() ?? []);
  }

  /** The facts that Look inside draws. Undefined: they cannot be read, or have not been yet. */
  onNode<Part extends keyof NodeParts>(part: Part, node: string): NodeParts[Part] | undefined {
    const facts = this.cluster.capability('nodeFacts');
    const key = `${part} ${node}`;
    if (facts && !this.#nodeParts.has(key))
      this.#nodeParts.set(
        key,
        ifReadable(facts.now?.(part, node) ?? this.lookUp<unknown>(key, () => facts[part](node))),
      );
    return this.#nodeParts.get(key) as NodeParts[Part] | undefined;
  }

  /** What `build` makes of the objects. It runs once, however many objects ask. */
  index<T>(build: (context: Investigation) => T): T {
    if (!this.#indexes.has(build)) this.#indexes.set(build, build(this));
    return this.#indexes.get(build) as T;
  }

  /** Unlike other queries, the list of problems asks this and {@link slices} for every Service. */
  override activePods(namespace: string | undefined, selector: LabelSelector = {}): Stored<Pod>[] {
    return this.index(podsByLabels).matching(namespace, selector);
  }

  override slices({ metadata: { namespace, name } }: Stored<Service>): Stored<EndpointSlice>[] {
    return this.index(slicesByLabels).matching(namespace, { matchLabels: { 'kubernetes.io/service-name': name } });
  }

  /** Computes a finding once. A question that leads back to itself gets no answer, which ends the cycle. */
  once(key: string, examine: () => Finding | undefined): Finding | undefined {
    if (!this.#findings.has(key)) {
      this.#findings.set(key, undefined);
      this.#findings.set(key, examine());
    }
    return this.#findings.get(key);
  }

  /** The failure of an object. Every alarm comes from here, so a note never does. */
  readonly diagnose = (object: Stored<KubeObject>): Finding | undefined => {
    const finding = this.suspect(object);
    return finding?.isNote ? undefined : finding;
  };

  /** The failure of an object or, without one, its note. Either may be the cause of another failure. */
  readonly suspect = (object: Stored<KubeObject>): Finding | undefined =>
    this.once(object.metadata.uid, () => {
      this.#path.push(object);
      const analyzers = this.#analyzers.filter(({ kinds }) => kinds?.includes(object.kind) ?? true);
      const found: (Finding | undefined)[] = [];
      const finding = firstFinding(analyzers, (analyzer) => {
        found.push(analyzer.analyze(object, this));
        return found.at(-1);
      });
      if (!finding || finding.isNote) {
        const further = analyzers.flatMap((analyzer) => analyzer.notes?.(object, this) ?? []).map((one) => asNote(one));
        this.#notes.set(
          object.metadata.uid,
          [...found, ...further].filter((one) => one !== undefined),
        );
      }
      this.#path.pop();
      return finding ?? this.#notes.get(object.metadata.uid)?.[0];
    });

  /** All the notes of an object without a failure. */
  notesOf(object: Stored<KubeObject>): readonly Finding[] {
    this.suspect(object);
    return this.#notes.get(object.metadata.uid) ?? [];
  }

  /** Like {@link suspect}, for an object without which the asker cannot work. A circle of such objects is a deadlock. */
  readonly waitsFor = (object: Stored<KubeObject>): Finding | undefined => {
    const start = this.#path.findIndex(({ metadata }) => metadata.uid === object.metadata.uid);
    if (start < 0) return this.suspect(object);
    const awaited = [...this.#path.slice(start + 1), object].map(named).join(', which waits for ');
    return about(
      object,
      `This is a deadlock: ${named(object)} waits for ${awaited}. It lasts until you remove one of these dependencies.`,
    );
  };

  /** Like {@link suspect}, for an object that another one refers to, and that may not exist. */
  readonly follow = (ref: ObjectRef): Finding | undefined => {
    const object = this.objects.get(ref);
    return object ? this.suspect(object) : this.missing(ref);
  };

  /** For what depends on a cluster's add-ons, such as whether policies are enforced. Orrery knows only its own. */
  readonly noteOnContext = (finding: Finding | undefined): Finding | undefined =>
    this.cluster.provider === 'context' ? asNote(finding) : finding;

  /** A finding if the object is known not to exist. */
  missing(ref: ObjectRef): Finding | undefined {
    const { kind, namespace, name } = ref;
    if (this.objects.get(ref) || !this.objects.knows(kind, namespace)) return undefined;
    return this.once(`missing ${kind}/${namespace}/${name}`, () => ({
      summary: `${kind} ${name} does not exist${namespace ? ` in namespace ${namespace}` : ''}.`,
      object: ref,
      evidence: [this.#alternativesTo(ref)],
      commands: [`kubectl get ${kindWord(kind)}${namespaceFlag(namespace)}`],
      because: notYetInstalled(ref, this),
    }));
  }

  /** The message of the newest warning event whose reason matches. */
  warning(object: KubeObject, reason = /./, message = /./): string | undefined {
    return this.events(object).find(
      (event) => event.type === 'Warning' && reason.test(event.reason ?? '') && message.test(event.message ?? ''),
    )?.message;
  }

  readonly ifOutdated = (failure: Failure, ...changes: Change[]) => ifOutdated(failure, changes, this);

  ageMs(timestamp: string | undefined): number {
    return timestamp ? this.now - Date.parse(timestamp) : 0;
  }

  /** Ends a chain in which nothing is known to be wrong: in progress for a while after a change to these, then unexplained. */
  inProgress(object: KubeObject, summary: string, awaited: readonly KubeObject[] = []): Finding {
    const all = [object, ...awaited].map(({ metadata }) => metadata);
    const writes = all.flatMap(({ managedFields = [] }) => managedFields.map(({ time }) => time));
    const changes = [...writes, ...all.flatMap((one) => [one.creationTimestamp, one.deletionTimestamp])];
    if (changes.some((time) => time && this.ageMs(time) < USUAL_WAIT_MS))
      return about(object, summary, { state: 'waiting' });
    return this.unknown(object);
  }

  unknown(object: KubeObject): Finding {
    const summary = `Orrery does not know the cause. Start with the status and events of ${named(object)}.`;
    return about(object, summary, { state: 'unknown', evidence: [this.warning(object)] });
  }

  #alternativesTo({ kind, namespace, name }: ObjectRef): string | undefined {
    const elsewhere = this.objects.list(kind).find(({ metadata }) => metadata.name === name);
    if (elsewhere) return `There is one with this name in namespace ${elsewhere.metadata.namespace}.`;
    const names = this.objects.list(kind, namespace).map(({ metadata }) => metadata.name);
    const similar = names.filter((other) => isSimilar(name, other) || other.startsWith(name));
    if (similar.length > 0) return `Similar names: ${listed(similar)}`;
    return !namespace && names.length > 0 ? `These exist: ${listed(names)}` : undefined;
  }
}
