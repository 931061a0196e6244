// Network cuts as iptables rules in a node's own network namespace. The learner's computer gets none.
import type { NetworkCut } from '../contracts/ipc/map.ts';
import { isCut, OUTSIDE } from '../shared/network-cuts.ts';
import type { NodeAddresses } from './wires.ts';

const INCOMING = 'ORRERY-CUT-IN';
const OUTGOING = 'ORRERY-CUT-OUT';
/** Both see forwarded packets too, and the second sees a Service's address already replaced by a Pod's. */
const JUMPS = [`PREROUTING -i eth0 -j ${INCOMING}`, `POSTROUTING -o eth0 -j ${OUTGOING}`];
/** A kubelet falls back to IPv6 within seconds. */
const FAMILIES = [
  { tool: 'iptables', version: 4, mark: '.' },
  { tool: 'ip6tables', version: 6, mark: ':' },
];

/** Leaves every rule alone that Orrery did not write. */
export const HEAL_SCRIPT = `set -e
for tool in iptables ip6tables; do
  $tool -w -t mangle -S ${INCOMING} >/dev/null 2>&1 || continue
  ${JUMPS.map((jump) => `while $tool -w -t mangle -D ${jump} 2>/dev/null; do :; done`).join('\n')}
  for chain in ${OUTGOING} ${INCOMING}; do $tool -w -t mangle -F $chain; $tool -w -t mangle -X $chain; done
done`;

/** Makes one node's rules match the cuts, whatever they were. A cut that stays lets nothing through meanwhile. */
export function firewallScript(own: NodeAddresses, cuts: readonly NetworkCut[], all: readonly NodeAddresses[]): string {
  const isIsolated = isCut(cuts, own.node, OUTSIDE);
  const exceptions = all.filter(({ node }) => node !== own.node && isCut(cuts, own.node, node) !== isIsolated);
  if (!isIsolated && exceptions.length === 0) return HEAL_SCRIPT;
  const [exception, otherwise] = isIsolated ? ['RETURN', 'DROP'] : ['DROP', 'RETURN'];
  const families = FAMILIES.filter(({ mark }) => own.addresses.some((address) => address.includes(mark)));
  const scripts = families.map(({ tool, version, mark }) => {
    const peers = exceptions.flatMap(({ addresses }) => addresses).filter((address) => address.includes(mark));
    // The routes name each peer's Pod range, also without an API server.
    const ranges = peers.map((peer) => `${peer} $(ip -${version} route show via ${peer} | cut -d' ' -f1)`);
    return `{
  printf '%s\\n' '*mangle' ':${INCOMING} - [0:0]' ':${OUTGOING} - [0:0]'
  for range in ${ranges.join(' ')}; do
    printf '%s\\n' "-A ${INCOMING} -s $range -j ${exception}" "-A ${OUTGOING} -d $range -j ${exception}"
  done
  printf '%s\\n' '-A ${INCOMING} -j ${otherwise}' '-A ${OUTGOING} -j ${otherwise}' COMMIT
} | ${tool}-restore -w --noflush
${JUMPS.map((jump) => `${tool} -w -t mangle -C ${jump} 2>/dev/null || ${tool} -w -t mangle -I ${jump}`).join('\n')}`;
  });
  return ['set -e', ...scripts].join('\n');
}
