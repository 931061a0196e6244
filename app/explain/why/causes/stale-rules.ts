import { ifReadable, type NodeNetwork } from '../../../contracts/inspection/node-facts.ts';
import type { RuleView } from '../../../contracts/inspection/index.ts';
import type { Service, Stored } from '../../../contracts/k8s/index.ts';
import { kubectlLogs } from '../../../shared/kubectl.ts';
import { conditionOf } from '../../objects/conditions.ts';
import { refOf } from '../../objects/object-source.ts';
import { about, faultOnly, firstFinding, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { listed, named } from '../words.ts';
import { componentDown, componentPods, instanceDown } from './components.ts';
import { lastWriteOf } from './last-write.ts';
import { cutFromApiServer } from './machines.ts';

/** A working kube-proxy needs about a second. */
const USUAL_LAG_MS = 15_000;
/** Objects' times are rounded down to seconds. */
const ROUNDING_MS = 1_000;

/** The first of these nodes whose rules differ from the Service's endpoints, and are not about to catch up. */
export function staleRules(
  service: Stored<Service>,
  nodes: readonly string[],
  context: Investigation,
): Finding | undefined {
  const { clusterIP } = service.spec ?? {};
  if (!clusterIP || clusterIP === 'None') return undefined;
  const differenceIn = comparisonWith(service, context);
  return firstFinding(nodes, (node) => {
    const table = tableOf(node, context);
    const rules = table && ifReadable(table.rules);
    const difference = rules && differenceIn(rules);
    if (!difference || instanceDown(node, context)) return undefined;
    const because = cannotUpdate(node, context) ?? hasNotUpdated(service, node, table.writtenAt, context);
    const summary = `Node ${node} has no current rule for ${named(service)}: ${difference}.`;
    return because && about(service, summary, { because, onlyFrom: node });
  });
}

/** What is wrong with a Service for a client on this node, which another node's rules cannot stop. */
export function serviceProblemFrom(
  node: string | undefined,
  service: Stored<Service>,
  context: Investigation,
): Finding | undefined {
  const problem = context.waitsFor(service);
  if (problem?.stillServes) return undefined;
  return problem?.onlyFrom && node ? staleRules(service, [node], context) : problem;
}

function tableOf(node: string, context: Investigation): Pick<NodeNetwork, 'rules' | 'writtenAt'> | undefined {
  const simulated = context.cluster.capability('diagnostics')?.nodeRules?.(node);
  const facts = context.cluster.capability('nodeFacts');
  return simulated ?? (facts && ifReadable(context.lookUp(`network ${node}`, () => facts.network(node))));
}

function comparisonWith(
  service: Stored<Service>,
  context: Investigation,
): (rules: readonly RuleView[]) => string | undefined {
  const { clusterIP = '', ports = [], internalTrafficPolicy } = service.spec ?? {};
  const all = context.slices(service).flatMap(({ endpoints }) => endpoints ?? []);
  // Such a rule rightly leaves out ready endpoints, and may fall back on terminating ones.
  const prefersNear = internalTrafficPolicy === 'Local' || all.some(({ hints }) => hints);
  const fallbacks = prefersNear ? all.filter(({ conditions }) => conditions?.terminating) : [];
  const isSameFamily = (target: string): boolean => target.includes('.') === clusterIP.includes('.');
  const wanted = ports
    .map((port) => ({ ...port, ready: new Set(context.endpoints(service, port.name).filter(isSameFamily)) }))
    .filter(({ ready }) => ready.size > 0);
  return (rules) => {
    for (const { port, nodePort, protocol = 'TCP', ready } of wanted) {
      const ruleFor = (address: string, number: number): RuleView | undefined =>
        rules.find((rule) => rule.address === address && rule.port === number && rule.protocol === protocol);
      const targets = ruleFor(clusterIP, port)
        ?.endpoints.filter(({ address }) => !fallbacks.some(({ addresses }) => addresses[0] === address))
        .map((target) => `${target.address}:${target.port}`);
      if (!targets) return `it does not forward port ${port}`;
      const former = targets.filter((target) => !ready.has(target));
      if (former.length > 0)
        return `it still sends connections to ${listed(former)}, no longer among the ready endpoints`;
      if (targets.length < ready.size && !prefersNear)
        return `it sends no connections to ${listed([...ready].filter((target) => !targets.includes(target)))}`;
      if (nodePort && !ruleFor('', nodePort)) return `it does not forward the node port ${nodePort}`;
    }
    return undefined;
  };
}

function cannotUpdate(node: string, context: Investigation): Finding | undefined {
  const component = `kube-proxy/${node}`;
  const cut = cutFromApiServer(node, context);
  const summary = `kube-proxy on ${node} cannot reach the API server, so it keeps the rules that it last wrote.`;
  return componentDown(component, context) ?? (cut && { summary, component, because: cut });
}

/** Without a known cause, a difference counts only once kube-proxy has had time to remove it. */
function hasNotUpdated(
  service: Stored<Service>,
  node: string,
  writtenAt: number | undefined,
  context: Investigation,
): Finding | undefined {
  const [pod] = componentPods('kube-proxy', node, context);
  const changedAt = Math.max(...[service, ...context.slices(service)].map(lastWriteOf));
  // Then it is Orrery's own copy of the endpoints that is behind.
  const isNewer = writtenAt !== undefined && writtenAt > changedAt + ROUNDING_MS;
  if (!pod || isNewer) return undefined;
  const lastedMs = Math.min(context.now - changedAt, context.ageMs(conditionOf(pod, 'Ready')?.lastTransitionTime));
  if (lastedMs < USUAL_LAG_MS) return undefined;
  return (
    faultOnly(context.diagnose(pod)) ??
    about(pod, `kube-proxy on ${node} has not caught up, and Orrery does not know why.`, {
      state: 'unknown',
      commands: [kubectlLogs(refOf(pod), 'kube-proxy', false)],
    })
  );
}
