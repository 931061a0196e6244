// A file as `kubectl apply -f` reads it. kubectl cuts it into documents itself, before any YAML parser sees it.
import { readYamlDocuments, YamlError } from './read-yaml.ts';
import { refusedSpelling } from './refused-spelling.ts';
import { inStandardSpelling } from './standard-spelling.ts';

/** The values of all documents that are not empty. @throws YamlError */
export function readManifestFile(text: string): unknown[] {
  const { values, rest } = leadingJson(text.replace(/^\uFEFF/, '').replaceAll('\r\n', '\n'));
  const yaml = asStandardYaml(rest);
  const separator = /(?<=^|\n)---(?![^\S\n]*(?:#|\n|$))/.exec(yaml);
  if (separator) throw errorAt(yaml, separator.index, 'only a comment may follow --- on its line');
  const documents = readYamlDocuments(yaml);
  const refused = refusedSpelling(yaml);
  if (refused) throw errorAt(yaml, refused.offset, refused.reason);
  return [...values, ...documents];
}

/** What kubectl reads of a YAML file, line for line, in a form that any parser reads alike. */
export function asStandardYaml(text: string): string {
  const documents = text.split(/(?<=\n)---[^\S\n]*(?:#.*)?(?:\n|$)/).map((document) =>
    document
      // Files that were joined keep their byte order marks.
      .replace(/^\uFEFF/, '')
      // Three dots end a document, and kubectl skips to the next separator.
      .replace(/(?<=\n)\.\.\.(?:\s[^]*|$)/, onlyLineBreaks),
  );
  return documents.map(inStandardSpelling).join('---\n');
}

const onlyLineBreaks = (text: string): string => text.replaceAll(/[^\n]/g, '');

const errorAt = (text: string, offset: number, reason: string): YamlError =>
  new YamlError(`line ${text.slice(0, offset).split('\n').length}: ${reason}`);

/** JSON objects may follow one another, as `-o json >> FILE` leaves them. What is no JSON is left for YAML. */
function leadingJson(text: string): { values: unknown[]; rest: string } {
  const values: unknown[] = [];
  let end = 0;
  let depth = 0;
  for (const { 0: token, index } of text.matchAll(/"(?:[^"\\\n]|\\.)*"|[{}]/g)) {
    if (token === '{') depth++;
    if (token !== '}' || --depth > 0) continue;
    const value = parseObject(text.slice(end, index + 1));
    if (!value) break;
    values.push(value);
    end = index + 1;
  }
  const rest = text.slice(end);
  return { values, rest: end > 0 && rest.trim() === '' ? '' : onlyLineBreaks(text.slice(0, end)) + rest };
}

function parseObject(json: string): unknown {
  try {
    JSON.parse(json);
  } catch {
    return undefined;
  }
  // Unlike JSON.parse, this limits the depth of nesting.
  return readYamlDocuments(json.trim())[0];
}
