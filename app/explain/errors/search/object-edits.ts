import { closest } from '../../../base/text/similar.ts';
import { kindWord } from '../../../shared/kubectl.ts';
import type { KubeObject } from '../../../contracts/k8s/index.ts';
import { insertBefore, replace, type Change, type Command } from '../command/command.ts';
import { MANIFEST } from '../command/files.ts';
import {
  containerNames,
  failingContainer,
  namesOf,
  objectNamed,
  objectsHere,
  objectsOf,
  POD_VERBS,
  podsOf,
  workloadByPodName,
  WORKLOADS,
  type Target,
} from '../command/targets.ts';
import { withArticle } from '../wording.ts';
import { kindsFor } from './arguments.ts';
import { describe } from './describe.ts';
import { respelled, type Edit } from './proposal.ts';

/** Names another object in the target's place, in the same form. */
function retargeted(command: Command, { word, typeWord }: Target, { kind = '', metadata }: KubeObject): Change[] {
  const name = command.quote(metadata.name);
  if (typeWord) return [replace(typeWord, kindWord(kind)), replace(word, name)];
  return [replace(word, kind === 'Pod' && POD_VERBS.test(command.verb) ? name : `${kindWord(kind)}/${name}`)];
}

/** An object of the kind that was typed has nearly that name. A Pod's name always begins with its workload's. */
function hasNearName(kind: string, name: string, names: readonly string[]): boolean {
  if (closest(name, names)) return true;
  return kind !== 'Pod' && names.some((one) => `-${one}-`.includes(`-${name}-`) || one.startsWith(name));
}

const titleOf = ({ kind, metadata }: KubeObject): string => `${kind} ${metadata.name}`;

