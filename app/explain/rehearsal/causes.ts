// A rehearsal has no diagnosis of its own. It chooses among Why's findings, and shortens them.
import { groupBy } from '../objects/object-index.ts';
import { chainOf, firstFinding, rootOf, type Finding, type Moment } from '../why/finding.ts';
import { plainText } from '../why/why.ts';
import { isSettled } from './app.ts';
import type { Cause } from './cures.ts';
import type { Sample } from './requests.ts';
import type { Trial } from './trial.ts';

const NOT_KNOWN = 'The cause is not known.';
/** A second cause is named if it explains this share of the failed requests. */
const LEAST_SECOND_SHARE = 0.1;

/** The cause of most of these failed requests. Without one, their symptom. */
export function mainCause(failures: readonly Sample[], trial: Trial): Cause {
  const chains = failures
    .map(({ finding }) => chainUpToScenario(finding?.because, trial))
    .filter(([first]) => first && (first.because ?? !first.state));
  if (chains.length === 0) {
    const samples = largestGroup(failures, ({ failure }) => failure!.label);
    return { summary: `${samples[0]!.failure!.summary} ${NOT_KNOWN}`, moments: requestMoments(samples) };
  }
  const alike = largestGroup(chains, ([first]) => first!.summary);
  // An outage may show only late why it does not end.
  const deepest = Math.max(...new Set(alike.map((chain) => headlines(chain).length)));
  const complete = alike.filter((chain) => headlines(chain).length === deepest);
  const [chain] = largestGroup(complete, (one) => one.at(-1)!.summary);
  const found = causeOfChain(chain!);
  const { object, summary } = chain![0]!;
  const same = failures.filter(
    ({ finding }) => finding?.because?.summary === summary && finding.because.object?.name === object?.name,
  );
  const cause = { ...found, moments: [...(found.moments ?? []), ...requestMoments(same)] };
  const second = secondCause(chains, chain!, failures.length);
  if (!second && alike.length * 2 >= failures.length) return cause;
  const share = `This explains ${alike.length} of ${failures.length} failed requests.`;
  if (!second) return { ...cause, summary: `${cause.summary} ${share}` };
  return {
    ...cause,
    summary: `${cause.summary} ${share} There is a second cause. ${second.summary}`,
    advice: [cause.advice, second.advice].filter(Boolean).join(' ') || undefined,
  };
}

/** What needs another cure, and so would remain once the main cause is removed. */
function secondCause(chains: readonly Finding[][], main: readonly Finding[], failed: number): Cause | undefined {
  const cured = new Set(main.map(({ remedy }) => remedy?.topic));
  const others = chains.filter(([first]) => first?.remedy && !cured.has(first.remedy.topic));
  if (others.length === 0) return undefined;
  const alike = largestGroup(others, ([first]) => first!.summary);
  return alike.length >= failed * LEAST_SECOND_SHARE ? causeOfChain(alike[0]!) : undefined;
}

function requestMoments(failures: readonly Sample[]): Moment[] {
  const [first, last] = [failures[0]!.at, failures.at(-1)!.at];
  const start = { at: first, text: 'A request was sent, and failed.' };
  return last > first ? [start, { at: last, text: 'The last such request was sent.' }] : [start];
}

/** A finding and its root cause. */
export function explained(finding: Finding | undefined, trial: Trial): string {
  const chain = chainUpToScenario(finding, trial);
  return chain.length > 0 ? causeOfChain(chain).summary : NOT_KNOWN;
}

/** The root cause that keeps the app's Pods from becoming ready. */
export function whyUnsettled(trial: Trial): string {
  const context = trial.investigate();
  const { front, workloads } = trial.app;
  const finding = firstFinding([...workloads.filter((one) => !isSettled(one, context)), ...front], context.follow);
  return explained(finding && rootOf(finding), trial);
}

/** That a node was drained or switched off is the scenario itself, and no news. */
function chainUpToScenario(finding: Finding | undefined, { victims }: Trial): Finding[] {
  const chain = chainOf(finding);
  const end = chain.findIndex(({ object }) => object?.kind === 'Node' && victims.has(object.name));
  return end < 0 ? chain : chain.slice(0, end);
}

/** Both ends of a chain, and the links at which the learner can break it. */
const headlines = (chain: readonly Finding[]): Finding[] =>
  chain.filter(({ remedy }, index) => remedy ?? (index === 0 || index === chain.length - 1));

function causeOfChain(chain: readonly Finding[]): Cause {
  const last = chain.at(-1)!;
  const sentences = headlines(chain).map(({ summary }) => plainText(summary));
  const isOpen = last.state !== undefined && !last.because;
  return {
    summary: [...sentences, ...(isOpen ? ['No further cause is known.'] : [])].join(' '),
    cure: chain.find(({ remedy }) => remedy)?.remedy?.topic,
    advice: last.remedy?.advice,
    moments: chain.flatMap(({ moments }) => moments?.() ?? []),
  };
}

function largestGroup<T>(items: readonly T[], keyOf: (item: T) => string): T[] {
  return [...groupBy(items, (item) => [keyOf(item)]).values()].sort((a, b) => b.length - a.length)[0]!;
}
