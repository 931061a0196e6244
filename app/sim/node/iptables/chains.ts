import { createHash } from 'node:crypto';
import type { RuleEndpoint, ServiceRule } from '../../network/service-rules.ts';

/** One line of a chain. Texts with two forms are as `iptables-save` and as `iptables -L` write them. */
export interface Rule {
  readonly target: string;
  readonly source?: string;
  /** `! -s`: from anywhere but there. */
  readonly fromElsewhere?: boolean;
  readonly destination?: string;
  readonly protocol?: string;
  readonly comment?: string;
  readonly port?: number;
  readonly match?: Written;
  readonly options?: Written;
}

interface Written {
  readonly saved: string;
  readonly listed: string;
}

export type Chains = ReadonlyMap<string, readonly Rule[]>;

const POD_NETWORK = '10.244.0.0/16';
const SERVICE_NETWORK = '10.96.';
const MASQUERADE = 'KUBE-MARK-MASQ';
/** Each Service adds its lines to these; all others are its own. */
const COMMON: ReadonlySet<string> = new Set(['KUBE-SERVICES', 'KUBE-NODEPORTS']);
const BASE32 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567';

/** Every healthy node has this rule. It keeps other machines away from what listens only on 127.0.0.1. */
const LOCALNET_DROP: Rule = {
  target: 'DROP',
  source: '127.0.0.0/8',
  fromElsewhere: true,
  destination: '127.0.0.0/8',
  comment: 'block incoming localnet connections',
  match: {
    saved: '-m conntrack ! --ctstate RELATED,ESTABLISHED,DNAT',
    listed: '! ctstate RELATED,ESTABLISHED,DNAT',
  },
};

/** The first rule is a healthy node's other DROP, for packets that connection tracking cannot place. */
const FORWARDING: readonly Rule[] = [
  {
    target: 'DROP',
    match: {
      saved: '-m conntrack --ctstate INVALID -m nfacct --nfacct-name  ct_state_invalid_dropped_pkts',
      listed: 'ctstate INVALID nfacct-name  ct_state_invalid_dropped_pkts',
    },
  },
  {
    target: 'ACCEPT',
    comment: 'kubernetes forwarding rules',
    match: { saved: '-m mark --mark 0x4000/0x4000', listed: 'mark match 0x4000/0x4000' },
  },
  {
    target: 'ACCEPT',
    comment: 'kubernetes forwarding conntrack rule',
    match: { saved: '-m conntrack --ctstate RELATED,ESTABLISHED', listed: 'ctstate RELATED,ESTABLISHED' },
  },
];

/** `KUBE-SVC-NPX46M4PTMTKRN6Y`. models pkg/proxy/iptables: portProtoHash */
export function chainName(prefix: string, text: string): string {
  const bits = [...createHash('sha256').update(text).digest().subarray(0, 10)]
    .map((byte) => byte.toString(2).padStart(8, '0'))
    .join('');
  return (
    prefix +
    bits
      .match(/.{5}/g)!
      .map((five) => BASE32[Number.parseInt(five, 2)])
      .join('')
  );
}

/** The built-in chains of a table are there always. */
const BUILT_IN = {
  nat: ['PREROUTING', 'INPUT', 'OUTPUT', 'POSTROUTING'],
  filter: ['INPUT', 'FORWARD', 'OUTPUT'],
} as const;

export type TableName = keyof typeof BUILT_IN;

export function isBuiltIn(table: TableName, chain: string): boolean {
  return (BUILT_IN[table] as readonly string[]).includes(chain);
}

