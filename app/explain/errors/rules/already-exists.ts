import type { Deployment, KubeObject, Pod, Service } from '../../../contracts/k8s/index.ts';
import { findKind } from '../../objects/kinds.ts';
import { replace, type Failure, type Rule } from '../failure.ts';
import { mention, objectNamed } from '../targets.ts';

/** What the existing object has in place of the command's image or port. */
function differenceFrom(failure: Failure, existing: KubeObject | undefined): string | undefined {
  const { spec } = (existing ?? {}) as Deployment & Pod & Service;
  const [flag, actual] =
    existing?.kind === 'Service'
      ? ['port', spec?.ports?.[0]?.port]
      : ['image', (spec?.template?.spec ?? spec)?.containers?.[0]?.image];
  const wanted = failure.flag(flag)?.value;
  return wanted && actual && wanted !== String(actual) ? `${flag} ${actual}` : undefined;
}

export const alreadyExists: Rule[] = [
  {
    when: /(object is being deleted: )?([\w.]+) "([^"]+)" already exists/,
    program: 'kubectl',
    topic: 'already-exists',
    explain(failure, isDeleting, resource, name) {
      const kind = findKind(failure.around.kinds, resource)?.kind ?? resource;
      const [verb] = failure.call.commandWords;
      if (isDeleting)
        return { explanation: `The old ${kind} ${name} is still being deleted. Try again when it is gone.` };
      if (verb?.text === 'create' && failure.flag('filename'))
        return {
          explanation: `${kind} ${name} already exists, and kubectl create is only for new objects. kubectl apply also updates existing ones.`,
          fix: failure.edited(replace(verb, 'apply')),
        };
      // Deleting these takes other objects or data with it.
      const next = /^(Namespace|PersistentVolume|Node|CustomResourceDefinition)/.test(kind)
        ? undefined
        : `kubectl delete ${mention(failure, kind, name)}`;
      const difference = differenceFrom(failure, objectNamed(failure, name, [kind]));
      if (difference)
        return {
          explanation: `${kind} ${name} already exists, with ${difference}. Delete it, then run this command again.`,
          fix: next,
        };
      const rename = failure.call.command === 'expose' ? 'another name with --name' : 'another name';
      return {
        explanation: `${kind} ${name} already exists. Keep using it, ${next ? `choose ${rename}, or delete it to start again` : `or choose ${rename}`}.`,
        fix: next,
      };
    },
  },
];
