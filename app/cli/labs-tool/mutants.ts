// Small mistakes made on purpose in the solution of a task or a step. Grading should notice each of them.
import { isCollection, isMap, isScalar, isSeq, parseAllDocuments, visit, type Document, type Pair } from 'yaml';
import type { SolutionLine } from '../../contracts/lab/index.ts';

export interface Mutant {
  /** A task explains a mutant by a part of this text. */
  readonly what: string;
  readonly solve: readonly SolutionLine[];
  /** It leaves a line out, and changes nothing. */
  readonly isOmission?: boolean;
}

/** Another version of one line or file. */
interface Variation {
  readonly what: string;
  readonly text: string;
}

const READS_ONLY =
  /^(kubectl (get|describe|logs|top|explain|api-resources|wait|auth|rollout (status|history)|set env \S+ --list)|helm (show|list|get|search)|grep|cat|ls|lab charts|etcdctl .* member list)\b[^>]*$/;
const SELECTORS = new Set(['podSelector', 'namespaceSelector']);
/** A different one would break a reference or the schema, which no check needs to notice. */
const IDENTIFIERS = new Set(['apiVersion', 'kind', 'name', 'namespace']);

/** The next number, the other boolean, or a longer word. */
function otherValue(value: string): string {
  if (/^(true|false)$/.test(value)) return String(value !== 'true');
  return /\d/.test(value) ? value.replace(/\d+(?!.*\d)/, (digits) => String(Number(digits) + 1)) : `${value}x`;
}

/** Only a value that the statement gives must be checked. */
function isStated(value: string, statement: string): boolean {
  return /^(true|false)$/.test(value) || statement.split(/[\s`=,]+|[.:;](?=\s|$)/).includes(value);
}

function commandVariations(command: string, statement: string): Variation[] {
  const variations: Variation[] = [];
  const vary = (old: string, replacement: string): void => {
    variations.push({ what: `${replacement} instead of ${old}`, text: command.replace(old, () => replacement) });
  };
  for (const [list] of command.matchAll(/(?<=--(?:verb|resource)='?)[^\s']+/g))
    vary(
      list,
      `${list},${command.includes(`verb=${list}`) || command.includes(`verb='${list}`) ? 'deletecollection' : 'secrets'}`,
    );
  for (const [word, value = ''] of command.matchAll(
    /(?<![\w.-])(?!--(?:verb|resource)=)[\w./-]+=([\w./:%-]+)(?=[\s,']|$)/g,
  ))
    if (isStated(value.replace(/%$/, ''), statement.replaceAll('%', '')))
      vary(word, word.slice(0, -value.length) + otherValue(value));
  return variations;
}

/** The ways to get one field wrong. */
function mistakesIn(pair: Pair, kind: unknown, document: Document, statement: string): [string, unknown][] {
  const [key, { value }] = [String(pair.key), pair];
  // Emptying what is empty would be no mistake.
  if (isCollection(value) && value.items.length === 0) return [];
  if (SELECTORS.has(key)) return [['selects everything', document.createNode({})]];
  if (kind === 'NetworkPolicy' && ['ports', 'from', 'to'].includes(key)) return [['is empty', document.createNode([])]];
  if (isSeq(value) && ['verbs', 'resources', 'apiGroups'].includes(key))
    return [['has a wildcard', document.createNode([...(value.toJSON() as string[]), '*'])]];
  if (isMap(value) && kind === 'Service' && key === 'selector' && value.items.length > 1)
    return value.items.map((label) => [
      `lacks ${String(label.key)}`,
      { ...value.toJSON(), [String(label.key)]: undefined },
    ]);
  if (!isScalar(value) || IDENTIFIERS.has(key) || !isStated(String(value.value), statement)) return [];
  const other = otherValue(String(value.value));
  return [[`is ${other}`, typeof value.value === 'string' ? other : JSON.parse(other)]];
}

function fileVariations(content: string, statement: string): Variation[] {
  const documents = parseAllDocuments(content);
  if (documents.some(({ errors }) => errors.length > 0)) return [];
  const variations: Variation[] = [];
  for (const document of documents) {
    const kind = isMap(document.contents) ? document.get('kind') : undefined;
    visit(document, {
      Pair(_, pair) {
        const original = pair.value;
        for (const [what, value] of mistakesIn(pair, kind, document, statement)) {
          pair.value = value;
          variations.push({ what: `${String(pair.key)} ${what}`, text: documents.map(String).join('') });
          pair.value = original;
        }
      },
    });
  }
  return variations;
}

/** Numbers the repeats of a description, so that a task can explain one without hiding the other. */
function numbered({ what, ...mutant }: Mutant, index: number, all: readonly Mutant[]): Mutant {
  const earlier = all.slice(0, index).filter((other) => other.what === what).length;
  return { what: earlier > 0 ? `${what} (${earlier + 1})` : what, ...mutant };
}

/** Drops each command, widens each selector and role, and changes each value that the statement gives. */
export function mutantsOf(solve: readonly SolutionLine[], statement: string): Mutant[] {
  const mutants = solve.flatMap((line, index): Mutant[] => {
    const withLine = (...replacement: SolutionLine[]): SolutionLine[] => solve.toSpliced(index, 1, ...replacement);
    if (typeof line === 'object' && 'write' in line)
      return fileVariations(line.content, statement).map(({ what, text }) => ({
        what: `in ${line.write}, ${what}`,
        solve: withLine({ ...line, content: text }),
      }));
    if (typeof line === 'object' && 'edit' in line)
      return [{ what: `without the edit of ${line.replace}`, solve: withLine(), isOmission: true }];
    if (typeof line === 'object' && 'wait' in line) return [];
    const command = typeof line === 'string' ? line : line.run;
    if (READS_ONLY.test(command)) return [];
    const varied = commandVariations(command, statement).map(({ what, text }) => ({
      what,
      solve: withLine(typeof line === 'string' ? text : { ...line, run: text }),
    }));
    return [{ what: `without ${command}`, solve: withLine(), isOmission: true }, ...varied];
  });
  return mutants.map(numbered);
}

/** A chapter often has the learner edit a file. The new text is a fragment, so it is read line by line. */
function editMutants(solve: readonly SolutionLine[], statement: string): Mutant[] {
  return solve.flatMap((line, index) => {
    if (typeof line !== 'object' || !('edit' in line)) return [];
    return [...line.with.matchAll(/(\w+): "?([\w./:%-]+)/g)]
      .filter(
        ([field, key = '', value = '']) =>
          !IDENTIFIERS.has(key) && isStated(value, statement) && !line.replace.includes(field),
      )
      .map(({ 0: field, 1: key, 2: value = '', index: start }) => {
        const end = start + field.length;
        const changed = line.with.slice(0, end - value.length) + otherValue(value) + line.with.slice(end);
        const what = `in ${line.edit}, ${key} is ${otherValue(value)}`;
        return { what, solve: solve.toSpliced(index, 1, { ...line, with: changed }) };
      });
  });
}

/** Only those that change a value, a selector or a permission. A step's solution also has lines that just look. */
export function changingMutantsOf(solve: readonly SolutionLine[], statement: string): Mutant[] {
  return [...mutantsOf(solve, statement).filter(({ isOmission }) => !isOmission), ...editMutants(solve, statement)];
}
