// What the open steps want to stay off, so that advice does not offer to switch it on.
import type { Cluster } from '../cluster/cluster.ts';
import { componentsNamed } from '../cluster/component-groups.ts';
import type { Action, Chapter, Check, SolutionLine, Step, StepView } from '../contracts/lab/index.ts';
import { outageSwitchesOf, type OutageSwitch } from '../shared/outage-switches.ts';

const ACTIONS = [
  'component.stop',
  'component.start',
  'node.stop',
  'node.start',
  'clock.pause',
  'clock.resume',
] as const;

const commandsOf = (actions: readonly Action[]): string[] =>
  actions.flatMap((action) =>
    ACTIONS.filter((key) => action[key]).map((key) => `lab ${key.replace('.', ' ')} ${String(action[key])}`),
  );

/** What a check demands to be running or off, as the command that would bring that about. */
const commandsFor = ({ component, machine }: Check): string[] => [
  ...(component ? [`lab component ${component.running ? 'start' : 'stop'} ${component.id}`] : []),
  ...(machine?.power ? [`lab node ${machine.power === 'on' ? 'start' : 'stop'} ${machine.name}`] : []),
];

const UNITS: Readonly<Record<string, string>> = { kubelet: 'kubelet', containerd: 'container-runtime' };

/** The switch that does what a line does by other means. */
function asSwitches(line: SolutionLine): SolutionLine[] {
  if (typeof line === 'string') return [line.replace(/^lab cloud /, 'lab node ')];
  if (!('run' in line)) return [];
  const units = [...line.run.matchAll(/systemctl (stop|start|restart) (kubelet|containerd)/g)];
  return units.map(
    ([, verb, unit]) => `lab component ${verb === 'stop' ? verb : 'start'} ${UNITS[unit!]}/${line.node}`,
  );
}

function lastSwitches(lines: readonly SolutionLine[], cluster: Pick<Cluster, 'capability'>): Map<string, boolean> {
  const switchesOf = (line: SolutionLine): OutageSwitch[] =>
    typeof line === 'string' ? outageSwitchesOf(line, (name) => componentsNamed(name, cluster)) : [];
  return new Map(lines.flatMap(switchesOf).map(({ subject, isOff }) => [subject, isOff]));
}

/** Whether each subject that is switched in these steps is off once they are solved. */
export function switchesAfter(
  setup: readonly Action[],
  steps: readonly Step[],
  cluster: Pick<Cluster, 'capability'>,
): Map<string, boolean> {
  const ofStep = (step: Step): SolutionLine[] => [
    ...commandsOf(step.setup ?? []),
    ...step.solve.flatMap(asSwitches),
    ...step.checks.filter(({ mode }) => mode !== 'edge').flatMap(commandsFor),
  ];
  return lastSwitches([...commandsOf(setup), ...steps.flatMap(ofStep)], cluster);
}

/** What is still off once an open step has been solved, as `component etcd`, `node worker-1` or `clock`. */
export function intendedOutages(
  { setup, steps, faults }: Pick<Chapter, 'setup' | 'steps' | 'faults'>,
  views: readonly Pick<StepView, 'id' | 'state' | 'isActive'>[],
  cluster: Pick<Cluster, 'capability'>,
): string[] {
  const viewOf = (step: Step) => views.find(({ id }) => id === step.id);
  return steps.flatMap((open, index) => {
    if (!viewOf(open)?.isActive) return [];
    // Also those that were skipped: the open step was written for the cluster that their solutions leave.
    const earlier = steps.slice(0, index).filter((step) => viewOf(step)?.state !== 'open');
    const lasting = faults.filter(({ id, repairedByLearner }) => open.faults.includes(id) && !repairedByLearner);
    const lines = [
      ...commandsOf(setup),
      ...earlier.flatMap((step) => [...commandsOf(step.setup ?? []), ...step.solve]),
      ...commandsOf([...(open.setup ?? []), ...lasting.flatMap(({ inject }) => inject)]),
      ...open.solve,
    ];
    const last = lastSwitches(lines, cluster);
    return [...last.keys()].filter((subject) => last.get(subject));
  });
}
