import type { Pod, Stored } from '../../../contracts/k8s/index.ts';
import { counted } from '../../why/words.ts';
import { isServing, podsOf } from '../../objects/workloads.ts';
import { standInsOf } from '../assumptions.ts';
import type { Scenario } from './scenario.ts';

const FACTOR = 10;
/** The rate doubles in just under a minute, which an autoscaler can follow. */
const GROWTH_SECONDS = 180;
const PEAK_MS = 30_000;

export const load: Scenario = {
  title: 'Ten times the visitors',
  async play(trial) {
    const { requests, app } = trial;
    const serving = (): Stored<Pod>[] => app.front.flatMap((ref) => podsOf(ref, trial.state.context)).filter(isServing);
    const unmeasured = standInsOf(trial).find(({ behavior }) => behavior.cpuMs === undefined);
    const usual = requests.rate;
    const before = serving().length;
    const peak = `${usual * FACTOR} requests a second`;
    trial.announce('visitors grow', `Within three minutes, the visitors grow to ${peak}.`);
    for (let second = 1; second <= GROWTH_SECONDS; second++) {
      requests.rate = usual * FACTOR ** (second / GROWTH_SECONDS);
      await trial.wait(1_000);
    }
    trial.announce(`${usual * FACTOR} a second`, `The visitors now send ${peak}.`);
    await trial.wait(PEAK_MS);

    if (unmeasured) {
      const summary = `The CPU time of a request is not known. Set it, as in: lab stand-in ${unmeasured.image} --cpu 20ms`;
      return { verdict: 'unknown', summary };
    }
    const added = serving().length - before;
    const summary =
      added > 0
        ? `The autoscaler added ${counted(added, 'Pod')} in time for ${peak}.`
        : `${counted(serving().length, 'Pod')} answered ${peak}.`;
    return { verdict: 'survived', summary };
  },
};
