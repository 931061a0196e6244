import type { MemberSwitch } from '../../../etcd/member-switch.ts';
import type { EtcdPlaces } from '../etcdctl/call.ts';

/** The member that one of `--etcd-servers` means on this node. */
export function memberAt(server: string, node: string, { etcd, addressOf }: EtcdPlaces): MemberSwitch | undefined {
  const host = /\/\/([^:/]+)/.exec(server)?.[1];
  const isHere = host === '127.0.0.1' || host === 'localhost';
  return etcd.switches.find(({ name }) => (isHere ? name === node : addressOf(name) === host));
}
