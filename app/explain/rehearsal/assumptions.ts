import type { RunningStandIn } from '../../contracts/explain/stand-in.ts';
import { describeBehavior } from '../../shared/stand-in-behavior.ts';
import { claimsOf } from '../objects/pods.ts';
import { isServing, keepsData, nameOf, podsOf } from '../objects/workloads.ts';
import { counted, listed } from '../why/words.ts';
import { isSettled } from './app.ts';
import { urlsBeside } from './pages.ts';
import type { Trial } from './trial.ts';

export function standInsOf({ app, copy }: Trial): RunningStandIn[] {
  const standIns = copy.cluster.capability('standIns')!;
  return app.pods.flatMap(({ metadata }) => standIns.serversIn(`${metadata.namespace}/${metadata.name}`));
}

/** Read before the scenario replaces the Pods or changes the rate. */
export function assumptionsOf(trial: Trial): string[] {
  const ofStandIns = standInsOf(trial).map(
    ({ image, behavior }) => `The stand-in for ${image} ${describeBehavior(behavior)}. The real program did not run.`,
  );
  const unsettled = trial.app.workloads.filter((workload) => !isSettled(workload, trial.state.context));
  return [
    ...new Set(ofStandIns),
    ...unsettled.map((workload) => `${nameOf(workload)} was taken as it is, although not all its Pods are ready.`),
    ...separateData(trial),
    ...coverage(trial),
    `Visitors send ${counted(trial.requests.rate, 'request')} a second, and one to each Pod when a port or rule changes. They wait 3 s and do not retry.`,
    'The cluster and its programs are simulated. A rehearsal teaches, and certifies nothing.',
  ];
}

/** Replicas that all answer can still hold different data, and no status code shows that. */
export function separateData({ app, state }: Trial): string[] {
  return app.workloads.flatMap((workload) => {
    const pods = podsOf(workload, state.context).filter(isServing).filter(keepsData);
    const stores = new Set(
      pods.map(
        (pod) =>
          claimsOf(pod)
            .map(({ name }) => name)
            .join() || pod.metadata.uid,
      ),
    );
    if (stores.size < 2) return [];
    return `The ${pods.length} Pods of ${nameOf(workload)} each keep their own data, and share none unless the program replicates it. That was not tested.`;
  });
}

/** What the visitors request, and what they leave out. */
function coverage({ state: { entries, context, hasDns }, brokenPages }: Trial): string[] {
  const [entry] = entries;
  if (!entry) return [];
  const played = entries.map(({ url }) => url.href);
  const paths = urlsBeside(entry, context).filter((url) => !played.includes(url) && !brokenPages.has(url));
  const ports = entry.hasProxy || !entry.port ? [] : (entry.service?.spec?.ports ?? []);
  const omitted = [...paths, ...ports.filter((port) => port !== entry.port).map(({ port }) => `port ${port}`)];
  const rest = omitted.length > 0 ? ` Not played: ${listed(omitted)}.` : '';
  return [
    `Visitors request only ${listed(played, played.length)}.${rest}`,
    ...[...brokenPages].map(([url, failure]) => `${url} was not played, because it fails already. ${failure}`),
    ...(!hasDns && !entry.address ? ['The cluster has no DNS Service, so visitors use the cluster IP.'] : []),
  ];
}
