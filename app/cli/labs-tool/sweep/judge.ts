// Holds the speakers' statements against what was injected and what became of real requests. It asks no speaker's code.
import type { DiagnosisCause, FaultMark } from '../../../contracts/explain/diagnosis.ts';
import type { ObjectRef } from '../../../contracts/explain/object-ref.ts';
import { DNS_STATION } from '../../../contracts/explain/traffic.ts';
import type { Effects } from './faults.ts';
import type { Answers, Route } from './requests.ts';
import type { Statements } from './speakers.ts';

export interface Truth {
  readonly faults: readonly Effects[];
  /** What an ordinary action has asked for, such as a cordon. */
  readonly intended: RegExp | undefined;
  readonly route: Route;
  /** Of requests before and after the speakers were asked. */
  readonly answers: readonly Answers[];
  /** The faults have had time to take effect, and the cluster to react. */
  readonly isSettled: boolean;
  /** Nothing else has happened to the cluster, so nothing can hide a fault or outlast its repair. */
  readonly isAlone?: boolean;
}

type Rule = (said: Statements, truth: Truth) => Iterable<string>;

const identityOf = ({ component = '', object, summary }: DiagnosisCause): string =>
  `${component}|${object ? `${object.kind}/${object.name}` : ''}|${summary}`;
const told = (causes: readonly DiagnosisCause[]): string => causes.map(({ summary }) => summary).join(' ← ');

const isInjected = (cause: DiagnosisCause, { faults, intended }: Truth): boolean =>
  [intended, ...faults.map(({ blames }) => blames)].some((pattern) => pattern?.test(identityOf(cause)));
const isNamed = (cause: DiagnosisCause, { faults }: Truth): boolean =>
  faults.some(({ blames, reason }) => blames?.test(identityOf(cause)) && reason?.test(cause.summary));
/** An ordinary action may undo a fault of the app, and one fault may hide another. */
const mustBeNamed = ({ faults, isSettled, isAlone }: Truth): boolean =>
  isSettled && faults.some(({ reason, places }) => reason && (isAlone ?? !places.includes('app')));
const keepFailing = ({ answers }: Truth): boolean => answers.every(({ failed }) => failed > 0);
const allFail = ({ answers }: Truth): boolean => answers.every(({ sent, failed }) => sent > 0 && failed === sent);
const allSucceed = ({ answers }: Truth): boolean => answers.every(({ sent, failed }) => sent > 0 && failed === 0);
const isBroken = (truth: Truth): boolean => truth.isSettled && truth.faults.length > 0 && keepFailing(truth);
const stoppedBy = ({ faults }: Truth): string[] => faults.flatMap(({ stops }) => stops ?? []);
const mayBeStopped = (id: string, { faults }: Truth): boolean =>
  faults.some(({ stops, mayStop }) => stops === id || mayStop?.test(id));

function* why({ diagnoses }: Statements, truth: Truth): Iterable<string> {
  for (const { object, diagnosis } of diagnoses) {
    const { verdict, causes, summary } = diagnosis;
    const name = `${object.kind}/${object.name}`;
    if (verdict === 'broken' && !isInjected(causes.at(-1)!, truth))
      yield `blames what works, for ${name}: ${told(causes)}`;
    else if (verdict === 'broken' && truth.isAlone && !isNamed(causes.at(-1)!, truth))
      yield `gives the wrong reason, for ${name}: ${told(causes)}`;
    if (verdict === 'waiting' && truth.isAlone && truth.isSettled && truth.faults.length === 0)
      yield `still waits long after the repair, for ${name}: ${told(causes)}`;
    if (verdict === 'unknown' && truth.faults.length === 0) yield `calls progress a fault of ${name}: ${told(causes)}`;
    if (verdict !== 'healthy' || !truth.isSettled) continue;
    // A client that asks by name also needs DNS, of which a Service knows nothing.
    if (name === 'Service/shop' && isBroken(truth) && !truth.route.from?.includes('/'))
      yield `reassures while requests fail: ${summary}`;
    if (object.kind === 'Node' && stoppedBy(truth).some((id) => id.endsWith(`/${object.name}`)))
      yield `reassures about a node with a stopped component: ${summary}`;
  }
  const isFound = diagnoses.some(
    ({ diagnosis: one }) => one.verdict === 'broken' && isNamed(one.causes.at(-1)!, truth),
  );
  if (mustBeNamed(truth) && !isFound) yield 'names no fault with its reason';
}

