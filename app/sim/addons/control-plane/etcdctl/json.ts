import { memberId } from '../member-id.ts';
import type { Call } from './call.ts';

export const CLUSTER_ID = 'cdf818194e3a8c32';

/** JSON and alarms name a member in decimal. */
export const memberNumber = (name: string): bigint => BigInt(`0x${memberId(name)}`);

export const wantsJson = ({ flags }: Call): boolean => flags.get('write-out') === 'json';

/** @param member by default, the first that answers */
export function headerOf(call: Call, revision: number | undefined, member?: string): object {
  const name = member ?? call.endpoints.map((endpoint) => call.reach(endpoint).member).find(Boolean) ?? '';
  return {
    cluster_id: BigInt(`0x${CLUSTER_ID}`),
    member_id: memberNumber(name),
    revision,
    raft_term: call.etcd.members.term,
  };
}

/** Ids have 64 bits, which a JavaScript number would round. */
export function printJson({ process }: Call, value: unknown): void {
  const text = JSON.stringify(value, (_, item: unknown) => (typeof item === 'bigint' ? { uint64: `${item}` } : item));
  process.print(`${text.replace(/\{"uint64":"(\d+)"\}/g, '$1')}\n`);
}
