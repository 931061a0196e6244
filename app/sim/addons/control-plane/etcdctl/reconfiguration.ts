// etcd refuses a change of members that would cost it the quorum. models etcdserver: mayAddMember, mayRemoveMember
import type { Members } from '../../../etcd/members.ts';

const NOT_ENOUGH_STARTED = 'etcdserver: re-configuration failed due to not enough started members';
const UNHEALTHY = 'etcdserver: unhealthy cluster';

export function removalProblem(members: Members, leaving: string): string | undefined {
  const left = members.list.filter(({ name, isLearner }) => name !== leaving && !isLearner);
  const quorum = Math.floor(left.length / 2) + 1;
  if (left.filter(({ isStarted }) => isStarted).length < quorum) return NOT_ENOUGH_STARTED;
  return left.filter(({ name }) => members.hasLeader(name)).length < quorum ? UNHEALTHY : undefined;
}

export function additionProblem(members: Members): string | undefined {
  return members.list.every(({ name, isLearner }) => isLearner || members.hasLeader(name)) ? undefined : UNHEALTHY;
}