/** Edits that look in the cluster for the object that was meant. */
export const OBJECT_EDITS: Readonly<Record<string, Edit>> = {
  'other-namespace'(command, problem) {
    const all = problem.type === 'extra-argument' ? command.flag('all-namespaces') : undefined;
    const kind =
      problem.type === 'missing-object'
        ? problem.target.kind
        : all && command.kindOf(command.args[0]?.text.split('/')[0])?.kind;
    const name = problem.text.replace(/.*\//, '');
    const namespace =
      kind && objectsOf(command, kind).find(({ metadata }) => metadata.name === name)?.metadata.namespace;
    if (!namespace) return [];
    const reason = all ? 'and a name cannot be used with -A' : `and this command looked in ${command.namespace}`;
    const line = command.edited(all ? replace(all.word, `-n ${namespace}`) : command.useNamespace(namespace));
    return [
      {
        line,
        why: `${kind === 'release' ? 'Release' : kind} ${name} is in namespace ${namespace}, ${reason}.`,
        cost: 1,
        isPlain: true,
      },
    ];
  },

  /** `kubectl logs web`, where web is a Deployment, or `web-…` is a Pod that it has replaced. */
  'pod-of-workload'(command, problem) {
    if (!('target' in problem) || problem.type === 'missing-container' || command.tool === 'lab') return [];
    const { kind, name, word } = problem.target;
    if (/^(expose|(auto)?scale|set|rollout)/.test(command.verb) || (kind !== 'Pod' && problem.type !== 'wrong-kind'))
      return [];
    const workloads = WORKLOADS.flatMap((one) => objectsOf(command, one));
    const isHere = ({ metadata }: KubeObject): boolean => metadata.namespace === command.namespace;
    const named = workloads.filter(({ metadata }) => metadata.name === name);
    const similar = closest(name, namesOf(objectsHere(command, 'Deployment')));
    const workload =
      named.find(isHere) ??
      named[0] ??
      workloadByPodName(command, name) ??
      objectNamed(command, similar ?? '', WORKLOADS);
    const pod = podsOf(command, workload)[0]?.metadata;
    if (!workload || !pod) return [];
    const place = isHere(workload) ? '' : ` in namespace ${pod.namespace}`;
    const why = named[0]
      ? `${name} is ${withArticle(workload.kind!)}${place}. Its Pods have longer names, which kubectl get pods lists.`
      : `There is no Pod ${name}. Each Pod of ${titleOf(workload)} gets a new name, such as ${pod.name}.`;
    const rename = kind === 'Pod' ? respelled(command, problem, pod.name) : replace(word, pod.name);
    const line = command.edited(rename, !isHere(workload) && command.useNamespace(pod.namespace!));
    return [{ line, why, cost: named[0] ? 1.5 : 2.5, isPlain: !!named[0] }];
  },

  'other-kind'(command, problem) {
    if (problem.type !== 'missing-object' && problem.type !== 'wrong-kind') return [];
    const { kind, name } = problem.target;
    // A Service that is missing was usually never created, and a namespace is no object of its own to a beginner.
    if (kind === 'release' || (problem.type === 'missing-object' && kind === 'Service' && command.verb !== 'expose'))
      return [];
    if (problem.type === 'missing-object' && hasNearName(kind, name, problem.choices?.() ?? [])) return [];
    const kinds = kindsFor(command).filter((one) => one !== kind && one !== 'Namespace');
    const other =
      objectNamed(command, name, kinds) ??
      (kind === 'Pod' && problem.type === 'missing-object' ? undefined : workloadByPodName(command, name));
    if (!other?.kind) return [];
    const why =
      other.metadata.name !== name
        ? `${name} is the name of a Pod of ${titleOf(other)}.`
        : problem.type === 'wrong-kind'
          ? describe(command, problem).what
          : `There is no ${kind} ${name}, but there is ${withArticle(other.kind)} of that name.`;
    return [{ line: command.edited(...retargeted(command, problem.target, other)), why }];
  },

  /** `kubectl describe web`, `kubectl delete app web`, `kubectl explain web.spec` */
  'add-kind'(command, { type, word, text }) {
    if (type !== 'unknown-kind' || !command.args.includes(word)) return [];
    const kinds = [...kindsFor(command)];
    const [own, next] = [text, command.argAfter(word)?.text ?? ''].map((name) => objectNamed(command, name, kinds));
    const { kind, metadata } = own ?? next ?? {};
    if (!kind || word.text.includes('/')) return [];
    const said = `${metadata?.name} is ${withArticle(kind)}.`;
    if (!own)
      return [
        {
          line: command.edited(replace(word, kindWord(kind))),
          why: `There is no resource type ${text}. ${said}`,
          cost: 3,
        },
      ];
    if (command.verb === 'explain')
      return [
        {
          line: command.edited(replace(word, word.raw.replace(text, kindWord(kind)))),
          why: `${said} kubectl explain describes a kind, not one object.`,
        },
      ];
    if (word.text !== text) return [];
    const change =
      command.tool === 'lab' ? replace(word, `${kindWord(kind)}/${word.raw}`) : insertBefore(word, kindWord(kind));
    return [
      {
        line: command.edited(change),
        why: `${said} ${command.name} needs the kind before the name.`,
        cost: 1.9,
        isPlain: !command.kindOf(command.argAfter(word)?.text),
      },
    ];
  },

  /** `kubectl logs sidecar`, `kubectl logs web/sidecar`, `kubectl logs web -c nope` */
  container(command, problem) {
    const { type, word, text } = problem;
    const failing = type === 'missing-container' && command.verb === 'logs' && failingContainer(command);
    if (failing) {
      const why = `${describe(command, problem).what} Container ${failing} exited with an error.`;
      return [{ line: command.edited(respelled(command, problem, failing)), why, cost: 3 }];
    }
    if (!/^(missing-object|unknown-kind)$/.test(type) || !/^(logs|exec|attach)$/.test(command.verb)) return [];
    const [name = '', owner] = word.text.split('/').reverse();
    const pods = objectsHere(command, 'Pod').filter(
      (pod) => containerNames(pod).includes(name) && pod.metadata.name.startsWith(owner ?? ''),
    );
    const owners = new Set(pods.map(({ metadata }) => metadata.ownerReferences?.[0]?.uid ?? metadata.uid));
    if (owners.size !== 1 || (owner ?? name) !== text) return [];
    const pod = pods[0]!.metadata.name;
    return [
      {
        line: command.edited(replace(word, `${pod} -c ${name}`)),
        why: `${name} is a container of Pod ${pod}. Name the Pod, then the container after -c.`,
      },
    ];
  },

  /** `kubectl get service web.shop`, `kubectl get pod shop/web`, `kubectl edit web.yaml` */
  'bare-name'(command, { word }) {
    const [, before = '', dotted, suffix = ''] = /^([a-z][\w-]*)(?:(\.)|\/)([\w-]+)(?:\.svc.*)?$/.exec(word.text) ?? [];
    const [name, namespace] = dotted ? [before, suffix] : [suffix, before];
    if (MANIFEST.test(word.text) && !command.around.files.exists(word.text) && objectNamed(command, name))
      return [
        {
          line: command.edited(replace(word, name)),
          why: `There is no file ${word.text} here, but the cluster has an object named ${name}.`,
        },
      ];
    if (!command.args.includes(word) || !objectNamed(command, namespace, ['Namespace'])) return [];
    const line = command.edited(
      replace(word, name),
      namespace !== command.namespace && command.useNamespace(namespace),
    );
    return [{ line, why: `The name of an object does not include its namespace, so it is only ${name}.` }];
  },
};
