// What the check `manifests` tells the learner.
import { posix } from 'node:path';
import { stringify } from 'yaml';
import { isKustomizationName } from '../../base/real-programs/kustomization.ts';
import { asStandardYaml } from '../../base/yaml/read-manifest-file.ts';
import { ClusterSchemas } from '../../explain/schemas/cluster-schemas.ts';
import { findProblemsAtCause } from '../../manifest/cause.ts';
import type { CheckContext } from '../checks/check.ts';
import type { Copies } from './copies.ts';
import { isLeftOut, pathInWords, valueAt, type Difference } from './field-differences.ts';
import { keyOf, type Definition, type Unreadable } from './read-manifests.ts';
import { remembered } from './remembered.ts';

const LONGEST_VALUE = 90;

/** A backtick or a line break in the learner's text would end the code early. */
export const code = (text: string): string => `\`${text.replaceAll('`', "'").replaceAll(/\s+/g, ' ')}\``;

/** `Service/db` in a sentence. */
export const subjectOf = (key: string): string => key.replace(/\/(.*)/s, (_, name: string) => ` ${code(name)}`);

/** The first problem that the editor marks in a file, with its line. */
export function editorMessage(file: string, written: string, context: CheckContext): Promise<string | undefined> {
  return remembered(context, `problems ${file}`, written, async () => {
    // The editor also marks spellings that kubectl accepts.
    const text = asStandardYaml(written);
    const schemas = remembered(context, 'schemas', '', () => new ClusterSchemas(() => context.cluster.client));
    const problems = (await findProblemsAtCause(text, schemas)).filter(({ isRepeatedKey }) => !isRepeatedKey);
    const problem = problems.find(({ severity }) => severity === 'error') ?? problems[0];
    return problem && `${code(file)}, line ${text.slice(0, problem.from).split('\n').length}: ${problem.message}`;
  });
}

function shown(value: unknown): string {
  const text = stringify(value, { collectionStyle: 'flow', lineWidth: 0, blockQuote: false }).replaceAll(/\s+/g, ' ');
  return text.length > LONGEST_VALUE ? `${text.slice(0, LONGEST_VALUE)}…` : text.trim();
}

export const differsFromCluster = (file: string): string => `${code(file)} differs from the cluster.`;

export function differenceInWords({ file, object }: Definition, difference: Difference): string {
  const { path, inFile, inCluster } = difference;
  const [source, subject, field] = [code(file), subjectOf(keyOf(object)), pathInWords(path)];
  // A Secret's values stay off the screen.
  const isSecret = object.kind === 'Secret' && path[0] === 'data';
  const setting = (value: unknown): string => code(isSecret ? field : `${field}: ${shown(value)}`);
  if (inFile === undefined || inFile === null)
    return `In the cluster, ${subject} has ${setting(inCluster)}, but ${source} does not.`;
  if (isLeftOut(object, difference)) {
    const actual =
      inCluster === undefined
        ? 'The cluster does not have it. Add it to the file, and apply that'
        : `In the cluster it is ${code(shown(inCluster))}`;
    return `In ${source}, ${subject} leaves out ${code(field)}, which makes it ${code(shown(inFile))}. ${actual}.`;
  }
  // The server fills a map or a list with its defaults.
  const written = typeof inFile === 'object' ? valueAt(object, path) : inFile;
  if (inCluster === undefined) return `In ${source}, ${subject} has ${setting(written)}, but the cluster does not.`;
  if (isSecret) return `In ${source}, ${subject} has another value for ${code(field)} than in the cluster.`;
  return `In ${source}, ${subject} has ${setting(written)}. In the cluster it is ${code(shown(inCluster))}.`;
}

/** What to do about a field that `kubectl apply` keeps. */
export function leftoverRemedy({ file, object }: Definition, namespace: string, mayReplace: boolean): string {
  const word = (text: string): string => (/^[\w./-]+$/.test(text) ? text : `"${text}"`);
  const source = isKustomizationName(posix.basename(file)) ? `-k ${word(posix.dirname(file))}` : `-f ${word(file)}`;
  // Without --save-config, the next apply would not know what the file had.
  const command = mayReplace
    ? `kubectl replace ${source} --save-config`
    : `kubectl edit ${object.kind.toLowerCase()} ${object.metadata.name}`;
  const removal = code(namespace === 'default' ? command : `${command} -n ${namespace}`);
  return `Applying the file again will not help: \`kubectl apply\` keeps a field that an earlier command left behind. Add the field to the file if you want it, or remove it with ${removal}.`;
}

/** A remark on the files that were saved from `kubectl get`, which agree with the cluster but cannot be kept so. */
export function exportedInWords(definitions: readonly Definition[]): string | undefined {
  const exported = definitions.filter(({ object }) => object.metadata.resourceVersion);
  const [first, ...others] = new Set(exported.map(({ file }) => file));
  if (first === undefined) return undefined;
  const rest = others.length > 0 ? ` Do the same in ${others.map(code).join(', ')}.` : '';
  return `${code(first)} has a \`resourceVersion\`, so applying it fails with a Conflict once the object has changed. Remove \`metadata.resourceVersion\` and \`metadata.uid\` from a manifest that you keep.${rest}`;
}

export function copiesInWords({ earlier, winner }: Copies): string {
  const subject = subjectOf(keyOf(winner.object));
  if (earlier.file === winner.file)
    return `${code(winner.file)} defines ${subject} twice, and differently. kubectl applies both, so the later one wins. Keep only one.`;
  return `${code(earlier.file)} and ${code(winner.file)} define ${subject} differently. kubectl applies a folder in the order of the names, so ${code(winner.file)} wins. Keep one definition, and move the other out of the folder.`;
}

export const unservedKind = ({ file, object: { kind, apiVersion } }: Definition): string =>
  `${code(file)}: this cluster has no kind ${kind} in ${apiVersion}.`;

export const cannotRead = ({ file, reason }: Unreadable): string => `${code(file)} cannot be read: ${reason}.`;
