import type { CheckSpecs } from '../../contracts/lab/index.ts';
import { missingFile } from '../findings/misplaced-file.ts';
import { parseDocuments } from '../host-files.ts';
import { readLearnerFiles, readOnNode } from '../learner-files.ts';
import type { CheckContext, CheckType } from './check.ts';
import { judgeCondition } from './condition.ts';

function read({ node, path }: CheckSpecs['file'], context: CheckContext): string[] {
  const found = node === undefined ? readLearnerFiles(context, path) : readOnNode(context.cluster, node, path);
  return found.map(([, text]) => text);
}

/** An expression over a file's `text`, `lines`, `words` and YAML or JSON `documents` is true. */
export const file: CheckType<'file'> = {
  kind: 'file',
  async run(spec, context) {
    const texts = read(spec, context);
    const expected = spec.node === undefined ? spec.path : `${spec.path} on ${spec.node}`;
    if (texts.length === 0 && context.wantsFindings) return missingFile(spec.path, spec.node, context);
    if (texts.length === 0) return { passed: false, expected, observed: 'there is no such file' };
    const text = texts.join('\n');
    const lines = text.split('\n').flatMap((line) => line.trim() || []);
    const words = lines.flatMap((line) => line.split(/\s+/));
    const documents = spec.cel.includes('documents') ? texts.flatMap(parseDocuments) : [];
    const result = await judgeCondition(spec.cel, context, {
      name: spec.path,
      variables: { text, lines, words, documents },
    });
    if (result.passed || lines.length > 0 || !context.wantsFindings) return result;
    return { ...result, observed: `${expected} is empty`, hasNothingToJudge: true };
  },
};
