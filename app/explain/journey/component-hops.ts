// The hops that write nothing: watch events, decisions, CRI calls and power events.
import type { JourneyStage } from '../../contracts/explain/frame.ts';
import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import type { VerdictView } from '../../contracts/inspection/index.ts';
import type { TraceEvent } from '../../contracts/trace/index.ts';
import type { HopDraft } from './hop-draft.ts';
import { briefVerdicts } from './verdicts.ts';
import { actorOf, counted, kubeletsOn, nodeOf } from './words.ts';

/** What earlier writes said about a Pod. */
export interface PodFacts {
  readonly owner?: string;
  readonly node?: string;
  readonly isTerminating?: boolean;
  readonly isStatic?: boolean;
}

type Wording = Partial<HopDraft> & Pick<HopDraft, 'key' | 'stage' | 'act' | 'badge' | 'say'>;

export function componentHops(event: TraceEvent, object: ObjectRef | undefined, pod: PodFacts): HopDraft[] {
  const wording = wordingOf(event, pod);
  if (!wording) return [];
  const { from, to, label, kind } = event;
  const receiver = to === 'program' ? `${to}/${event.loop}` : to;
  const component = kind === 'watch' ? receiver : from;
  const key = `${wording.key} ${pod.owner}`;
  return [{ component, from, to, message: label, object, node: nodeOf(component), ...wording, key }];
}

function wordingOf(event: TraceEvent, pod: PodFacts): Wording | undefined {
  const stage = pod.isTerminating ? 'stop' : 'run';
  switch (event.kind) {
    case 'watch':
      return event.to === 'program' ? programEvent(event, pod) : watchEvent(event, pod);
    case 'cri':
      return criCall(event, stage);
    case 'container':
      return containerEvent(event, stage);
    case 'power':
      return {
        key: `${event.to} ${event.label}`,
        stage: 'power',
        act: 'power',
        badge: event.label,
        say: () => `${actorOf(event.to)} ${powerChange(event)}.`,
      };
    case 'decision':
      if (event.from === 'kube-scheduler') return schedulingDecision(event);
      return event.from.startsWith('kube-proxy/') ? proxyRules(event) : undefined;
    default:
      return undefined;
  }
}

function watchEvent({ label, to }: TraceEvent, pod: PodFacts): Wording | undefined {
  // A static Pod starts from its file. The event about its mirror causes nothing.
  if (!label.startsWith('ADDED pod ') || pod.isStatic) return undefined;
  if (to.startsWith('kubelet/'))
    return {
      key: 'kubelet saw',
      stage: 'run',
      act: 'deliver',
      badge: 'Assigned to this node',
      say: ({ objects, nodes }) => `${kubeletsOn(nodes)} received a watch event for ${objects}.`,
      note: 'Each kubelet watches the API server for the Pods that are bound to its own node.',
    };
  if (to !== 'kube-scheduler' || pod.node) return undefined;
  return {
    key: 'scheduler saw',
    stage: 'schedule',
    act: 'queue',
    badge: 'no node yet',
    say: ({ objects }) => `The scheduler saw ${objects} without a node.`,
    note: 'Nothing calls the scheduler. It watches the API server and receives an event for each new Pod.',
  };
}

function programEvent({ label, loop, object }: TraceEvent, pod: PodFacts): Wording {
  const [type = ''] = label.split(' ');
  const isUnscheduled = object?.kind === 'Pod' && type === 'ADDED' && !pod.node;
  return {
    key: `program saw ${type} ${object?.kind}`,
    stage: isUnscheduled ? 'schedule' : 'reconcile',
    act: 'queue',
    badge: `${type} event`,
    say: ({ objects }) => `${loop} received the watch event ${type} for ${objects}.`,
    note: 'Nothing calls your program. It watches the API server.',
  };
}

