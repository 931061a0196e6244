// A request from the learner's own computer to a name or address that only the cluster has.
import type { Pod, Service } from '../../../contracts/k8s/index.ts';
import { httpRules, rulesOfHost } from '../../request/http-rules.ts';
import { named } from '../../why/words.ts';
import type { Command } from '../command/command.ts';
import type { Advice, Rules } from './rule.ts';
import { nodeAt } from './unreachable.ts';

/** In the client's message, or else in its arguments. */
const ADDRESS = /(?:resolve host(?:: | address .)|(?=\b(?:\d+\.){3}\d|localhost:))([\w.-]+)(?:(?::| port )(\d+))?/g;

function wayIn(command: Command, [, host = '', port = '']: RegExpExecArray): Advice {
  // A real cluster's nodes and load balancers may well be reachable.
  const { objects, isSimulated } = command.around;
  const [route] = rulesOfHost(host, httpRules(objects));
  if (route && command.output.includes('resolve host')) {
    const explanation = `${host} is a host of ${named(route.owner)}, which gives it no DNS record. lab http needs none.`;
    return { explanation, fix: `lab http ${command.args.find(({ text }) => text.includes(host))?.raw ?? host}` };
  }
  const isLocal = host === 'localhost' || host === '127.0.0.1';
  const services = objects.list<Service>('Service');
  const byName = services.find(({ metadata }) => metadata.name === host.split('.')[0]);
  const portOf = (one?: Service) => isLocal && one?.spec?.ports?.find(({ nodePort }) => String(nodePort) === port);
  const balancerOf = ({ status }: Service) => isSimulated && status?.loadBalancer?.ingress?.[0]?.ip;
  const byAddress = services.find((one) => portOf(one) || [one.spec?.clusterIP, balancerOf(one)].includes(host));
  const pod = objects.list<Pod>('Pod').find(({ spec, status }) => !spec?.hostNetwork && status?.podIP === host);
  const owner = byName ?? byAddress ?? pod ?? (isSimulated && nodeAt(host, command));
  if (!owner) return undefined;
  const said = isLocal
    ? `Port ${port} of ${named(owner)} is open on the cluster's nodes, and ${host} is your own computer.`
    : `${host} leads to ${named(owner)} only inside the cluster, and this terminal is on your own computer.`;
  const explanation = `${said} lab http sends a request from inside, and kubectl port-forward opens a port here.`;
  const name = `${owner.metadata.name}.${owner.metadata.namespace}`;
  const { port: ownPort } = portOf(byAddress) || { port };
  return { explanation, fix: `lab http ${byName || isLocal ? name : host}${ownPort && `:${ownPort}`}` };
}

export const FROM_OUTSIDE: Rules = {
  'request-from-outside': {
    program: 'other',
    when: /^curl: \((?:6|7|28)\)|\.\.\. (?:failed|\^C)|unable to (?:connect|resolve)|timed out|^\^C/im,
    typed: /\b(?:curl|wget|iwr|Invoke-WebRequest)\b/i,
    say: (command) =>
      Array.from(`${command.output}\n${command.line}`.matchAll(ADDRESS), (one) => wayIn(command, one)).find(Boolean),
  },
};
