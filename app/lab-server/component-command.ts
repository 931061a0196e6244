import { componentsNamed } from '../cluster/component-groups.ts';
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
      return all
        .map(({ id, running, now }) =>
          hidesState ? id : `${id.padEnd(width)} ${running ? 'running' : 'stopped'}  ${now}`,
        )
        .join('\n');
    }
    if ((verb !== 'start' && verb !== 'stop') || names.length === 0)
      throw new Error(`usage: lab component list, start NAME or stop NAME`);
    const ids = [...new Set(names.flatMap((name) => componentsNamed(name, cluster)))];
    const switched: string[] = [];
    const outcomes: Promise<void>[] = [];
    const switchAll = (): void => {
      for (const id of ids) {
        components[verb](id);
        const hasExited = components.list().some((part) => part.id === id && part.isCrashing);
        switched.push(verb === 'stop' ? `${id} stopped` : `${id} started${hasExited ? ', but exited at once' : ''}`);
        outcomes.push(components.settled?.() ?? Promise.resolve());
      }
    };
    const stopped = components.list().flatMap(({ id, running }) => (running ? [] : id));
    const late = verb === 'start' && ids.includes('etcd') && stopped.includes('etcd') ? ['etcd'] : [];
    try {
      explanations.journeys.during(`lab component ${verb} ${names.join(' ')}`, switchAll, late);
    } catch (error) {
      // The learner must know of the switches that did work.
      if (switched.length > 0) (error as Error).message += ` Before that: ${switched.join(', ')}.`;
      throw error;
    } finally {
      await Promise.all(outcomes);
    }
    return switched.join('\n');
  },
};
