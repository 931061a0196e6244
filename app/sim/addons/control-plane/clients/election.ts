import type { Election } from '../../../client/leader-election.ts';
import type { CommandFlags } from '../../../settings/command-flags.ts';

/** The flags have the last word over a file. Undefined: there is none. models component-base/config/options: BindLeaderElectionFlags */
export function electionOf(flags: CommandFlags, before: Election, isHeld = true): Election | undefined {
  const election = {
    ...before,
    lease: flags.text('leader-elect-resource-name') ?? before.lease,
    namespace: flags.text('leader-elect-resource-namespace') ?? before.namespace,
    leaseMs: flags.duration('leader-elect-lease-duration', before.leaseMs),
    renewDeadlineMs: flags.duration('leader-elect-renew-deadline', before.renewDeadlineMs),
    retryMs: flags.duration('leader-elect-retry-period', before.retryMs),
  };
  return flags.isOn('leader-elect', isHeld) ? election : undefined;
}

/** models client-go/tools/leaderelection: NewLeaderElector */
export function electionProblem({ leaseMs, renewDeadlineMs, retryMs }: Election): string | undefined {
  if (leaseMs <= renewDeadlineMs) return 'leaseDuration must be greater than renewDeadline';
  if (renewDeadlineMs <= retryMs * 1.2) return 'renewDeadline must be greater than retryPeriod*JitterFactor';
  return retryMs > 0 ? undefined : 'retryPeriod must be greater than zero';
}
