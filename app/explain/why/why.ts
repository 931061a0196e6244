import { OrreryError } from '../../base/errors/index.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import type { Diagnosis, DiagnosisCause, Flag, Problem, Tones } from '../../contracts/explain/diagnosis.ts';
import type { LogQuery } from '../../contracts/explain/object-details.ts';
import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import type { KubeObject, Pod } from '../../contracts/k8s/index.ts';
import { isAlarming } from '../../shared/diagnosis-tone.ts';
import { isSystemObject } from '../../shared/namespaces.ts';
import { groupedByCause } from '../../shared/problem-groups.ts';
import { conditionsOf } from '../objects/conditions.ts';
import { readLog } from '../objects/logs.ts';
import type { ObjectCache } from '../objects/object-cache.ts';
import { refOf } from '../objects/object-source.ts';
import { isReady } from '../objects/pods.ts';
import type { JourneyStore } from '../store/journey-store.ts';
import { ANALYZERS } from './analyzers/index.ts';
import { apiDown, certificateExpired } from './causes/api-servers.ts';
import { withOlderBuild } from './causes/builds.ts';
import { deletedNodes } from './causes/deleted-nodes.ts';
import { etcdFull, leftoverMembers } from './causes/etcd.ts';
import { adminLockedOut } from './causes/lost-data.ts';
import { apiServerNode } from './causes/machines.ts';
import { awaitsNextTry, chainOf, gistOf, rootOf, type Finding } from './finding.ts';
import { faultOf, listFlags, verdictOf } from './flags.ts';
import { gitOrigin } from './flux/origin.ts';
import { healthyDiagnosis } from './healthy.ts';
import { Investigation } from './investigation.ts';
import { complains } from './lifetime/log-lines.ts';
import { LOG_LINES, logLinesOf, timedTailOf, type LogTail } from './log-tail.ts';
import { LookUps, type LookUp } from './look-ups.ts';
import { faultMarks } from './marks.ts';
import { countedProblems, isProblem, listProblems, listWarned } from './problems.ts';
import { simulatedLogs } from './simulated-logs.ts';
import { joined, plainText, toldAsOne } from './words.ts';
import type { ComponentLog } from '../../contracts/explain/component-log.ts';
import { componentLog, withLog } from './component-log.ts';

export { plainText };

/** A diagnosis reads the logs that its analyzers ask for, then runs again. Where that takes requests, replicas are sampled. */
const LOG_ROUNDS = 2;
const LOGS_PER_ROUND = 4;
const LOGS_PER_LIST = 20;

interface WhySources {
  readonly cluster: Cluster;
  readonly objects: ObjectCache;
  readonly journeys: JourneyStore;
  readonly versions?: Investigation['versions'];
  readonly requestedAt?: Investigation['requestedAt'];
  readonly seenFailures?: Investigation['seenFailures'];
}

interface ProblemList {
  readonly problems: Problem[];
  /** The objects that are still starting or changing, and so have neither failed nor succeeded. */
  readonly inProgress: Problem[];
  /** The objects without a failure that have a warning. */
  warned(): Flag[];
}

export function clusterTime(cluster: Cluster): number {
  return cluster.capability('time')?.state.now ?? Date.now() + (cluster.capability('architecture')?.clockOffsetMs ?? 0);
}

/** Diagnoses the objects of one cluster. */
export class Why {
  readonly #cluster: Cluster;
  readonly #sources: WhySources;

  constructor(sources: WhySources) {
    this.#cluster = sources.cluster;
    this.#sources = sources;
  }

  /** @throws `not-found` */
  async diagnose(ref: ObjectRef): Promise<Diagnosis> {
    const cache = this.#sources.objects;
    const cached = await this.investigation();
    const first = this.outage(cached) ? await this.#withNodeFacts((context) => this.outage(context)) : cached;
    const unreachable = this.outage(first);
    if (unreachable)
      return { ...(await this.#report(outdated(ref, 'read', unreachable, first), first)), isStale: true };
    const full = etcdFull(first);
    if (full) return this.#report(outdated(ref, 'stored', full, first), first);
    const object = await cache.read(ref);
    if (!object) {
      const machine =
        ref.kind === 'Node' && (leftoverMembers(first).get(ref.name) ?? deletedNodes(first).get(ref.name));
      if (machine) return this.#report(machine, first);
      const missing = first.missing(ref);
      throw new OrreryError('not-found', missing?.summary ?? `${ref.kind} ${ref.name} does not exist.`, {
        remedy: missing?.because ? plainText(missing.because.summary) : missing?.evidence?.[0],
      });
    }
    const { fault, healthy } = await this.#answer(
      (context) => {
        const fault = withOlderBuild(faultOf(object, context), context);
        return fault ? { fault } : { healthy: healthyDiagnosis(object, context) };
      },
      ({ fault }) => chainOf(fault),
    );
    return healthy ?? this.#report(fault, first);
  }

  /** Reads from the nodes what a question needs. On a real cluster, only they show why the control plane is down. */
  async #withNodeFacts(question: (context: Investigation) => unknown): Promise<Investigation> {
    const lookUps = new LookUps();
    question(this.lastKnown(undefined, lookUps.get));
    await lookUps.read();
    return this.lastKnown(undefined, lookUps.get);
  }

