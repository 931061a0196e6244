import { CST, Lexer } from 'yaml';

export interface Token {
  /** `text` is a plain scalar, or the lines of a block scalar. */
  readonly type: CST.TokenType | 'text' | null;
  readonly source: string;
  readonly offset: number;
  /** How many `[` and `{` are open after it. */
  readonly depth: number;
}

/** The library's tokens with their places. Joined, their sources are the text. */
export function* tokensOf(text: string): Generator<Token> {
  let offset = 0;
  let depth = 0;
  let isText = false;
  for (const lexeme of new Lexer().lex(text)) {
    const type: Token['type'] = isText ? 'text' : CST.tokenType(lexeme);
    isText = type === 'scalar';
    if (type === 'scalar' || type === 'doc-mode') continue;
    if (type === 'flow-seq-start' || type === 'flow-map-start') depth++;
    if (type === 'flow-seq-end' || type === 'flow-map-end') depth = Math.max(0, depth - 1);
    if (type === 'flow-error-end') depth = 0;
    const source = type === 'flow-error-end' ? '' : lexeme;
    yield { type, source, offset, depth };
    offset += source.length;
  }
}