/** What kube-proxy would have written for the rules that packets of this node follow. models pkg/proxy/iptables: syncProxyRules */
export function chainsOf(table: TableName, rules: readonly ServiceRule[]): Chains {
  const chains = new Map<string, Rule[]>(BUILT_IN[table].map((name) => [name, []]));
  const add = (chain: string, ...lines: readonly Rule[]): void =>
    void chains.set(chain, [...(chains.get(chain) ?? []), ...lines]);
  const portals = (chain: string, comment: string, target: string): void => add(chain, { target, comment });
  if (table === 'filter') {
    for (const chain of ['INPUT', 'FORWARD', 'OUTPUT']) portals(chain, 'kubernetes service portals', 'KUBE-SERVICES');
    portals('INPUT', 'kubernetes externally-visible service portals', 'KUBE-EXTERNAL-SERVICES');
    portals('FORWARD', 'kubernetes forwarding rules', 'KUBE-FORWARD');
    for (const chain of ['INPUT', 'OUTPUT']) add(chain, { target: 'KUBE-FIREWALL' });
    add('KUBE-EXTERNAL-SERVICES');
    add('KUBE-FIREWALL', LOCALNET_DROP);
    add('KUBE-FORWARD', ...FORWARDING);
    add('KUBE-SERVICES');
    for (const rule of rules.filter(({ endpoints }) => endpoints.length === 0))
      add(rule.address === '' ? 'KUBE-EXTERNAL-SERVICES' : 'KUBE-SERVICES', unanswered(rule));
    return sorted(table, chains);
  }
  for (const chain of ['PREROUTING', 'OUTPUT']) portals(chain, 'kubernetes service portals', 'KUBE-SERVICES');
  portals('POSTROUTING', 'kubernetes postrouting rules', 'KUBE-POSTROUTING');
  add(MASQUERADE, { target: 'MARK', options: { saved: '--set-xmark 0x4000/0x4000', listed: 'MARK or 0x4000' } });
  add(
    'KUBE-POSTROUTING',
    { target: 'RETURN', match: { saved: '-m mark ! --mark 0x4000/0x4000', listed: 'mark match ! 0x4000/0x4000' } },
    { target: 'MARK', options: { saved: '--set-xmark 0x4000/0x0', listed: 'MARK xor 0x4000' } },
    {
      target: 'MASQUERADE',
      comment: 'kubernetes service traffic requiring SNAT',
      options: { saved: '--random-fully', listed: 'random-fully' },
    },
  );
  add('KUBE-SERVICES');
  add('KUBE-NODEPORTS');
  for (const rule of rules)
    for (const [chain, lines] of natRules(rule)) if (COMMON.has(chain) || !chains.has(chain)) add(chain, ...lines);
  add('KUBE-SERVICES', {
    target: 'KUBE-NODEPORTS',
    comment: 'kubernetes service nodeports; NOTE: this must be the last rule in this chain',
    match: { saved: '-m addrtype --dst-type LOCAL', listed: 'ADDRTYPE match dst-type LOCAL' },
  });
  return sorted(table, chains);
}

/** Built-in chains first, the others by name. */
function sorted(table: TableName, chains: Map<string, Rule[]>): Chains {
  const own = [...chains].filter(([name]) => !isBuiltIn(table, name)).sort(([a], [b]) => (a < b ? -1 : 1));
  return new Map([...BUILT_IN[table].map((name): [string, Rule[]] => [name, chains.get(name)!]), ...own]);
}

function unanswered({ service, protocol, address, port, drop }: ServiceRule): Rule {
  return {
    target: drop ? 'DROP' : 'REJECT',
    protocol: protocol.toLowerCase(),
    comment: `${service} has no ${drop ? 'local ' : ''}endpoints`,
    port,
    ...(address === ''
      ? { match: { saved: '-m addrtype --dst-type LOCAL', listed: 'ADDRTYPE match dst-type LOCAL' } }
      : { destination: address }),
    ...(drop
      ? {}
      : { options: { saved: '--reject-with icmp-port-unreachable', listed: 'reject-with icmp-port-unreachable' } }),
  };
}

function* natRules(rule: ServiceRule): Generator<[string, Rule[]]> {
  const { service, address, port, endpoints } = rule;
  if (endpoints.length === 0) return;
  const protocol = rule.protocol.toLowerCase();
  const name = `${service}${protocol}`;
  const cluster = chainName('KUBE-SVC-', name);
  if (address.startsWith(SERVICE_NETWORK)) {
    const portal = { destination: address, protocol, comment: `${service} cluster IP`, port };
    yield ['KUBE-SERVICES', [{ target: cluster, ...portal }]];
    yield [
      cluster,
      [{ target: MASQUERADE, source: POD_NETWORK, fromElsewhere: true, ...portal }, ...choices(rule, name)],
    ];
  } else {
    const outer = chainName('KUBE-EXT-', name);
    yield address === ''
      ? ['KUBE-NODEPORTS', [{ target: outer, protocol, comment: service, port }]]
      : [
          'KUBE-SERVICES',
          [{ target: outer, destination: address, protocol, comment: `${service} loadbalancer IP`, port }],
        ];
    yield* fromOutside(rule, name, outer, cluster);
  }
  for (const endpoint of endpoints) yield [endpointChain(name, endpoint), endpointRules(rule, name, endpoint)];
}