  /** Why the cluster's objects cannot be read. */
  outage(context: Investigation): Finding | undefined {
    const lost = this.#cluster.capability('architecture')?.current?.outage;
    if (lost) return { summary: lost, commands: ['kubectl version'] };
    const { isStale, refusal } = this.#sources.objects;
    // An open watch outlasts the rights of its user.
    const known = apiDown(context) ?? adminLockedOut(context);
    if (known || !isStale) return known;
    if (!refusal) return UNREACHABLE;
    const summary = `The API server answers, but Orrery's requests fail (${refusal}), and Orrery does not know why.`;
    return certificateExpired(apiServerNode(context) ?? '', context) ?? { ...UNREACHABLE, summary };
  }

  /** The command that shows a component's log now, if one does. */
  async logOf(component: string): Promise<ComponentLog | undefined> {
    const find = (context: Investigation): ComponentLog | undefined =>
      componentLog(component, context, !this.outage(context));
    // An inspector must not wait for an API server that is away.
    if (!this.#sources.objects.knows('Pod')) await this.#sources.objects.sync();
    return find(await this.#withNodeFacts(find));
  }

  /** What shows a chain's evidence, with the logs of the components that it names. */
  async commandsOf(chain: readonly Finding[]): Promise<readonly string[]> {
    const components = new Set(chain.flatMap(({ component }) => component ?? []));
    const logs = await Promise.all([...components].map((component) => this.logOf(component)));
    const commands = [...new Set(chain.flatMap((finding) => finding.commands ?? []))];
    return logs.filter((log) => log !== undefined).reduce<readonly string[]>(withLog, commands);
  }

  /**
   * Every object's tone, and what the title bar counts. It sends no request while the cache is current, so the window
   * can poll it, and it keeps nothing, so no question changes it. A real cluster's logs and nodes are not read.
   */
  async tones(): Promise<Tones> {
    await this.#sources.objects.sync();
    const lookUps = new LookUps();
    const lookUp = this.#cluster.provider === 'sim' ? lookUps.get : undefined;
    const look = (): Tones => tonesIn(this.#investigate(undefined, lookUp, true));
    const tones = look();
    if (lookUps.isComplete) return tones;
    await lookUps.read();
    return look();
  }

  /** Every object that is amber or red. */
  async flags(): Promise<Flag[]> {
    return (await this.tones()).flags.filter(({ tone }) => isAlarming(tone));
  }

  /** Also finds what shows only in logs, by reading those of one Pod of each workload. */
  async problemsWithLogs(namespace?: string): Promise<ProblemList> {
    const lookUps = new LookUps();
    const samples = new Map<string, LogQuery>();
    const logs = new Map<string, LogTail | undefined>();
    const simulated = simulatedLogs(this.#cluster, this.#sources.objects);
    const first = await this.investigation((query) => {
      const lines = simulated(query);
      if (lines) return lines;
      const pod = this.#sources.objects.get<Pod>(query.pod);
      const isWanted = namespace !== undefined || query.pod.namespace !== 'kube-system' || (pod && !isReady(pod));
      const key = `${pod?.metadata.ownerReferences?.[0]?.uid ?? pod?.metadata.uid}/${query.container}`;
      if (isWanted && !samples.has(key)) samples.set(key, query);
      return undefined;
    }, lookUps.get);
    listProblems(first, namespace);
    const reads = [...samples.values()].slice(0, LOGS_PER_LIST);
    const hasLookedUp = !lookUps.isComplete;
    await lookUps.read();
    await Promise.all(reads.map(async (query) => logs.set(keyOf(query), await this.#logLines(query))));
    // The quiet log of an add-on that works is no reason to examine every object again.
    const isNews = (query: LogQuery): boolean => {
      const pod = this.#sources.objects.get<Pod>(query.pod);
      return !isSystemObject(query.pod) || !pod || !isReady(pod) || complains(logs.get(keyOf(query)) ?? []);
    };
    const context =
      hasLookedUp || reads.some(isNews)
        ? await this.investigation((query) => simulated(query) ?? logs.get(keyOf(query)), lookUps.get)
        : first;
    const machines = new Map(namespace === undefined ? [...deletedNodes(context), ...leftoverMembers(context)] : []);
    return {
      problems: [...withoutNode(machines), ...byCause(countedProblems(context, namespace).map(problemOf))],
      inProgress: listProblems(context, namespace, (finding) => !isProblem(finding)).map(problemOf),
      warned: () => listWarned(context, namespace),
    };
  }

  async investigation(log?: Investigation['logIfRead'], lookUp?: LookUp): Promise<Investigation> {
    await this.#sources.objects.sync();
    return this.lastKnown(log, lookUp);
  }

  /** Without waiting for the API server. @param log by default, the logs that cost no request */
  lastKnown(log?: Investigation['logIfRead'], lookUp?: LookUp): Investigation {
    return this.#investigate(log, lookUp, !lookUp);
  }

  #investigate(
    log: Investigation['logIfRead'] | undefined,
    lookUp: LookUp | undefined,
    isPolled: boolean,
  ): Investigation {
    const cluster = this.#cluster;
    const { objects, versions, requestedAt, seenFailures } = this.#sources;
    const readers = lookUp && { lookUp, read: (ref: ObjectRef) => objects.read(ref) };
    const sources = { cluster, objects, versions, requestedAt, seenFailures, isPolled, ...readers };
    const logIfRead = log ?? simulatedLogs(cluster, objects);
    return new Investigation({ ...sources, log: logIfRead, analyzers: ANALYZERS, now: clusterTime(cluster) });
  }

  /** Answers a question, reading the container logs and other facts that it turns out to need. */
  examine(question: (context: Investigation) => Finding | undefined): Promise<Finding | undefined> {
    return this.#answer(question, chainOf);
  }

  /** @param findingsIn those whose Pods' logs are read first */
  async #answer<T>(question: (context: Investigation) => T, findingsIn: (answer: T) => Finding[]): Promise<T> {
    const { objects } = this.#sources;
    const lookUps = new LookUps();
    const simulated = simulatedLogs(this.#cluster, objects);
    const logs = new Map<string, LogTail | undefined>();
    for (let round = 0; ; round++) {
      const wanted = new Map<string, LogQuery>();
      const context = await this.investigation((query) => {
        const lines = simulated(query);
        if (lines) return lines;
        const key = keyOf(query);
        if (!logs.has(key)) wanted.set(key, query);
        return logs.get(key);
      }, lookUps.get);
      const answer = question(context);
      const inChain = [...wanted].filter(([, { pod }]) =>
        findingsIn(answer).some(({ object }) => object?.name === pod.name),
      );
      const reads = inChain.length > 0 || round > 0 ? inChain : [...wanted];
      if ((reads.length === 0 && lookUps.isComplete) || round === LOG_ROUNDS) return answer;
      await lookUps.read();
      const sample = reads.filter(
        ([, { pod }], index) => index < (isStateful(objects.get(pod)) ? LOGS_PER_LIST : LOGS_PER_ROUND),
      );
      await Promise.all(sample.map(async ([key, query]) => logs.set(key, await this.#logLines(query))));
    }
  }

  async #logLines(query: LogQuery): Promise<LogTail | undefined> {
    const client = this.#cluster.pollingClient ?? this.#cluster.client;
    // Only an app's errors are timed. A component's lines must show the same times as in kubectl logs.
    const timestamps = !isSystemObject(query.pod);
    // A log that cannot be read only makes the diagnosis less specific.
    return readLog(client, query, LOG_LINES, { timestamps }).then<LogTail, undefined>(
      timestamps ? timedTailOf : logLinesOf,
      () => undefined,
    );
  }

  async #report(finding: Finding, context: Investigation): Promise<Diagnosis> {
    const chain = chainOf(finding);
    const root = rootOf(finding);
    const verdict = verdictOf(finding);
    if (verdict === 'waiting' && this.#cluster.capability('time')?.state.paused) chain.push(PAUSED);
    const summary = toldAsOne(gistOf(finding));
    const origin = verdict === 'broken' && gitOrigin(chain, context);
    return {
      healthy: false,
      verdict,
      headline: plainText(finding.summary),
      summary: origin ? joined([summary, plainText(origin)]) : summary,
      notes: [],
      causes: chain.map((one) =>
        causeOf(origin && one === finding ? { ...one, evidence: [...(one.evidence ?? []), origin] } : one),
      ),
      commands: await this.commandsOf(chain),
      changedBy: verdict === 'broken' && !root.isLimit ? this.#commandBehind(chain, context) : undefined,
    };
  }

  #commandBehind(chain: readonly Finding[], context: Investigation): string | undefined {
    const { journeys } = this.#sources;
    const [root, referrer] = chain.toReversed();
    // A command that starts a component has not written what makes it fail.
    const isSwitchedOff = /^(stopped|off)$/.test(context.healthOf(root?.component ?? '') ?? 'stopped');
    if (root?.component) return isSwitchedOff ? journeys.commandForComponent(root.component)?.command : undefined;
    if (!root?.object || root.isOnlyObserved) return undefined;
    const authorOf = (ref: ObjectRef) => journeys.commandFor(ref, familyOf(ref, context).map(refOf));
    // An object that never existed was asked for by the command behind the object that refers to it.
    const asker = context.objects.get(root.object) ? undefined : referrer?.object;
    const author = authorOf(root.object) ?? (asker && authorOf(asker));
    return author && author.at <= troubleBegan(chain, context) ? author.command : undefined;
  }
}

function tonesIn(context: Investigation): Tones {
  const marks = faultMarks(context);
  // Bare machines have no cluster that could be down.
  const isSetUp = !context.components.some(({ id, absence }) => id === 'kube-apiserver' && absence);
  const outage = isSetUp && apiDown(context);
  const node = apiServerNode(context);
  if (outage && node) {
    // The objects are as they were when the outage began, and their faults may have been repaired since.
    const object = { apiVersion: 'v1', kind: 'Node', name: node };
    const summary = 'The current state of the objects cannot be read.';
    return { flags: [], problems: [{ object, summary, cause: causeOf(rootOf(outage)) }], marks };
  }
  const counted = countedProblems(context);
  const problems = [...withoutNode(deletedNodes(context)), ...byCause(counted.map(problemOf))];
  return { flags: listFlags(context, counted), problems, marks };
}

/** Such Pods each have their own data, so none can speak for the others. */
const isStateful = (pod: KubeObject | undefined): boolean => pod?.metadata.ownerReferences?.[0]?.kind === 'StatefulSet';

function familyOf(ref: ObjectRef | undefined, context: Investigation): KubeObject[] {
  const object = ref && context.objects.get(ref);
  return object ? [object, ...context.owners(object)] : [];
}

/** The first time at which one of a chain's objects reported a failure that still stands. */
function troubleBegan(chain: readonly Finding[], context: Investigation): number {
  const conditions = chain.flatMap(({ object }) => familyOf(object, context)).flatMap(conditionsOf);
  const failing = conditions.filter(({ type, status }) => /^(Ready|Available)$/.test(type) && status !== 'True');
  // A condition has its time to the second.
  return Math.min(...failing.map(({ lastTransitionTime = '' }) => Date.parse(lastTransitionTime) + 999));
}

/** What can be said of an object while the control plane keeps its status from being current. */
function outdated(ref: ObjectRef, verb: 'read' | 'stored', because: Finding, context: Investigation): Finding {
  const known = context.objects.get(ref);
  const own = known && context.diagnose(known);
  // The outage has spread to this object.
  if (own && rootOf(own) === rootOf(because)) return own;
  const lastState = known && (own?.summary ?? healthyDiagnosis(known, context).summary);
  const summary = `The current state of ${ref.kind} ${ref.name} cannot be ${verb}.`;
  return { summary, object: ref, evidence: [lastState && `Last known: ${lastState}`], because };
}

const keyOf = ({ pod, container, previous }: LogQuery): string =>
  `${pod.namespace}/${pod.name}/${container}/${previous}`;

function problemOf([object, finding]: readonly [KubeObject, Finding]): Problem {
  const root = rootOf(finding);
  if (awaitsNextTry(finding))
    return {
      object: refOf(object),
      summary: joined([plainText(finding.summary), 'It waits for the next try.']),
      isWaiting: true,
    };
  const cause = root !== finding && !root.state && causeOf({ ...root, evidence: [] });
  const symptom = gistOf(finding).filter((one) => one === finding || one !== root);
  return { object: refOf(object), summary: toldAsOne(symptom), ...(cause && { cause }) };
}

/** The problems of machines that have no Node, by their names. */
const withoutNode = (findings: ReadonlyMap<string, Finding>): Problem[] =>
  [...findings].map(([name, { summary }]) => ({ object: { apiVersion: 'v1', kind: 'Node', name }, summary }));

const byCause = (problems: readonly Problem[]): Problem[] =>
  groupedByCause(problems).flatMap((group) => group.problems);

const UNREACHABLE: Finding = {
  summary: 'The API server does not answer, and Orrery does not know why.',
  component: 'kube-apiserver',
  commands: ['kubectl cluster-info'],
  state: 'unknown',
};

const PAUSED: Finding = { summary: 'The simulated clock is paused.', commands: ['lab clock resume'] };

export function causeOf({ summary, object, component, evidence = [] }: Finding): DiagnosisCause {
  const lines = [...new Set(evidence.flatMap((line) => (line ? plainText(line) : [])))];
  return { summary: plainText(summary), object, component, evidence: lines.length > 0 ? lines : undefined };
}
