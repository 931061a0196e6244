// Reads a pipeline's YAML. The parser's own messages name neither the cause of a mistake nor, at the top, its line.
import { decodeText } from '../../../base/text/text-format.ts';
import { readYaml, YamlError } from '../../../base/yaml/read-yaml.ts';
import { mistypedLine, noBreakSpace, type TextMistake } from '../../../manifest/text-mistakes.ts';

const errorAt = (text: string, { offset, message }: TextMistake): Error =>
  new Error(`line ${text.slice(0, offset).split('\n').length}: ${message}`);

function textOf(source: string | Uint8Array): string {
  const bytes = Buffer.from(source);
  const decoded = decodeText(bytes);
  if (decoded) return decoded.text;
  const offset = Math.max(0, String(bytes).indexOf('\uFFFD'));
  throw errorAt(String(bytes), { offset, message: 'This is neither UTF-8 nor UTF-16. Save the file as UTF-8.' });
}

function commandWithoutDash(text: string): TextMistake | undefined {
  const offset = text.search(/^ *-?kubectl /m);
  return offset < 0 ? undefined : { offset, message: 'A command starts with a dash and a space: "- kubectl".' };
}

export function pipelineValue(source: string | Uint8Array): unknown {
  const text = textOf(source);
  try {
    const { value, duplicates } = readYaml(text);
    if (duplicates[0]) throw new Error(`line ${duplicates[0].line}: ${duplicates[0].key} appears twice`);
    if (value === undefined) throw new Error('the file is empty. Write serviceAccount and steps into it, and save it');
    if (typeof value !== 'object' || Array.isArray(value))
      throw new YamlError('A pipeline has the fields serviceAccount and steps, each written as "key: value".');
    return value;
  } catch (error) {
    if (!(error instanceof YamlError)) throw error;
    const mistake = commandWithoutDash(text) ?? mistypedLine(text);
    if (mistake) throw errorAt(text, mistake);
    throw /^line \d/.test(error.message) ? error : errorAt(text, { offset: 0, message: error.message });
  }
}

/** For a field that is wrong, in YAML that parses. */
export function fieldError(source: string | Uint8Array, field: string, message: string): Error {
  const text = textOf(source);
  const hidden = noBreakSpace(text);
  if (hidden) return errorAt(text, hidden);
  const offset = `\n${text}`.indexOf(`\n${field}:`);
  return offset < 0 ? new Error(message) : errorAt(text, { offset, message });
}
