// A Pod finds a node, starts, and perhaps fails.
import { kindOf, nodeOfAgent, partInfo } from '../../../shared/diagram/parts.ts';
import { counted } from '../words.ts';
import type { FoldedFact } from './fact.ts';
import {
  agree,
  capitalized,
  hasDeletedMirror,
  isByOperator,
  named,
  nodesOf,
  objectsOf,
  quoting,
  type Teller,
} from './phrases.ts';

export const placed: Teller = (fact) => ({
  title: agree(fact, 'It gets a node', 'They get nodes'),
  summary: `${objectsOf(fact)} ${agree(fact, 'needs', 'need')} a node, so Kubernetes picks ${nodesOf(fact)}.`,
  cause: fact.component,
});

export const ready: Teller = (fact, story) => {
  const { subject, to } = fact;
  const pods = objectsOf(fact);
  if (hasDeletedMirror(story) && !story.some(({ type }) => type === 'crashed'))
    return {
      title: 'Mirrored again',
      summary: `${nodesOf(fact)} put the mirror ${pods} back. Deleting it stopped no container.`,
    };
  // A mirror also appears for a static Pod that has run all along, so nothing may have started.
  if (story.at(-1)?.type === 'created' && story.at(-1)?.component.startsWith('kubelet/'))
    return {
      title: 'Ready',
      summary: `${nodesOf(fact)} runs a Pod from a file, and reports it as the mirror ${pods}.`,
    };
  const origin = story.some(isByOperator) ? `, which the operator of ${named(subject)} created` : '';
  if (story.at(-1)?.type === 'backoff' || story.at(-1)?.type === 'restarted')
    return {
      title: 'Ready for now',
      summary: `The restarted container runs, so ${pods} ${agree(fact, 'is', 'are')} ready for now.`,
      cause: fact.object,
    };
  const hasRecovered = story.some(({ type }) => type === 'ready' || type === 'unready' || type === 'restarted');
  const isNew = story.some(({ type, variant }) => type === 'created' || type === 'placed' || variant === 'create');
  const cause =
    hasRecovered || !isNew
      ? `${pods} ${agree(fact, 'works', 'work')} ${hasRecovered ? 'again' : 'now'}`
      : `${nodesOf(fact)} started ${pods}${origin}`;
  if (to === undefined) return { title: 'Ready', summary: `${cause}, so ${agree(fact, 'it is', 'they are')} ready.` };
  const wasWhole = hasRecovered || story.some(({ type, variant }) => type === 'deleted' || isRemoval(variant));
  return {
    title: `${to} of ${to} ${wasWhole ? 'again' : 'ready'}`,
    summary: `${cause}, so ${named(subject)} has ${to} of ${to} Pods ready${wasWhole ? ' again' : ''}.`,
  };
};

const isRemoval = (verb: string | undefined): boolean => verb === 'delete' || verb === 'evict';

export const finished: Teller = (fact) => ({
  title: 'Work done',
  summary: `${agree(fact, 'Its', 'Their')} containers ended without an error, so ${objectsOf(fact)} ${agree(fact, 'has', 'have')} succeeded.`,
});

/** The scheduler's "2 Insufficient cpu" and "1 node(s) had untolerated taint(s)" as plain English. */
function obstaclesOf(message: string): string {
  const reasons = message.replace(/^\d+\/\d+ nodes are available: /, '').split(/\.(?: |$)/)[0] ?? '';
  return reasons
    .replace(/(\d+) Insufficient ([^,]+)/g, '$1 node(s) had too little $2 free')
    .replace(/had untolerated taint(\(s\)| \{[^}]*\})/g, 'had a taint that is not tolerated')
    .replace(/(\d+) node\(s\)/g, (_, count: string) => counted(Number(count), 'node'))
    .replace(/\b1 node were\b/g, '1 node was');
}

export const unschedulable: Teller = (fact) => {
  const { count, subject, variant, message = '', component: cause } = fact;
  // Pods of other workloads may be waiting beside them.
  const pods = count > 1 ? `${objectsOf(fact)} of ${named(subject)}` : objectsOf(fact);
  if (variant === 'preempting') {
    const summary = `No node has room for ${pods}, so ${agree(fact, 'it waits', 'they wait')} while Kubernetes preempts Pods of lower priority.`;
    return { title: 'Making room', summary, cause, failed: false };
  }
  const pending = `No node fits ${pods}, so ${agree(fact, 'it stays', 'they stay')} Pending`;
  const summary = pending + quoting(stoppedNodesBehind(fact) ?? obstaclesOf(message));
  return { title: 'No node fits', summary, cause };
};

