import type { Job, Pod } from '../../../contracts/k8s/index.ts';
import { conditionsOf } from '../../objects/conditions.ts';
import { isActive } from '../../objects/pods.ts';
import { replicasProblem } from '../causes/replicas.ts';
import { about, faultOnly, firstFinding, resultOf, rootOf, type Analyzer } from '../finding.ts';
import { named } from '../words.ts';

export const jobAnalyzer: Analyzer<Job> = {
  kinds: ['Job'],
  analyze(job, context) {
    const holding = conditionsOf(job).filter(({ status }) => status === 'True');
    if (holding.some(({ type }) => type === 'Complete' || type === 'SuccessCriteriaMet')) return undefined;
    const pods = context.children<Pod>(job, 'Pod');
    const failedPod = firstFinding(
      pods.filter(({ status }) => status?.phase === 'Failed').toReversed(),
      context.diagnose,
    );
    const failure = holding.find(({ type }) => type === 'Failed' || type === 'FailureTarget');
    if (failure) {
      const timedOut = about(
        job,
        `${named(job)} ran longer than its activeDeadlineSeconds of ${job.spec?.activeDeadlineSeconds}.`,
      );
      const gone = about(
        job,
        `Its containers failed more often than backoffLimit: ${job.spec?.backoffLimit} allows. The Pods and their logs are gone; restartPolicy: Never would keep them.`,
        { state: 'unknown' },
      );
      return about(job, `${named(job)} has failed (${failure.reason}).`, {
        evidence: [failure.message],
        because: failure.reason === 'DeadlineExceeded' ? timedOut : (failedPod ?? gone),
      });
    }
    const idle = job.spec?.suspend
      ? 'is suspended (spec.suspend: true)'
      : job.spec?.parallelism === 0 && 'has parallelism: 0';
    if (idle)
      return about(job, `${named(job)} ${idle}, so it runs no Pods.`, { caption: 'runs no Pods', isNote: true });
    const problem = replicasProblem(job, Math.max(1, pods.filter(isActive).length), context);
    // A Job that waits for its next try has no Pod, which its last failure explains.
    const because =
      problem && rootOf(problem).state && !(pods.some(isActive) && faultOnly(problem)) ? failedPod : undefined;
    return resultOf(because ?? problem, job, `${named(job)} has not completed.`);
  },
};
