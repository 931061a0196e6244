import { namespaceIn, type Command } from '../command/command.ts';
import type { Advice } from './rule.ts';

/** A tutorial's step, and Orrery's way to do it. In a fix, `$1` is the pattern's group. */
const STEPS: readonly (readonly [RegExp, string, string?])[] = [
  [/^service (?!list\b)(?:-\S+ )*(\w\S*)/, 'lab http fetches the page of a Service.', 'lab http service/$1'],
  [/^(service|tunnel)\b/, 'lab http service/NAME reaches a Service, with no tunnel.', 'kubectl get services -A'],
  [/^ip\b/, "lab http ADDRESS:PORT reaches a node port at a node's address.", 'kubectl get nodes -o wide'],
  [/^addons\b/, 'a cluster gets its add-ons when it is created. Look for their Pods.', 'kubectl get pods -A'],
  [/^dashboard\b/, 'the Cluster and Objects tabs show what runs.'],
  [/^(image|cache|\w+-env)\b/, 'lab image builds your images and loads them on every node.', 'lab help image'],
  [/^ssh\b/, 'lab shell NODE opens a shell on a node.', 'kubectl get nodes'],
  [/^mount\b/, 'nodes cannot mount your folders. Put the files in a ConfigMap or an image.'],
  [/^kubectl (?:-- )?(.+)/, 'kubectl is already set up.', 'kubectl $1'],
  [/^(stop|delete|pause)\b/, 'it manages its cluster itself, so skip this step.'],
  [/^/, 'its cluster is already running.', 'kubectl get nodes'],
];

export function withoutMinikube({ args }: Command): Advice {
  const words = args.map(({ raw }) => ` ${raw}`).join('');
  // Those of its flags that take a value. kubectl's own come after the dashes.
  const step = words.replace(/(?<! -- .*) (-n|--namespace|-p|--profile)[ =]\S+/g, '').trim();
  const [pattern, remark, template] = STEPS.find(([one]) => one.test(step))!;
  const namespace = template?.includes('$1') && !step.includes(' -- ') ? namespaceIn(words) : undefined;
  const fix = template?.replace('$1', () => pattern.exec(step)![1]!).concat(namespace ? ` -n ${namespace}` : '');
  return { explanation: `Orrery needs no minikube: ${remark}`, fix };
}
