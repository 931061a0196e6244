// What the learner did, and what the API server answered.
import { nodeOfAgent, nodeOfInstance } from '../../../shared/diagram/parts.ts';
import { refusalSentence } from '../refusal.ts';
import { actorOf, counted, nameOf, nodeOf } from '../words.ts';
import type { FoldedFact } from './fact.ts';
import { agree, fieldsOf, hasDeletedMirror, named, nodesOf, objectsOf, quoting, type Teller } from './phrases.ts';
import { GIT_TITLES } from '../git-steps.ts';

const PAST: Readonly<Record<string, string>> = {
  create: 'created',
  change: 'changed',
  delete: 'deleted',
  evict: 'evicted',
  cordon: 'cordoned',
  uncordon: 'uncordoned',
};

const CONSEQUENCES: Readonly<Record<string, string>> = {
  cordon: ', so no new Pods go there',
  uncordon: ', so new Pods may go there again',
};

export const asked: Teller = (fact) => {
  const { component, variant = 'change', object, rollout, image, from, to = 0 } = fact;
  const sender = fact.tool ?? 'You';
  const who = component === 'you' ? sender : actorOf(component);
  const cause = component;
  const fields = fieldsOf(fact);
  if (rollout) {
    const version = image ? `a new Pod template with ${image}` : 'a new Pod template';
    const how = fields && !image ? `, by changing ${fields}` : '';
    return { cause, title: 'New version', summary: `${who} gave ${objectsOf(fact)} ${version}${how}.` };
  }
  if (variant === 'scale') {
    const summary = `${who} scaled ${named(object)} from ${from} to ${counted(to, 'Pod')}.`;
    return { cause, title: `You asked for ${to}`, summary };
  }
  // An abbreviation is read letter by letter: an HTTPRoute.
  const article = /^([AEIOU]|[FHLMNRSX][A-Z])/.test(object?.kind ?? '') ? 'an' : 'a';
  const what = fact.count > 1 ? objectsOf(fact) : `${article} ${object?.kind}`;
  const summary = `${who} ${PAST[variant]} ${fields && `${fields} in `}${objectsOf(fact)}${CONSEQUENCES[variant] ?? ''}.`;
  return { cause, title: `${sender} ${PAST[variant]} ${what}`, summary };
};

export const git: Teller = ({ variant = '', message = '', object }) => ({
  title: GIT_TITLES[variant] ?? 'Git',
  summary: message,
  // A push is no request, so the map must not draw one from kubectl.
  cause: object ?? 'git',
});

const ANSWERS: Readonly<Record<string, string>> = {
  read: 'The API server answered your request, and no object changed.',
  'dry run': 'This was a dry run, so Kubernetes checked the request and stored nothing.',
  same: 'The cluster already had what you asked for, so nothing changed.',
};

export const answered: Teller = ({ variant = 'same' }) => ({ title: 'Nothing changed', summary: ANSWERS[variant]! });

export const refused: Teller = (fact) => {
  const { variant, code, object, message, refusal } = fact;
  // That a namespace is missing is simpler to say than which plug-in noticed it.
  if (refusal && code !== 404) return { title: `Stopped at ${refusal.gate}`, summary: refusalSentence(refusal) };
  const what = object ? objectsOf(fact) : 'what you named';
  if (variant === 'evict' && code === 429) {
    const summary = `Evicting ${what} would break a disruption budget, so Kubernetes refuses for now.`;
    return { title: 'The budget says no', summary };
  }
  if (code !== undefined && code >= 500)
    return { title: 'Failed', summary: `The request to ${variant} ${what} failed${quoting(message)}` };
  const reason = object && plainRefusal(fact);
  if (reason) return { title: 'Refused', summary: `${what} ${reason}, so Kubernetes refused to ${variant} it.` };
  return { title: 'Refused', summary: `Kubernetes refused to ${variant} ${what}${quoting(message)}` };
};

function plainRefusal({ code, variant, count }: FoldedFact): string | undefined {
  if (count > 1) return undefined;
  if (code === 409 && variant === 'create') return 'already exists';
  // When a creation is not found, it is the namespace that is missing.
  return code === 404 && variant !== 'create' ? 'does not exist' : undefined;
}

