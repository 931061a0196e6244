import { kindWord, shellWord } from '../../../contracts/explain/kubectl.ts';
import type { Deployment } from '../../../contracts/k8s/index.ts';
import { replace, type Failure, type Rule } from '../failure.ts';
import { helpAtLine } from '../manifest-sources.ts';
import { mention, objectNamed, targetOf, workloadOf } from '../targets.ts';

/** Deletes the object and creates it again from the file. */
function recreate(failure: Failure): string | undefined {
  const file = failure.flag('filename')?.value ?? /changes has been stored to "(.+)"/.exec(failure.output)?.[1];
  return file && file !== '-' ? `kubectl replace --force -f ${shellWord(file)}${failure.namespaceFlag()}` : undefined;
}

/** kubectl set changes a workload's template just as it would a Pod. */
function onWorkload(failure: Failure, kind: string, name: string): string {
  const target = failure.call.command.startsWith('set ') ? targetOf(failure) : undefined;
  if (!target) return `kubectl edit ${mention(failure, kind, name)}`;
  return failure.edited(replace(target.typeWord ?? target.nameWord, `${kindWord(kind)}/${name}`, target.nameWord));
}

function hasOtherErrors({ output }: Failure): boolean {
  const entries = output.match(/^\* .*/gm) ?? [];
  return entries.some((entry) => !/immutable|may not change|cannot change|: Forbidden: /.test(entry));
}

function storedSelector(failure: Failure, kind: string, name: string): string {
  const { spec } = (objectNamed(failure, name, [kind]) ?? {}) as Deployment;
  const labels = Object.entries(spec?.selector?.matchLabels ?? {}).map((pair) => pair.join('='));
  return labels.length > 0 && !spec?.selector?.matchExpressions ? `, and in the cluster it is ${labels.join(',')}` : '';
}

export const immutable: Rule[] = [
  {
    when: /pod updates may not change fields/,
    program: 'kubectl',
    topic: 'field-is-immutable',
    mayBeIntended: true,
    explain(failure) {
      const said = 'The spec of an existing Pod is immutable, except for a few fields such as its images.';
      const name = /Pod "(.+?)" is invalid/.exec(failure.output)?.[1] ?? '';
      const workload = workloadOf(failure, name);
      if (hasOtherErrors(failure)) return undefined;
      if (!workload?.kind)
        return {
          explanation: `${said} ${recreate(failure) ? 'Use kubectl replace --force, which deletes the Pod and creates it again' : 'Delete the Pod and create it again'}.`,
          fix: recreate(failure),
        };
      return {
        explanation: `${said} Change the Pod template of ${workload.kind} ${workload.metadata.name}, which then replaces its Pods.`,
        fix: onWorkload(failure, workload.kind, workload.metadata.name),
      };
    },
  },
  {
    when: /(\w+)(?:\.[\w.]+)? "([^"]+)" is invalid:[^]*?([\w.[\]]+): (?:Invalid value|Forbidden): .*(?:field is immutable|is immutable after creation|may not change once set|cannot change roleRef|updates to statefulset spec)/,
    program: 'kubectl',
    topic: 'field-is-immutable',
    mayBeIntended: true,
    explain(failure, kind, name, field) {
      // With a further error, kubectl replace --force would delete the object and then fail to create it.
      if (hasOtherErrors(failure)) return undefined;
      const holdsData = /^PersistentVolume/.test(kind);
      return {
        explanation: `The field ${field} of ${kind} ${name} is immutable${field === 'spec.selector' ? storedSelector(failure, kind, name) : ''}. Undo that change, or ${holdsData || !recreate(failure) ? 'delete the object and create it again' : 'use kubectl replace --force, which deletes the object and creates it again'}${holdsData ? ', which can lose its data' : ''}.`,
        fix: holdsData ? undefined : recreate(failure),
      };
    },
  },
  {
    when: /the object has been modified; please apply your changes to the latest version/,
    program: 'kubectl',
    topic: 'conflict',
    mayBeIntended: true,
    explain: (failure) =>
      failure.flag('filename')
        ? helpAtLine(
            failure,
            /^ +resourceVersion:/m,
            'This file is a copy of a stored object, which has changed since. Remove its resourceVersion line, and run the command again.',
          )
        : { explanation: 'Something else changed the object at the same time. Run the command again.' },
  },
  {
    when: /Apply failed with \d+ conflicts?: conflicts? with "(.+?)"/,
    program: 'kubectl',
    topic: 'conflict',
    mayBeIntended: true,
    explain: (_, manager) => ({
      explanation: `${manager} manages a field that this file changes. Remove the field from the file, or take it over with --force-conflicts.`,
    }),
  },
];
