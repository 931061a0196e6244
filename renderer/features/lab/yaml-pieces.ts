import { CST, Lexer } from 'yaml';
import './yaml-pieces.css';

type Role = 'key' | 'string' | 'literal' | 'mark';

export interface YamlPiece {
  readonly text: string;
  readonly role?: Role | undefined;
}

/** The lexer announces a document or a scalar with these. They are not part of the text. */
const SIGNALS = new Set<string>([CST.DOCUMENT, CST.SCALAR, CST.FLOW_END]);
const LITERAL = /^(-?\d+(\.\d+)?|true|false|null)$/;

function roleOf(text: string, before: string | undefined, after: string | undefined): Role | undefined {
  if (!text.trim()) return undefined;
  const isQuoted = /^["']/.test(text);
  if (before !== CST.SCALAR && !isQuoted) return 'mark';
  if (after === ':') return 'key';
  if (isQuoted) return 'string';
  return LITERAL.test(text) ? 'literal' : undefined;
}

/** The pieces of each line, with its line end. It takes fragments and templates too, because nothing is parsed. */
export function yamlPieces(source: string): YamlPiece[][] {
  const tokens = [...new Lexer().lex(source)];
  const lines: YamlPiece[][] = [[]];
  for (const [index, token] of tokens.entries()) {
    if (!token || SIGNALS.has(token)) continue;
    const role = roleOf(token, tokens[index - 1], tokens[index + 1]);
    for (const text of token.split(/(?<=\n)/)) {
      lines.at(-1)!.push({ text, role });
      if (text.endsWith('\n')) lines.push([]);
    }
  }
  return lines.filter((line) => line.length > 0);
}
