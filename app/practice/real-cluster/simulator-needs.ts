// Whether a task runs on kind follows from what it uses, so a new task needs no list of clusters.
import type { Task } from '../../contracts/lab/task.ts';
import { readsWrites } from '../../grading/checks/writes.ts';
import { drawTask } from '../tasks/draw.ts';
import type { TaskFile } from '../tasks/task-file.ts';

interface Need {
  /** One sentence for the learner. */
  readonly why: string;
  /** @param text the set-up, checks and solution as JSON */
  isUsed(task: Task, text: string): boolean;
}

const mentions =
  (pattern: RegExp): Need['isUsed'] =>
  (_, text) =>
    pattern.test(text);

const NEEDS: readonly Need[] = [
  { why: 'It needs three etcd members.', isUsed: ({ cluster }) => (cluster.etcdMembers ?? 1) > 1 },
  { why: 'It needs several control plane nodes.', isUsed: ({ cluster }) => (cluster.controlPlanes ?? 1) > 1 },
  { why: 'It needs zones.', isUsed: ({ cluster }) => cluster.zones !== undefined },
  {
    why: 'It needs an Ingress or Gateway controller.',
    isUsed: mentions(/orrery-gateway|gateway\.networking\.k8s\.io|ingressClassName/),
  },
  { why: 'It needs a cloud provider.', isUsed: mentions(/"node":"internet"|\.orrery\.internal|cloud-disk/) },
  { why: 'It needs metrics-server.', isUsed: mentions(/kubectl top|metrics-server/) },
  { why: 'It needs nodes of a known size.', isUsed: mentions(/requests: \{ cpu: \d{4}m/) },
  {
    why: 'It changes files or services on a node, which Orrery cannot undo on kind.',
    isUsed: ({ setup, checks, constraints, solve = [] }) =>
      setup.some((action) => action['node.run']) ||
      [...checks, ...constraints].some(({ onNode, file }) => onNode ?? file?.node) ||
      solve.some((line) => (typeof line === 'string' ? /^ssh /.test(line) : 'node' in line)),
  },
  {
    why: 'It gives points for how a change was made, which Orrery does not record on kind.',
    isUsed: ({ checks }) => checks.some(readsWrites),
  },
  {
    why: 'It changes an add-on that everything else in the cluster depends on.',
    isUsed: ({ targets = [] }) => targets.some((key) => key.includes(' kube-system/')),
  },
];

const known = new WeakMap<TaskFile, string | undefined>();

/** Why one of the task's variants cannot run on kind. Undefined: all can. */
export function whySimulatorOnly(file: TaskFile): string | undefined {
  if (!known.has(file)) known.set(file, firstNeed(file)?.why);
  return known.get(file);
}

/** Such a task runs on a kind cluster only if `probePolicies` finds that it enforces them. */
export const usesPolicies = (file: TaskFile): boolean =>
  variantsOf(file).some(({ text }) => /networkpolic/i.test(text));

function firstNeed(file: TaskFile): Need | undefined {
  const variants = variantsOf(file);
  return NEEDS.find((need) => variants.some(({ task, text }) => need.isUsed(task, text)));
}

function variantsOf(file: TaskFile): { task: Task; text: string }[] {
  return Array.from({ length: Math.max(1, file.choices.variants.length) }, (_, seed) => {
    const { task, setup: filled } = drawTask(file, seed);
    const { manifests } = filled;
    const { files, setup, checks, constraints, solve } = task;
    return { task, text: JSON.stringify({ manifests, files, setup, checks, constraints, solve }) };
  });
}