/** What does not happen while a program is stopped. */
const OUTAGES: Readonly<Record<string, string>> = {
  'kube-apiserver': 'nothing can be read or changed',
  'api-load-balancer': 'kubectl and the workers reach no API server',
  etcd: 'the API server cannot read or store anything',
  'kube-scheduler': 'new Pods get no node',
  'kube-controller-manager': 'nothing compares what is wanted with what is there',
  'cloud-controller-manager': 'nothing manages load balancers or checks machines',
  'kube-proxy': "that node's rules for Services no longer change",
  'container-runtime': 'that node cannot start or stop containers',
};

/** What a program does once it runs, and whom it needs for that. */
const DUTIES: Readonly<Record<string, readonly [duty: string, ...needs: string[]]>> = {
  etcd: ['keeps the objects that the API server stores'],
  'kube-apiserver': ['answers kubectl and the other components', 'etcd'],
  'kube-controller-manager': ['compares what is wanted with what is there', 'kube-apiserver', 'etcd'],
  'kube-scheduler': ['looks for Pods without a node', 'kube-apiserver', 'etcd'],
  'cloud-controller-manager': ['looks for Services that ask for a load balancer', 'kube-apiserver', 'etcd'],
  'container-runtime': ['starts a container only when the kubelet asks'],
  kubelet: ['looks for the Pods that are assigned to its node', 'kube-apiserver', 'etcd'],
  'kube-proxy': ['writes a rule for each Service', 'kube-apiserver', 'etcd'],
};

function startSentence(fact: FoldedFact): string {
  const { component, nodes, stopped } = fact;
  const [program = ''] = component.split('/');
  // An instance may only stand by, and a single controller does not do all of its manager's work.
  const [duty, ...needs] = (component === program || nodeOfAgent(component) ? DUTIES[program] : undefined) ?? [];
  const who = nodes.length > 1 ? `On ${nodesOf(fact)}, ${nameOf(component).replace(/ on .*/, '')}` : actorOf(component);
  const lacked = needs.find((need) => stopped.some(({ id }) => id === need));
  if (lacked) return `${who} runs, but can do nothing until ${lacked} does.`;
  return duty ? `${who} runs, and ${duty}.` : `${who} runs again.`;
}

/** The event does not tell whether a component was stopped or crashed. */
export const power: Teller = (fact) => {
  const { component, variant } = fact;
  const [program = '', instance] = component.split('/');
  const who = actorOf(component);
  // A runtime without its CRI plugin still runs.
  const failure = program === 'container-runtime' ? 'stopped answering' : 'went down';
  if (variant === 'started') return { title: 'Started', summary: startSentence(fact) };
  if (variant === 'no quorum')
    return { title: 'No quorum', summary: `etcd has lost its majority, so ${OUTAGES['etcd']}.`, failed: true };
  if (program === 'kubelet') {
    const node = { kind: 'Node', name: nodeOf(component) };
    const isOff = fact.stopped.some(({ id, isNodeOff }) => id === component && isNodeOff);
    const summary = `${isOff ? `The machine of ${node.name} is off` : `${who} went down`}, so its heartbeats stop.`;
    return { title: 'Heartbeats stop', summary, cause: node, failed: true };
  }
  // Whether the others carry on depends on a majority or a Lease, which this event does not tell.
  if (nodeOfInstance(component)) return { title: 'Down', summary: `${who} went down.`, failed: true };
  const isOneOfSeveral = instance !== undefined && program.endsWith('-manager');
  const outage = (!isOneOfSeveral && OUTAGES[program]) || 'its work is left undone';
  return { title: 'Down', summary: `${who} ${failure}, so ${outage}.`, failed: true };
};

export const gone: Teller = (fact, story) => {
  if (hasDeletedMirror(story))
    return { title: 'Gone', summary: `${objectsOf(fact)} was only a mirror Pod, so no container stops with it.` };
  const cause = fact.object?.kind === 'Pod' ? agree(fact, 'Its containers have', 'Their containers have') : undefined;
  const clause = cause ? `${cause} stopped` : `No finalizer holds ${agree(fact, 'it', 'them')} any more`;
  return { title: 'Gone', summary: `${clause}, so ${objectsOf(fact)} ${agree(fact, 'is', 'are')} gone.` };
};