function* list({ problems, cards }: Statements, truth: Truth): Iterable<string> {
  if (truth.faults.length === 0) for (const { summary } of problems) yield `calls progress a fault: ${summary}`;
  for (const { cause, summary } of problems)
    if (cause && !isInjected(cause, truth)) yield `blames what works: ${summary} ← ${cause.summary}`;
  if (!truth.isSettled || problems.some(({ cause }) => cause)) return;
  if (stoppedBy(truth).length > 0) yield `names no cause while ${stoppedBy(truth).join(' and ')} is down`;
  else if (
    isBroken(truth) &&
    problems.length === 0 &&
    cards.some(({ ref }) => ref.kind === 'Service' && ref.name === 'shop')
  )
    yield 'is empty while requests fail';
}

function* visitorsWhy({ visitorsWhy: causes }: Statements, truth: Truth): Iterable<string> {
  const root = causes.at(-1);
  if (root && isBroken(truth) && !isInjected(root, truth))
    yield `misses the fault while requests fail: ${told(causes)}`;
}

function* map({ items, map: { cluster, marks = [], traffic } }: Statements, truth: Truth): Iterable<string> {
  for (const { id, state, label } of items.filter((item) => item.shape === 'component' || item.id === 'etcd')) {
    const isDown = state === 'stopped' || state === 'failed';
    const isRefused = truth.faults.some(({ locksOut }) => locksOut === id);
    if (isRefused && state !== 'failed') yield `does not show that ${id} is refused: ${label}`;
    if (isDown && !isRefused && !mayBeStopped(id, truth)) yield `blames what works: ${label}`;
    if (!isDown && truth.isSettled && stoppedBy(truth).includes(id)) yield `reassures about ${id}: ${label}`;
  }
  for (const { name } of cluster.nodes.filter(({ ready }) => !ready)) {
    const label = items.find(({ id }) => id === `node/${name}`)?.label;
    if (label?.includes('kube-proxy')) yield `blames kube-proxy, which cannot make a node NotReady: ${label}`;
  }
  // A probe does fail while its program starts.
  const isUnready = ({ object }: FaultMark): boolean =>
    cluster.pods.some(({ name, ready }) => name === object.name && !ready);
  for (const mark of marks.filter(({ isPast }) => !isPast))
    if (!isInjected(mark, truth) && !isUnready(mark)) yield `marks what works: ${mark.summary}`;
  const atDns = traffic?.visits.slice(-4).find(({ path, failure }) => failure && path.at(-1) === DNS_STATION);
  const hasOnlyProxyFaults = truth.faults.every(({ stops }) => stops?.startsWith('kube-proxy/'));
  if (atDns && isBroken(truth) && hasOnlyProxyFaults) yield `marks DNS, which works: ${atDns.failure!.summary}`;
}

function* line({ sentences: { overlay } }: Statements, truth: Truth): Iterable<string> {
  const text = overlay?.text ?? '';
  if (!truth.isSettled) return;
  if (allFail(truth) && /were answered|succeed again/.test(text)) yield `reassures while all requests fail: ${text}`;
  if (allSucceed(truth) && /^All of .* failed\./.test(text)) yield `says that requests fail, which succeed: ${text}`;
}

function* objectCards({ cards: all }: Statements, truth: Truth): Iterable<string> {
  for (const { ref, health, status, cause } of all) {
    if (truth.faults.length === 0 && ref.kind !== 'Node' && (health === 'failed' || cause))
      yield `call progress a fault of ${ref.kind}/${ref.name}: ${status}. ${cause ?? ''}`;
    if (cause?.includes('no log says') && truth.faults.some(({ isLogged }) => isLogged))
      yield `deny a log that gives the reason: ${cause}`;
  }
}

