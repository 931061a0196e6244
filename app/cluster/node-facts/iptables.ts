import type { RuleView } from '../../contracts/inspection/index.ts';

const ENTRY_CHAINS = ['KUBE-SERVICES', 'KUBE-NODEPORTS', 'KUBE-EXTERNAL-SERVICES'];

const optionOf = (line: string, option: string): string | undefined =>
  new RegExp(` ${option} "?([^\\s"]+)`).exec(line)?.[1];

/** The Service rules in the output of `iptables-save`. Their endpoints are found as a packet finds them, jump by jump. */
export function rulesIn(saved: string): RuleView[] {
  const chains = new Map<string, string[]>();
  for (const [line, chain = ''] of saved.matchAll(/^-A (\S+) .*/gm))
    chains.set(chain, [...(chains.get(chain) ?? []), line]);

  /** The kernel refuses chains that form a loop. */
  function linesBehind(line: string): string[] {
    const lines = chains.get(optionOf(line, '-j') ?? '') ?? [];
    // Under the traffic policy Local, outside clients take only this jump.
    const local = lines.filter((one) => one.includes('-j KUBE-SVL-'));
    return (local.length > 0 ? local : lines).flatMap((one) => [one, ...linesBehind(one)]);
  }

  const rules = new Map<string, RuleView>();
  for (const line of ENTRY_CHAINS.flatMap((chain) => chains.get(chain) ?? [])) {
    // Health check ports are only let in, and a node port has a second line that counts connections to localhost.
    if (!line.includes('--dport') || /-j ACCEPT| -d 127\.0\.0\.0\/8/.test(line)) continue;
    const rule = ruleOf(line, linesBehind(line));
    const key = `${rule.address}:${rule.port}/${rule.protocol}`;
    if (!rules.get(key)?.drop) rules.set(key, rule);
  }
  return [...rules.values()];
}

function ruleOf(entry: string, behind: readonly string[]): RuleView {
  const destinations = new Set(behind.flatMap((line) => optionOf(line, '--to-destination') ?? []));
  const [affinity] = behind.flatMap((line) => optionOf(line, '--seconds') ?? []);
  return {
    service: optionOf(entry, '--comment') ?? '',
    protocol: optionOf(entry, '-p')?.toUpperCase() ?? '',
    address: optionOf(entry, '-d')?.replace('/32', '') ?? '',
    port: Number(optionOf(entry, '--dport')),
    endpoints: [...destinations].map((destination) => {
      const [address = '', port] = destination.split(':');
      return { address, port: Number(port) };
    }),
    ...(optionOf(entry, '-j') === 'DROP' && { drop: true }),
    ...(affinity && { sessionAffinitySeconds: Number(affinity) }),
  };
}
