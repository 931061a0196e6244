import { OrreryError } from '../base/errors/index.ts';
import {
  COMPONENT_GROUPS,
  componentsNamed,
  meansEverything,
  namesIn,
  nearestComponent,
} from '../cluster/component-groups.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { PartView } from '../contracts/ipc/map.ts';
import { healthIn, healthOf } from '../shared/component-health.ts';
import { downWord } from '../shared/diagram/parts.ts';
import type { LabCommand } from './command.ts';

export const componentCommand: LabCommand = {
  section: 'control',
  usage: [
    'lab component list                 List the components and their state',
    'lab component stop|start NAME...   Stop or start them, such as kube-scheduler, kubelet or control-plane',
  ],
  needs: 'components',
  assistance: ([verb]) => (verb === 'list' ? 'tool' : verb === 'start' ? 'repair' : 'power'),
  async run([verb, ...names], { cluster, explanations, gate }) {
    const components = cluster.capability('components');
    if (!components) throw new Error('the components of this cluster cannot be stopped or started');
    if (verb === 'list') {
      // `ssh NODE` and Tab completion need the names. In an exam, whether a component runs is for the candidate to find out.
      const hidesState = gate.verdict('insight') === 'refuse';
      const all = components.list();
      const width = Math.max(34, ...all.map(({ id }) => id.length));
      const stateOf = (part: PartView): string => (part.running ? 'running' : downWord(healthOf(part)));
      return all
        .map((part) => (hidesState ? part.id : `${part.id.padEnd(width)} ${stateOf(part)}  ${part.now}`))
        .join('\n');
    }
    if ((verb !== 'start' && verb !== 'stop') || names.length === 0)
      throw new Error(`usage: lab component list, start NAME or stop NAME`);
    const ids = [...new Set(namesIn(names).flatMap((name) => componentsNamed(name, cluster)))];
    const switched: string[] = [];
    const outcomes: Promise<void>[] = [];
    const switchAll = (): void => {
      for (const id of ids) {
        components[verb](id);
        switched.push(id);
        outcomes.push(components.settled?.() ?? Promise.resolve());
      }
    };
    const before = components.list();
    const stopped = before.flatMap(({ id, running }) => (running ? [] : id));
    const isNamed = (id: string): boolean => ids.includes(id) || ids.includes(id.split('/')[0]!);
    const late = verb === 'start' ? stopped.filter(isNamed) : [];
    const report = (): Outcome[] =>
      switched.map((id) => (verb === 'stop' ? { text: `${id} stopped` } : outcomeOfStart(id, before, cluster)));
    const told = (separator: string): string =>
      report()
        .map(({ text }) => text)
        .join(separator);
    try {
      explanations.journeys.during(`lab component ${verb} ${names.join(' ')}`, switchAll, late);
    } catch (error) {
      await Promise.all(outcomes);
      // The learner must know of the switches that did work.
      if (switched.length > 0) (error as Error).message += ` Before that: ${told(', ')}.`;
      throw withRemedy(error, verb, ids[switched.length] ?? '', before);
    }
    await Promise.all(outcomes);
    if (report().some(({ hasFailed }) => hasFailed)) throw new Error(told('\n'));
    return told('\n');
  },
};

/** It never offers to start everything, which would end a lesson that starts the components one by one. */
function withRemedy(error: unknown, verb: string, typed: string, parts: readonly PartView[]): unknown {
  if (!(error instanceof OrreryError) || error.code !== 'unknown-part') return error;
  const saying = (remedy: string): OrreryError => new OrreryError(error.code, error.message, { remedy });
  if (meansEverything(typed)) {
    const command = `lab component stop ${COMPONENT_GROUPS.join(' ')}`;
    return verb === 'stop' ? saying(`For the control plane and all workers, run: ${command}`) : error;
  }
  const ids = parts.map(({ id }) => id);
  const meant = nearestComponent(typed, ids);
  return meant && meant !== typed ? saying(`Did you mean ${meant}?`) : error;
}

interface Outcome {
  readonly text: string;
  readonly hasFailed?: boolean;
}

function outcomeOfStart(id: string, before: readonly PartView[], cluster: Cluster): Outcome {
  // A start restarts nothing, so the component keeps the kubeconfig that it has read.
  if (healthIn(before, id) === 'refused') return { text: `${id} is already running. To restart it, stop it first.` };
  const parts = cluster.capability('components')?.list() ?? [];
  const isStopped = (name: string): boolean => parts.some((part) => part.id === name && !part.running);
  const [name = '', node] = id.split('/');
  if (!isStopped(id)) return { text: `${id} started` };
  if (name === 'kube-apiserver' && (isStopped('etcd') || isStopped(`etcd/${node}`)))
    return { text: `${id} started, but cannot serve without etcd` };
  if (healthIn(parts, id) === 'crashing') return { text: `${id} started, but exited at once` };
  if (!cluster.capability('diagnostics')?.endedWithContainer(id)) return { text: `${id} started` };
  const advice =
    name === 'kube-proxy'
      ? 'Check its DaemonSet in kube-system'
      : 'Open `lab shell NODE`, check the kubelet and the manifest, and run `crictl ps -a`';
  return { text: `${id} is switched on, but its container is not running. ${advice}`, hasFailed: true };
}