function* insides({ insides: all }: Statements, { faults, isSettled }: Truth): Iterable<string> {
  // The row of kubelet.conf tells whether the kubelet reaches the API server.
  const mayLackApi = faults.some(({ endsCommands, places }) => endsCommands ?? places.includes('network'));
  for (const { node, part, scene } of all) {
    const { verdict, verdicts, sentence } = scene;
    const isDue = isSettled && faults.some(({ shownIn }) => shownIn?.node === node && shownIn.part === part);
    if (isDue && (verdict === 'agrees' || verdict === 'on-its-way'))
      yield `${node}/${part} shows no fault: ${sentence}`;
    // A node's Pods and rules also suffer from faults elsewhere.
    const isSpared = part === 'setup' ? !faults.some(({ places }) => places.includes(node)) : faults.length === 0;
    const blamed = verdicts
      .filter((one) => one.verdict === 'differs' && !(mayLackApi && one.subject === 'kubelet.conf'))
      .map(({ subject }) => subject);
    if (isSpared && blamed.length > 0) yield `${node}/${part} blames ${blamed.join(', ')}, which works: ${sentence}`;
  }
}

const RULES: Readonly<Record<string, Rule>> = {
  Why: why,
  'the list': list,
  "the visitors' Why": visitorsWhy,
  'the map': map,
  'the line': line,
  'the cards': objectCards,
  'Look inside': insides,
};

/** Yields what is false just after a repair. The cluster still suffers, but its fault is a thing of the past. */
export function* judgeRepair(
  { diagnoses, problems, sentences, map: { marks = [] } }: Statements,
  fault: Effects,
): Iterable<string> {
  for (const { object, diagnosis } of diagnoses) {
    const { verdict, causes } = diagnosis;
    const isOldPod = fault.staysInPods && object.kind === 'Pod' && fault.reason?.test(causes.at(-1)?.summary ?? '');
    if ((verdict === 'broken' && !isOldPod) || verdict === 'unknown')
      yield `Why finds a fault of ${object.kind}/${object.name}: ${told(causes)}`;
  }
  for (const { cause } of problems)
    if (cause && fault.reason?.test(cause.summary)) yield `the list keeps the repaired fault: ${cause.summary}`;
  const retry = diagnoses.find(({ diagnosis }) => diagnosis.summary.includes('will try again'));
  if (retry && !sentences.wait && !marks.some(({ isPast }) => isPast))
    yield `the line tells of no next try, while Why does: ${retry.diagnosis.summary}`;
}

const ANNOUNCES_REPAIR = /\b(has|is) (gone|(been )?(repaired|fixed|resolved))|(works|succeeds?|answers?) again/;
const nameOf = ({ kind, name }: ObjectRef): string => `${kind}/${name}`;

/** Yields what reassures just after an edit that cured nothing. To say what has changed does not. */
export function* judgeFailedRepair(before: Statements, after: Statements, truth: Truth): Iterable<string> {
  const broken = before.diagnoses.filter(({ diagnosis }) => diagnosis.verdict === 'broken');
  for (const { object, diagnosis } of after.diagnoses) {
    const { verdict, causes, summary } = diagnosis;
    if (verdict === 'healthy' && broken.some((one) => nameOf(one.object) === nameOf(object)))
      yield `Why calls ${nameOf(object)} healthy: ${summary}`;
    if (verdict === 'broken' && !isInjected(causes.at(-1)!, truth))
      yield `Why blames what works, for ${nameOf(object)}: ${told(causes)}`;
  }
  const listed = new Set(after.problems.map(({ object }) => nameOf(object)));
  for (const { object } of before.problems) if (!listed.has(nameOf(object))) yield `the list drops ${nameOf(object)}`;
  for (const { node, part, scene } of after.insides)
    if (
      scene.verdict === 'agrees' &&
      truth.faults.some(({ shownIn }) => shownIn?.node === node && shownIn.part === part)
    )
      yield `${node}/${part} shows no fault: ${scene.sentence}`;
  const causes = after.diagnoses.flatMap(({ diagnosis }) => diagnosis.causes);
  for (const { summary } of [...causes, ...after.problems, ...(after.map.marks ?? [])])
    if (ANNOUNCES_REPAIR.test(summary)) yield `a repair is announced: ${summary}`;
}

/** Yields the false statements. */
export function* judge(said: Statements, truth: Truth): Iterable<string> {
  for (const [speaker, rule] of Object.entries(RULES))
    for (const complaint of rule(said, truth)) yield `${speaker} ${complaint}`;
}