/** The scheduler sees only the taints of nodes that are not ready. This names what made them so, if that is all. */
function stoppedNodesBehind(fact: FoldedFact): string | undefined {
  const { variant, message = '', stopped } = fact;
  const [, all, tainted] = /^0\/(\d+) nodes are available: (\d+) node\(s\) had untolerated taint/.exec(message) ?? [];
  if (variant !== 'unready nodes' || !all || tainted !== all) return undefined;
  const workers = stopped.filter(({ id }) => !id.includes('control-plane'));
  for (const kind of ['kubelet', 'container-runtime']) {
    const down = workers.filter(({ id }) => kindOf(id) === kind);
    // The control plane's node has a taint of its own.
    if (down.length === 0 || down.length < Number(all) - 1) continue;
    const nodes = nodesOf({ ...fact, nodes: down.map(({ id }) => nodeOfAgent(id)!) });
    const what = down.every(({ isNodeOff }) => isNodeOff) ? 'the power is off' : `the ${partInfo(kind).title} is down`;
    return `${what} on ${nodes}, and a node that is not ready gets no new Pods`;
  }
  return undefined;
}

const nodeCause = ({ node }: FoldedFact) => (node ? { kind: 'Node', name: node } : undefined);

export const unpulled: Teller = (fact) => ({
  title: 'Download fails',
  summary: `${nodesOf(fact)} could not download ${fact.image}. ${fact.nodes.length > 1 ? 'They' : 'It'} will try again.`,
  cause: nodeCause(fact),
});

export const unstartable: Teller = (fact) => ({
  title: 'Cannot start',
  summary: `${nodesOf(fact)} cannot start ${objectsOf(fact)}${quoting(fact.message || fact.variant)}`,
});

export const crashed: Teller = (fact) => {
  const { container, code, variant, object } = fact;
  const what = `Container ${container} of ${objectsOf(fact)}`;
  if (variant === 'OOMKilled')
    return { title: 'Out of memory', summary: `${what} ran out of memory, so it was killed.`, cause: object };
  if (code === 0)
    return {
      title: 'The container ends',
      summary: `${what} ended, though it is meant to keep running.`,
      cause: object,
    };
  return { title: 'It crashes', summary: `${what} failed with exit code ${code}.`, cause: object };
};

export const restarted: Teller = (fact) => {
  const { variant: probe, container, object } = fact;
  const cause = probe ? `The ${probe} probe failed too often in a row` : `Container ${container} has ended`;
  const effect = probe ? `container ${container} of ${objectsOf(fact)}` : `it in ${objectsOf(fact)}`;
  const verb = fact.nodes.length > 1 ? 'restart' : 'restarts';
  return { title: 'Restart', summary: `${cause}, so ${nodesOf(fact)} ${verb} ${effect}.`, cause: object };
};

export const backoff: Teller = (fact) => ({
  title: 'Crash loop',
  summary: `Container ${fact.container} keeps ending, so each restart of it waits longer (CrashLoopBackOff).`,
  cause: fact.object,
});

/** The kubelet's message without the address and the layers of Go that it passed through. */
function probeOutcome(message = ''): string {
  const status = /statuscode: (\d+)/.exec(message)?.[1];
  if (status) return `it answered with HTTP ${status}`;
  if (message.includes('connection refused')) return 'the connection was refused';
  return /timeout|timed out|deadline exceeded/i.test(message) ? 'it did not answer in time' : message;
}

export const probe: Teller = (fact) => ({
  title: `${capitalized(fact.variant ?? '')} probe fails`,
  summary: `The ${fact.variant} probe of ${objectsOf(fact)} failed${quoting(probeOutcome(fact.message))}`,
  cause: fact.object,
});

export const unready: Teller = (fact, story) => ({
  title: 'Not ready',
  summary: `The ${story.findLast(({ type }) => type === 'probe')?.variant} probe failed too often in a row, so ${objectsOf(fact)} ${agree(fact, 'is', 'are')} no longer ready.`,
  cause: fact.object,
});

/** By the reason of a Warning Event: a title, and what to say about the object. */
const WARNINGS = new Map<string, readonly [string, string]>([
  ['FailedMount', ['Mount fails', 'cannot mount a volume']],
  ['FailedAttachVolume', ['Attach fails', 'cannot get its volume']],
  ['FailedCreate', ['Cannot create', 'cannot create what it needs']],
  ['FailedCreatePodSandBox', ['No network', 'cannot get a network']],
  ['ProvisioningFailed', ['No volume', 'fits no existing volume and gets no new one']],
  ['Evicted', ['Evicted', 'was evicted']],
]);

export const warning: Teller = ({ variant = '', message, object, subject }) => {
  const [title, trouble] = WARNINGS.get(variant) ?? ['A warning', 'has a problem'];
  // The learner will look for the event on the object that the sentence names.
  const isOfPart = object && object.kind !== 'Pod' && subject && object.kind !== subject.kind;
  const who = isOfPart ? `The ${object.kind} of ${named(subject)}` : named(object ?? subject);
  return { title, summary: `${who} ${trouble}${quoting(message)}` };
};
