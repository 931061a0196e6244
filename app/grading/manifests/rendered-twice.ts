// Finds an object that a Helm chart renders in two ways.
import { isDeepStrictEqual } from 'node:util';
import { readYamlDocuments } from '../../base/yaml/read-yaml.ts';
import { valueAt } from './field-differences.ts';
import { byObject, definitionsIn, keyOf } from './read-manifests.ts';
import { code, subjectOf } from './words.ts';

/** `helm template` names the template above each document, below the name of the chart. */
const SOURCE = /^---\n# Source: [^/\n]+\/(.*)\n/m;

/** @param output of `helm template`, which prints the objects in the order in which an upgrade applies them */
export function renderedTwice(output: string, chartFolder: string): string | undefined {
  const [, ...parts] = output.split(SOURCE);
  const definitions = parts
    .flatMap((text, index) =>
      index % 2 ? definitionsIn(`${chartFolder}/${parts[index - 1]}`, readYamlDocuments(text)) : [],
    )
    // A hook may stand in for an object until the release has it.
    .filter(({ object }) => !valueAt(object, ['metadata', 'annotations', 'helm.sh/hook']));
  for (const copies of byObject(definitions, '')) {
    const winner = copies.at(-1)!;
    const earlier = copies.find(({ object }) => !isDeepStrictEqual(object, winner.object));
    if (!earlier) continue;
    const subject = subjectOf(keyOf(winner.object));
    if (earlier.file === winner.file)
      return `${code(winner.file)} renders ${subject} twice, and differently. In an upgrade, the later one wins. Keep only one.`;
    return `${code(earlier.file)} and ${code(winner.file)} render ${subject} differently. Helm renders the files in \`templates\` whatever their extension, and in an upgrade ${code(winner.file)} wins. Keep one, and move the other out of the chart.`;
  }
  return undefined;
}
