import type { ScenarioResult } from '../../contracts/explain/rehearsal.ts';
import { waited } from '../../shared/elapsed.ts';
import { groupBy } from '../../shared/diagram/group-by.ts';
import type { Moment } from '../why/finding.ts';
import { listed } from '../why/words.ts';
import { causeOfFailures } from './causes.ts';
import { CURES, type Cause } from './cures.ts';
import type { Sample } from './requests.ts';
import type { Ending } from './scenarios/scenario.ts';
import type { Trial } from './trial.ts';

/** A shorter time without an answer is reported as a count. */
const LEAST_OUTAGE_MS = 2_000;
const SHOWN_MOMENTS = 20;
/** An action is announced once the API server has answered, by when a controller may have acted on it. */
const ANNOUNCEMENT_MS = 50;

type Judgement = Omit<ScenarioResult, 'id' | 'assumptions' | 'hasStandIn' | 'chart'>;

export function judge(ending: Ending, trial: Trial): Judgement {
  const samples = trial.requests.samples.toSorted((a, b) => a.at - b.at);
  const failures = samples.filter(({ failure }) => failure);
  const judged = (
    verdict: Judgement['verdict'],
    headline: string,
    { summary, cure, advice, moments = [] }: Cause,
  ): Judgement => ({
    verdict,
    sent: samples.length,
    failed: failures.length,
    headline,
    summary,
    advice,
    evidence: evidenceOf(moments, trial),
    chapter: cure && CURES[cure],
  });
  const blocked = trial.copy.blockedCalls();
  if (blocked.length > 0)
    return judged('unknown', 'unknown', {
      summary: `The API server needs ${listed(blocked)}, and a rehearsal calls nothing outside its copy.`,
    });
  const unforgiven = failures.filter(({ at }) => at >= (ending.forgivenUntil ?? 0));
  if (unforgiven.length > 0) {
    const byPage = groupBy(unforgiven, ({ page }) => page);
    const [page, worst] = [...byPage].sort(([, a], [, b]) => b.length - a.length)[0]!;
    const cause = causeOfFailures(worst, trial);
    const where = trial.pages.length > 1 && `Requests for ${page} failed.`;
    const elsewhere = byPage.size > 1 && 'Requests for other pages failed too.';
    const also = ending.verdict === 'failed' && ending.summary;
    const summary = [ending.occasion, where, cause.summary, elsewhere, also].filter(Boolean).join(' ');
    const outage = outageOf(samples.filter((sample) => sample.page === page));
    return judged('failed', outage ?? `${failures.length} failed`, { ...cause, summary });
  }
  if (ending.verdict !== 'survived') return judged(ending.verdict, ending.headline ?? ending.verdict, ending);
  return judged('survived', failures.length > 0 ? `${failures.length} failed at first` : 'none failed', ending);
}

/** Times count from the scenario's first action. */
function evidenceOf(moments: readonly Moment[], { firstAction }: Trial): ScenarioResult['evidence'] {
  if (!firstAction || moments.length === 0) return [];
  const distinct = new Map([firstAction, ...moments].map((moment) => [`${moment.at} ${moment.text}`, moment]));
  return [...distinct.values()]
    .map(({ at, text }) => ({ afterMs: Math.round(at - firstAction.at), text }))
    .filter(({ afterMs }) => afterMs >= -ANNOUNCEMENT_MS)
    .map(({ afterMs, text }) => ({ afterMs: Math.max(0, afterMs), text }))
    .sort((a, b) => a.afterMs - b.afterMs)
    .slice(0, SHOWN_MOMENTS);
}

/** Words for the longest time in which every request failed. */
function outageOf(samples: readonly Sample[]): string | undefined {
  let since: number | undefined;
  let currentMs = 0;
  let longestMs = 0;
  for (const { at, failure } of samples) {
    since = failure ? (since ?? at) : undefined;
    currentMs = at - (since ?? at);
    longestMs = Math.max(longestMs, currentMs);
  }
  if (currentMs >= LEAST_OUTAGE_MS) return 'did not recover';
  return longestMs >= LEAST_OUTAGE_MS ? `down for ${waited(longestMs)}` : undefined;
}
