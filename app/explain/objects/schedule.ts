import { cronTimes, CronSyntaxError, isTimeZone, type CronTimes } from '../../base/cron/cron.ts';
import type { CronJob } from '../../contracts/k8s/index.ts';

/** When a CronJob runs. Undefined if it is suspended, or Orrery cannot read its schedule. */
export function scheduleOf({ spec }: CronJob): CronTimes | undefined {
  // This computer may lack a time zone that the cluster has.
  if (!spec || spec.suspend || (spec.timeZone && !isTimeZone(spec.timeZone))) return undefined;
  try {
    return cronTimes(spec.schedule, spec.timeZone);
  } catch (error) {
    // A server of another make may have accepted what Kubernetes refuses.
    if (error instanceof CronSyntaxError) return undefined;
    throw error;
  }
}