/** Under the policy Local only strangers are held to this node's endpoints, and keep their address. */
function* fromOutside(rule: ServiceRule, name: string, outer: string, cluster: string): Generator<[string, Rule[]]> {
  const who = `${rule.service} external destinations`;
  if (rule.masquerade)
    return yield [outer, [{ target: MASQUERADE, comment: `masquerade traffic for ${who}` }, { target: cluster }]];
  const local = chainName('KUBE-SVL-', name);
  const fromHere = { match: { saved: '-m addrtype --src-type LOCAL', listed: 'ADDRTYPE match src-type LOCAL' } };
  yield [
    outer,
    [
      { target: cluster, source: POD_NETWORK, comment: `pod traffic for ${who}` },
      { target: MASQUERADE, comment: `masquerade LOCAL traffic for ${who}`, ...fromHere },
      { target: cluster, comment: `route LOCAL traffic for ${who}`, ...fromHere },
      { target: local },
    ],
  ];
  yield [local, choices(rule, name)];
}

const endpointChain = (name: string, { address, port }: RuleEndpoint): string =>
  chainName('KUBE-SEP-', `${name}${address}:${port}`);

/** Those who were there before go where they were; of n that are left, the first is taken once in n times. models writeServiceToEndpointRules */
function choices({ service, endpoints, sessionAffinitySeconds }: ServiceRule, name: string): Rule[] {
  const comment = (endpoint: RuleEndpoint): string => `${service} -> ${endpoint.address}:${endpoint.port}`;
  const known =
    sessionAffinitySeconds === undefined
      ? []
      : endpoints.map((endpoint): Rule => {
          const target = endpointChain(name, endpoint);
          return {
            target,
            comment: comment(endpoint),
            match: {
              saved: `-m recent --rcheck --seconds ${sessionAffinitySeconds} --reap --name ${target} --mask 255.255.255.255 --rsource`,
              listed: `recent: CHECK seconds: ${sessionAffinitySeconds} reap name: ${target} side: source mask: 255.255.255.255`,
            },
          };
        });
  const any = endpoints.map((endpoint, index): Rule => {
    const chance = shownProbability(1 / (endpoints.length - index));
    return {
      target: endpointChain(name, endpoint),
      comment: comment(endpoint),
      ...(index === endpoints.length - 1
        ? {}
        : {
            match: {
              saved: `-m statistic --mode random --probability ${chance}`,
              listed: `statistic mode random probability ${chance}`,
            },
          }),
    };
  });
  return [...known, ...any];
}

function endpointRules(
  { service, sessionAffinitySeconds, protocol }: ServiceRule,
  name: string,
  endpoint: RuleEndpoint,
): Rule[] {
  const own = endpointChain(name, endpoint);
  const to = `${endpoint.address}:${endpoint.port}`;
  return [
    { target: MASQUERADE, source: endpoint.address, comment: service },
    {
      target: 'DNAT',
      protocol: protocol.toLowerCase(),
      comment: service,
      options: { saved: `--to-destination ${to}`, listed: `to:${to}` },
      ...(sessionAffinitySeconds === undefined
        ? {}
        : {
            match: {
              saved: `-m recent --set --name ${own} --mask 255.255.255.255 --rsource`,
              listed: `recent: SET name: ${own} side: source mask: 255.255.255.255`,
            },
          }),
    },
  ];
}

/** The kernel stores a probability as a fraction of 2^31, and iptables prints that back. */
function shownProbability(probability: number): string {
  return (Math.round(probability * 2 ** 31) / 2 ** 31).toFixed(11);
}
