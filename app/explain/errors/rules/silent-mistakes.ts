import { closest } from '../../../base/text/similar.ts';
import { shellWord } from '../../../contracts/explain/kubectl.ts';
import { findKind } from '../../objects/kinds.ts';
import { removeFlag, replaceValue, type Failure, type Rule } from '../failure.ts';
import { repositoryOf, USUAL_IMAGES } from '../images.ts';
import { mention } from '../targets.ts';

/** The manifest that the line's output is redirected to. */
function savedTo({ line }: Failure): string | undefined {
  return /(?<![\d>])> *([\w./-]+\.ya?ml) *$/.exec(line)?.[1];
}

const CREATES = /^(create \w.*|run|expose)$/;

/** Commands that succeed, but do something other than what their form suggests. */
const rules: Rule[] = [
  {
    when: /^\s*$/,
    typed: />/,
    explain(failure) {
      const file = savedTo(failure);
      if (!file || !CREATES.test(failure.call.command) || failure.call.command === 'create token') return undefined;
      const isDryRun = !!failure.flag('dry-run');
      const hasFormat = !!failure.flag('output');
      if (isDryRun && hasFormat) return undefined;
      if (isDryRun)
        return {
          explanation: `Without -o yaml, ${file} holds only kubectl's message, not a manifest.`,
          fix: failure.edited(failure.append('-o yaml')),
        };
      const content = hasFormat ? 'the stored object, with fields that the cluster added' : "only kubectl's message";
      return {
        explanation: `Without --dry-run=client, kubectl created the object in the cluster, and ${file} holds ${content}. For a plain manifest, generate it again.`,
        fix: failure.edited(failure.append(hasFormat ? '--dry-run=client' : '--dry-run=client -o yaml')),
      };
    },
  },
  {
    when: /^/,
    typed: /\s(-l|--selector).*\s(-l|--selector)/,
    explain(failure) {
      const flags = failure.call.flags.filter(({ name, value }) => name === 'selector' && value);
      const [first, ...later] = flags;
      if (!first || later.length === 0 || /^error/im.test(failure.output)) return undefined;
      const joined = flags.map(({ value }) => value).join(',');
      return {
        explanation: `kubectl used only the last -l, ${later.at(-1)!.value}. To require all labels, join them with commas: -l ${shellWord(joined)}`,
        fix:
          failure.call.command === 'get'
            ? failure.edited(replaceValue(first, joined), ...later.map(removeFlag))
            : undefined,
        topic: 'labels-and-selectors',
      };
    },
  },
  {
    when: /^\S+\/\S+ created$/m,
    typed: /--image/,
    explain(failure) {
      const image = failure.flag('image')?.value ?? '';
      const repository = repositoryOf(image);
      const meant = USUAL_IMAGES.includes(repository) ? undefined : closest(repository, USUAL_IMAGES);
      const [, type = '', name] = /^(\w+)\S*\/(\S+) created$/m.exec(failure.output) ?? [];
      const kind = findKind(failure.around.kinds, type)?.kind;
      const doubt = image.endsWith('.')
        ? 'ends in a dot, which looks like a full stop'
        : meant && `${repository} looks like a misspelling of ${meant}`;
      if (!doubt || !kind || !name) return undefined;
      return {
        explanation: `${kind} ${name} was created, but its image ${doubt}. If so, delete it and create it again.`,
        fix: `kubectl delete ${mention(failure, kind, name)}`,
      };
    },
  },
  {
    when: /^\s*$/,
    typed: /^\S+ set env [^=|>]*$/,
    explain: ({ call: { args, flags } }) =>
      flags.every(({ name }) => name === 'namespace') && !args.some(({ text }) => text.endsWith('-'))
        ? { explanation: 'Nothing changed. Add each variable after the object, as KEY=VALUE.' }
        : undefined,
  },
  {
    when: /^pod\/(deployment|deploy|pod|service) created$/m,
    explain(failure, name) {
      if (failure.call.command !== 'run' || failure.call.args.length < 2) return undefined;
      return {
        explanation: `kubectl run takes no kind, so it created a Pod named "${name}". Delete that. kubectl create deployment creates a Deployment.`,
        fix: `kubectl delete ${mention(failure, 'Pod', name)}`,
      };
    },
  },
  {
    when: /^Warning: resource \S+ is missing the kubectl\.kubernetes\.io\/last-applied-configuration/m,
    explain: ({ output }) =>
      /^(error|The .* is invalid)/im.test(output)
        ? undefined
        : {
            explanation:
              'The file was applied. The warning only says that this object was first created without kubectl apply.',
          },
  },
];

export const silentMistakes: Rule[] = rules.map((rule) => ({ ...rule, program: 'kubectl', explainsSuccess: true }));
