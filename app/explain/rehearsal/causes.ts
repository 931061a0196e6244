// A rehearsal has no diagnosis of its own. It chooses among Why's findings, and shortens them.
import { groupBy } from '../../shared/diagram/group-by.ts';
import { chainOf, firstFinding, rootOf, type Finding, type Moment } from '../why/finding.ts';
import { joined, plainText } from '../why/words.ts';
import { isSettled } from './app.ts';
import type { Cause } from './cures.ts';
import type { Sample } from './requests.ts';
import type { Trial } from './trial.ts';

const NOT_KNOWN = 'The cause is not known.';

/** The two causes that lasted longest, with their shares unless one explains all. Without any, the symptom. */
export function causeOfFailures(failures: readonly Sample[], trial: Trial): Cause {
  const byCause = groupBy(failures, ({ finding }) => {
    const [first] = chainUpToScenario(finding?.because, trial);
    return first && (first.because ?? !first.state) ? first.summary : undefined;
  });
  byCause.delete(undefined);
  // Extra requests are sent during a race, so a count alone would put it before a long outage.
  const [longest, next] = [...byCause.values()].sort((a, b) => secondsWith(b) - secondsWith(a) || b.length - a.length);
  if (!longest) {
    const samples = largestGroup(failures, ({ failure }) => failure!.label);
    return { summary: `${samples[0]!.failure!.summary} ${NOT_KNOWN}`, moments: requestMoments(samples) };
  }
  const main = sharedCause(longest, trial);
  if (longest.length === failures.length) return main;
  const summary = `${main.summary} This explains ${longest.length} of ${failures.length} failed requests.`;
  if (!next) return { ...main, summary };
  const second = sharedCause(next, trial);
  const advice = new Set([main, second].flatMap((cause) => cause.advice ?? []));
  return {
    summary: `${summary} A second cause explains ${next.length}: ${second.summary}`,
    cure: main.cure ?? second.cure,
    advice: advice.size > 0 ? [...advice].join(' ') : undefined,
    moments: [...main.moments, ...second.moments.map(({ at, text }) => ({ at, text: `Second cause: ${text}` }))],
  };
}

/** In how many different seconds these requests were sent. */
const secondsWith = (samples: readonly Sample[]): number =>
  new Set(samples.map(({ at }) => Math.floor((at - samples[0]!.at) / 1_000))).size;

/** @param failures whose chains of findings begin alike */
function sharedCause(failures: readonly Sample[], trial: Trial): Cause & { moments: readonly Moment[] } {
  const alike = failures.map(({ finding }) => chainUpToScenario(finding?.because, trial));
  // An outage may show only late why it does not end.
  const deepest = Math.max(...new Set(alike.map((chain) => headlines(chain).length)));
  const complete = alike.filter((chain) => headlines(chain).length === deepest);
  const [chain] = largestGroup(complete, (one) => one.at(-1)!.summary);
  const found = causeOfChain(chain!);
  const { object } = chain![0]!;
  const same = failures.filter(({ finding }) => finding?.because?.object?.name === object?.name);
  return { ...found, moments: [...(found.moments ?? []), ...requestMoments(same)] };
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
  return explained(finding && (chainOf(finding).find(({ quotesLog }) => quotesLog) ?? rootOf(finding)), trial);
}

/** That a node was drained or switched off is the scenario itself, and no news. */
function chainUpToScenario(finding: Finding | undefined, { victims }: Trial): Finding[] {
  const chain = chainOf(finding);
  const end = chain.findIndex(({ object }) => object?.kind === 'Node' && victims.has(object.name));
  return end < 0 ? chain : chain.slice(0, end);
}

/** Both ends of a chain, a program's last words, and the links at which the learner can break it. */
const headlines = (chain: readonly Finding[]): Finding[] =>
  chain.filter(({ remedy, quotesLog }, index) => remedy ?? quotesLog ?? (index === 0 || index === chain.length - 1));

function causeOfChain(chain: readonly Finding[]): Cause {
  const last = chain.at(-1)!;
  const sentences = headlines(chain).map(({ summary }) => plainText(summary));
  const isOpen = last.state !== undefined && !last.because;
  return {
    summary: joined([...sentences, ...(isOpen ? ['No further cause is known.'] : [])]),
    cure: chain.find(({ remedy }) => remedy)?.remedy?.topic,
    advice: last.remedy?.advice,
    moments: chain.flatMap(({ moments }) => moments?.() ?? []),
  };
}

function largestGroup<T>(items: readonly T[], keyOf: (item: T) => string): T[] {
  return [...groupBy(items, keyOf).values()].sort((a, b) => b.length - a.length)[0]!;
}
