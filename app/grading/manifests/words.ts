// What the check `manifests` tells the learner.
import { stringify } from 'yaml';
import { ClusterSchemas } from '../../explain/schemas/cluster-schemas.ts';
import { findProblemsAtCause } from '../../manifest/cause.ts';
import type { CheckContext } from '../checks/check.ts';
import { pathInWords, valueAt, type Difference } from './field-differences.ts';
import { keyOf, type Definition, type Unreadable } from './read-manifests.ts';
import { remembered } from './remembered.ts';

const LONGEST_VALUE = 90;

/** A backtick or a line break in the learner's text would end the code early. */
export const code = (text: string): string => `\`${text.replaceAll('`', "'").replaceAll(/\s+/g, ' ')}\``;

/** `Service/db` in a sentence. */
export const subjectOf = (key: string): string => key.replace(/\/(.*)/s, (_, name: string) => ` ${code(name)}`);

/** The first problem that the editor marks in a file, with its line. */
export function editorMessage(file: string, text: string, context: CheckContext): Promise<string | undefined> {
  return remembered(context, `problems ${file}`, text, async () => {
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

export function differenceInWords({ file, object }: Definition, { path, inFile, inCluster }: Difference): string {
  const [source, subject, field] = [code(file), subjectOf(keyOf(object)), pathInWords(path)];
  // A Secret's values stay off the screen.
  const isSecret = object.kind === 'Secret' && path[0] === 'data';
  const setting = (value: unknown): string => code(isSecret ? field : `${field}: ${shown(value)}`);
  if (inFile === undefined) return `In the cluster, ${subject} has ${setting(inCluster)}, but ${source} does not.`;
  if (inCluster === undefined) return `In ${source}, ${subject} has ${setting(inFile)}, but the cluster does not.`;
  if (isSecret) return `In ${source}, ${subject} has another value for ${code(field)} than in the cluster.`;
  const written =
    valueAt(object, path) === undefined
      ? `leaves out ${code(field)}, which makes it ${code(shown(inFile))}`
      : `has ${setting(inFile)}`;
  return `In ${source}, ${subject} ${written}. In the cluster it is ${code(shown(inCluster))}.`;
}

export const cannotRead = ({ file, reason }: Unreadable): string => `${code(file)} cannot be read: ${reason}.`;
