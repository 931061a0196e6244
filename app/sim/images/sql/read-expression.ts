// The grammar of expressions: the part that people type by hand. Nothing is looked up until a whole statement is read.
import type { Reader } from './lexer.ts';
import { readTypeText } from './types.ts';

export type Arithmetic = '+' | '-' | '*' | '/' | '%';
export type Comparison = '=' | '<>' | '<=' | '>=' | '<' | '>';
export type Sign =
  Arithmetic | Comparison | '||' | 'and' | 'or' | 'not' | 'negate' | 'is null' | 'in' | 'not in' | 'like' | 'ilike';

/** `at` is its place in the statement. */
export type Syntax = { readonly at: number } & (
  | { readonly kind: 'text' | 'number' | 'boolean' | 'null'; readonly text: string }
  | { readonly kind: 'column'; readonly table?: string; readonly name: string }
  /** `current_date`, `@@hostname` */
  | { readonly kind: 'known'; readonly name: string }
  | { readonly kind: 'operator'; readonly sign: Sign; readonly operands: readonly Syntax[]; readonly isRange?: boolean }
  | { readonly kind: 'cast'; readonly operand: Syntax; readonly type: string }
  | { readonly kind: 'call'; readonly name: string; readonly operands: readonly Syntax[]; readonly isDistinct: boolean }
);

const COMPARISONS = ['=', '<>', '!=', '<=', '>=', '<', '>'] as const;

const operator = (sign: Sign, at: number, ...operands: Syntax[]): Syntax => ({ kind: 'operator', sign, at, operands });

/** Reads operands with any of these signs between them. */
const chain =
  (signs: readonly Sign[], readOperand: (reader: Reader) => Syntax) =>
  (reader: Reader): Syntax => {
    let left = readOperand(reader);
    for (;;) {
      const { at } = reader.next;
      const sign = signs.find((text) => reader.has(text));
      if (sign === undefined) return left;
      left = operator(sign, at, left, readOperand(reader));
    }
  };

/** An expression without comparisons and logic, such as a column's default. */
export const readValue = chain(['||'], chain(['+', '-'], chain(['*', '/', '%'], readSigned)));
export const readExpression = chain(['or'], chain(['and'], readNegation));

export function readExpressions(reader: Reader): Syntax[] {
  const all = [readExpression(reader)];
  while (reader.has(',')) all.push(readExpression(reader));
  return all;
}

function readNegation(reader: Reader): Syntax {
  const { at } = reader.next;
  if (reader.has('not')) return operator('not', at, readNegation(reader));
  const left = readComparison(reader);
  if (reader.has('is', 'not', 'null')) return operator('not', at, operator('is null', at, left));
  return reader.has('is', 'null') ? operator('is null', at, left) : left;
}

function readComparison(reader: Reader): Syntax {
  const left = readPredicate(reader);
  const { at } = reader.next;
  const sign = COMPARISONS.find((text) => reader.has(text));
  return sign ? operator(sign === '!=' ? '<>' : sign, at, left, readPredicate(reader)) : left;
}

function readPredicate(reader: Reader): Syntax {
  const left = readValue(reader);
  const { at } = reader.next;
  if (reader.has('not', 'between')) return readRange(reader, left, at, ['or', '<', '>']);
  if (reader.has('between')) return readRange(reader, left, at, ['and', '>=', '<=']);
  if (reader.has('not', 'in', '(')) return readChoices(reader, 'not in', left, at);
  if (!reader.has('not')) return readTest(reader, left) ?? left;
  return operator('not', at, readTest(reader, left) ?? reader.fail());
}

function readChoices(reader: Reader, sign: Sign, left: Syntax, at: number): Syntax {
  const operands = [left, ...readExpressions(reader)];
  reader.expect(')');
  return { kind: 'operator', sign, at, operands };
}

/** BETWEEN stands for two comparisons. */
function readRange(
  reader: Reader,
  left: Syntax,
  at: number,
  [link, lower, upper]: readonly [Sign, Sign, Sign],
): Syntax {
  const least = readValue(reader);
  reader.expect('and');
  const operands = [operator(lower, at, left, least), operator(upper, at, left, readValue(reader))];
  return { kind: 'operator', sign: link, at, operands, isRange: true };
}

/** `IN (…)` or `LIKE`. */
function readTest(reader: Reader, left: Syntax): Syntax | undefined {
  const { at } = reader.next;
  const isPostgres = reader.dialect === 'postgres';
  if (reader.has('in', '(')) return readChoices(reader, 'in', left, at);
  if (reader.has('like')) return operator('like', at, left, isPostgres ? readValue(reader) : readSigned(reader));
  if (isPostgres && reader.has('ilike')) return operator('ilike', at, left, readValue(reader));
  return undefined;
}

function readSigned(reader: Reader): Syntax {
  const { at } = reader.next;
  if (reader.has('-')) {
    const operand = readSigned(reader);
    if (operand.kind !== 'number') return operator('negate', at, operand);
    const isNegative = operand.text.startsWith('-');
    if (isNegative && reader.dialect !== 'postgres') return operator('negate', at, operand);
    return { kind: 'number', at, text: isNegative ? operand.text.slice(1) : `-${operand.text}` };
  }
  let operand = readOperand(reader);
  while (reader.dialect === 'postgres' && reader.has('::'))
    operand = { kind: 'cast', at, operand, type: readTypeText(reader) };
  return operand;
}

function readOperand(reader: Reader): Syntax {
  if (reader.has('(')) {
    const inner = readExpression(reader);
    reader.expect(')');
    return inner;
  }
  const { type, at, text } = reader.next;
  if (type === 'text' || type === 'number') return { kind: type, at, text: reader.take().text };
  const word = type === 'word' ? text.toLowerCase() : '';
  if (word && reader.has('null')) return { kind: 'null', at, text: word };
  if (reader.has('true') || reader.has('false')) return { kind: 'boolean', at, text: word };
  if (word && reader.isNext(word, '(')) return readCall(reader, word);
  if (/^(@|current_(timestamp|date|user)$)/.test(word) && reader.has(word)) return { kind: 'known', at, name: word };
  const name = reader.name();
  return reader.has('.') ? { kind: 'column', at, table: name, name: reader.anyName() } : { kind: 'column', at, name };
}

function readCall(reader: Reader, name: string): Syntax {
  const word = reader.take();
  const { at } = word;
  // MySQL reads some names as functions only if no space follows them.
  if (reader.dialect !== 'postgres' && /^(count|sum|min|max|now|trim|curdate)$/.test(name))
    if (reader.next.at > at + name.length) reader.fail();
  reader.expect('(');
  if (name === 'count' && reader.has('*', ')'))
    return { kind: 'call', at, name, operands: [{ kind: 'number', at, text: '1' }], isDistinct: false };
  const isDistinct = reader.has('distinct');
  const operands = reader.isNext(')') ? [] : readExpressions(reader);
  reader.expect(')');
  return { kind: 'call', at, name, operands, isDistinct };
}
