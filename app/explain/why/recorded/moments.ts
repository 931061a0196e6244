import type { ContainerEvent } from '../../../cluster/node-history.ts';
import { groupBy } from '../../../shared/diagram/group-by.ts';
import type { Moment } from '../finding.ts';
import { listed, named } from '../words.ts';
import type { History, PodRecord } from './history.ts';

export const seconds = (ms: number): string => `${Number((ms / 1_000).toFixed(2))} s`;

/** What happened to a Pod, to the rules that lead to it, and to one of its containers. */
export function momentsOf(history: History, record: PodRecord, since: number, container = ''): Moment[] {
  const ofContainer = history.eventsOf(record, container).map((event) => ({ at: event.at, text: describe(event) }));
  const moments = [...readinessMoments(record), ...ofContainer, ...ruleMoments(history, record)];
  return moments.filter(({ at, text }) => at >= since && text !== '');
}

export function readinessMoments({ pod, serving, deletedAt = Infinity }: PodRecord): Moment[] {
  const ends = serving.filter(({ until }) => until !== deletedAt);
  return [
    ...serving.map(({ from }) => ({ at: from, text: `${named(pod)} became ready.` })),
    ...ends.map(({ until }) => ({ at: until, text: `${named(pod)} stopped being ready.` })),
    { at: deletedAt, text: `The deletion of ${named(pod)} began.` },
  ].filter(({ at }) => at !== Infinity);
}

function ruleMoments({ nodes }: History, { pod, address = '' }: PodRecord): Moment[] {
  const together = groupBy(nodes.ruleEvents(address), ({ at, isRouted }) => `${at} ${isRouted}`);
  return [...together.values()].map((events) => {
    const { at, isRouted } = events[0]!;
    const names = listed(events.map(({ node }) => node).sort());
    return { at, text: `The rules on ${names} ${isRouted ? 'added' : 'dropped'} ${named(pod)}.` };
  });
}

function describe(event: ContainerEvent): string {
  const container = `Container ${event.container}`;
  switch (event.type) {
    case 'started':
      return `${container} started.`;
    case 'port-opened':
      return `Port ${event.port} opened.`;
    case 'port-closed':
      return `Port ${event.port} closed.`;
    case 'stopping':
      return failedProbeOf(event) ? `${event.message}.` : '';
    case 'hook-started':
      return 'The preStop hook started.';
    case 'hook-ended':
      return 'The preStop hook ended.';
    case 'hook-failed':
      return 'The preStop hook failed.';
    case 'signalled':
      return `${container} got ${event.signal}.`;
    case 'exited':
      return `${container} exited with code ${event.exitCode}.`;
  }
}

/** From the message of the kubelet's event Killing. */
export const failedProbeOf = ({ message }: { message: string }): 'liveness' | 'startup' | undefined =>
  (['liveness', 'startup'] as const).find((type) => message.includes(`failed ${type} probe`));