function schedulingDecision({ detail }: TraceEvent): Wording {
  const {
    chosen,
    message,
    verdicts = [],
    omitted,
  } = detail as {
    chosen?: string;
    message?: string;
    verdicts?: readonly VerdictView[];
    omitted?: number;
  };
  const note = 'The scheduler filters out the nodes that cannot run the Pod, scores the rest and takes the best.';
  const decision = { stage: 'schedule', act: 'choose', verdicts: briefVerdicts(verdicts, chosen), note } as const;
  if (!chosen) {
    const say: Wording['say'] = ({ objects }) => `The scheduler found no node for ${objects}.`;
    return { ...decision, key: 'no node', badge: 'no node fits', say, reason: message, isProblem: true };
  }
  const feasible = verdicts.filter(({ refusedBy }) => !refusedBy).length;
  const isComplete = !omitted && verdicts.length > 1;
  return {
    ...decision,
    key: 'chose',
    badge: 'choosing a node',
    node: chosen,
    say: ({ objects, nodes }) => `The scheduler chose ${nodes} for ${objects}.`,
    reason: isComplete ? `${feasible} of ${verdicts.length} nodes passed its filters.` : undefined,
  };
}

function criCall({ label, to }: TraceEvent, stage: JourneyStage): Wording | undefined {
  const [call, argument] = label.split(' ');
  if (call === 'RunPodSandbox')
    return {
      key: call,
      stage,
      act: 'run',
      badge: 'Setting up the network',
      lasts: true,
      say: ({ objects }) => `The kubelet asked the container runtime to set up a sandbox for ${objects}.`,
      note: "The sandbox holds the network namespace and the IP address that a Pod's containers share.",
    };
  if (call === 'PullImage')
    return {
      key: label,
      stage,
      act: 'run',
      badge: `Pulling ${argument}`,
      component: to,
      from: to,
      lasts: true,
      say: ({ nodes }) => `The container runtime on ${nodes} began to pull the image ${argument}.`,
      note: 'Each node keeps its own copy of an image, so the next Pod on this node starts faster.',
    };
  if (call !== 'StopContainer') return undefined;
  return {
    key: call,
    stage: 'stop',
    act: 'run',
    badge: 'Stopping the container',
    lasts: true,
    say: ({ objects }) => `The kubelet asked the container runtime to stop a container of ${objects}.`,
    note: 'The process receives its stop signal, usually SIGTERM, and SIGKILL when the grace period ends.',
  };
}

function containerEvent({ label, detail }: TraceEvent, stage: JourneyStage): Wording | undefined {
  const [name, type] = label.split(' ');
  if (type === 'started')
    return {
      key: label,
      stage,
      act: 'run',
      badge: 'Container started',
      say: ({ objects }) => `The container runtime started container ${name} in ${objects}.`,
      note: 'This is the first moment at which your program runs.',
    };
  if (type !== 'stopped') return undefined;
  const code = Number(detail?.['exitCode']);
  return {
    key: `${label} ${code}`,
    stage: 'stop',
    act: 'run',
    badge: `Exited with code ${code}`,
    say: ({ objects }) => `Container ${name} in ${objects} exited with code ${code}.`,
    reason: detail?.['reason'] === 'OOMKilled' ? 'It ran out of memory (OOMKilled).' : undefined,
    isProblem: code !== 0 && stage !== 'stop',
  };
}

function proxyRules({ object, detail }: TraceEvent): Wording {
  const endpoints = detail?.['endpoints'] as number | undefined;
  return {
    key: `rules ${object?.name} ${endpoints && 'some'}`,
    stage: 'network',
    act: 'route',
    badge:
      endpoints === undefined ? 'rules removed' : `rule: ${endpoints === 0 ? 'no Pod' : counted(endpoints, 'Pod')}`,
    figure: endpoints ? `to ${counted(endpoints, 'endpoint')}.` : undefined,
    say({ objects, nodes }) {
      if (endpoints === undefined) return `kube-proxy on ${nodes} removed the rules for ${objects}.`;
      if (endpoints === 0) return `kube-proxy on ${nodes} has no endpoint to route ${objects} to.`;
      return `kube-proxy on ${nodes} now routes ${objects} to ${counted(endpoints, 'endpoint')}.`;
    },
    note: "On every node, kube-proxy writes the rules that turn a Service's IP address into the address of a Pod.",
  };
}

function powerChange({ to, label, detail }: TraceEvent): string {
  if (detail?.['role'] === 'alone') return 'lost its quorum';
  // Its members may still run, and be electing a leader.
  return to === 'etcd' ? `${label} answering requests` : label;
}
