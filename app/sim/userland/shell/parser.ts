import type { Flavor } from './flavor.ts';
import { Lexer, ShellSyntaxError, UnfinishedError, type HereDocument, type Token } from './lexer.ts';
import { StepBudget } from '../../linux/processes/step-budget.ts';
import { parseCondition, type Condition } from './bash/conditional-parser.ts';
import { NotSimulatedError } from '../../linux/processes/not-simulated.ts';

export { ShellSyntaxError, UnfinishedError } from './lexer.ts';

/** The shell's grammar. Words keep their quoting for expansion. */
export type Command =
  | {
      readonly type: 'simple';
      readonly assignments: readonly (readonly [string, string])[];
      readonly words: readonly string[];
      readonly redirections: readonly Redirection[];
      readonly line: number;
    }
  | {
      readonly type: 'pipeline';
      readonly negated: boolean;
      readonly timed: boolean;
      readonly commands: readonly Command[];
    }
  | { readonly type: 'list'; readonly items: readonly { readonly command: Command; readonly then: Separator }[] }
  | Compound;

/** Commands with a body; redirections apply to all of it. */
export type Compound = { readonly redirections: readonly Redirection[] } & (
  | {
      readonly type: 'if';
      readonly branches: readonly { readonly test: Command; readonly body: Command }[];
      readonly otherwise?: Command;
    }
  | {
      readonly type: 'while';
      readonly until: boolean;
      readonly step?: Command;
      readonly test: Command;
      readonly body: Command;
    }
  | { readonly type: 'for'; readonly name: string; readonly words: readonly string[]; readonly body: Command }
  | { readonly type: 'group'; readonly subshell: boolean; readonly body: Command }
  | {
      readonly type: 'case';
      readonly word: string;
      readonly arms: readonly {
        readonly patterns: readonly string[];
        readonly terminator: string;
        readonly body: Command;
      }[];
    }
  | { readonly type: 'conditional'; readonly condition: Condition }
  | { readonly type: 'unmodelled'; readonly what: string }
  | { readonly type: 'arithmetic'; readonly expression: string }
  | { readonly type: 'function'; readonly name: string; readonly body: Command }
);

type Separator = ';' | '&&' | '||' | '&';

export interface Redirection {
  readonly descriptor: number;
  readonly operator: '<' | '>' | '>>' | '>|' | '>&' | '<&' | '<<' | '<<<' | '<>' | '&>' | '&>>';
  readonly target: string;
  readonly hereDocument?: HereDocument;
}

export const ASSIGNMENT = /^([A-Za-z_]\w*\+?)=([\s\S]*)$/;
const BASH_ASSIGNMENT = /^([A-Za-z_]\w*(?:\[.+?\])?\+?)=([\s\S]*)$/;
const CASE_ENDS = [';;', ';&', ';;&'];
const RESERVED_ENDS = new Set(['then', 'else', 'elif', 'fi', 'do', 'done', 'esac', '}']);

/** dash knows no `function f`; `<<<` and the word `time` before a whole pipeline are bash's own. */
export function parse(text: string, flavor: Flavor = 'bash'): Command {
  new StepBudget('a script this long').spend(text.length * 10);
  const parser = new Parser(new Lexer(text, flavor === 'bash').tokens(), flavor);
  const list = parser.list([]);
  parser.expectEnd();
  return list;
}

/** In `a && b &`, both commands are the job. */
function backgroundWholeChain(items: { command: Command; then: Separator }[]): void {
  let first = items.length - 1;
  while (items[first - 1]?.then === '&&' || items[first - 1]?.then === '||') first--;
  if (first === items.length - 1) return;
  const chain = items.splice(first);
  chain.at(-1)!.then = ';';
  items.push({ command: { type: 'list', items: chain }, then: '&' });
}

class Parser {
  readonly #tokens: readonly Token[];
  readonly #flavor: Flavor;
  #at = 0;

  constructor(tokens: readonly Token[], flavor: Flavor) {
    this.#tokens = tokens;
    this.#flavor = flavor;
  }

  expectEnd(): void {
    if (this.#peek().type !== 'end') throw this.#unexpected();
  }

  /** Commands until one of the given words stands where a command would. */
  list(until: readonly string[]): Command {
    const items: { command: Command; then: Separator }[] = [];
    for (;;) {
      this.#skipNewlines();
      const token = this.#peek();
      if (token.type === 'end' || until.includes(token.text)) break;
      const command = this.#pipeline();
      const separator = this.#peek();
      if (separator.type === 'operator' && ['&&', '||', '&', ';'].includes(separator.text)) {
        this.#at++;
        items.push({ command, then: separator.text as Separator });
        if (separator.text === '&') backgroundWholeChain(items);
        if (separator.text === '&&' || separator.text === '||') {
          this.#skipNewlines();
          if (this.#peek().type === 'end') throw this.#unexpected();
        }
      } else {
        items.push({ command, then: ';' });
        if (separator.type !== 'newline') break;
      }
    }
    return { type: 'list', items };
  }

  #body(until: readonly string[], expecting: string): Command {
    const list = this.list(until);
    if (list.type === 'list' && list.items.length === 0)
      throw this.#unexpected(this.#peek().type === 'end' ? expecting : undefined);
    return list;
  }

  #pipeline(): Command {
    let negated = false;
    let timed = false;
    for (;;) {
      if (this.#isWord('!')) negated = !negated;
      else if (
        this.#flavor === 'bash' &&
        this.#isWord('time') &&
        this.#tokens[this.#at + 1]?.type === 'word' &&
        !this.#tokens[this.#at + 1]!.text.startsWith('-')
      )
        timed = true;
      else break;
      this.#at++;
    }
    const commands = [this.#command()];
    while (this.#isOperator('|') || this.#isOperator('|&')) {
      if (this.#isOperator('|&')) {
        const redirections: Redirection[] = [{ descriptor: 2, operator: '>&', target: '1' }];
        commands.push({ type: 'group', subshell: false, body: commands.pop()!, redirections });
      }
      this.#at++;
      this.#skipNewlines();
      commands.push(this.#command());
    }
    return commands.length === 1 && !negated && !timed ? commands[0]! : { type: 'pipeline', negated, timed, commands };
  }

  #command(): Command {
    const { text, type } = this.#peek();
    const bashOnly = this.#flavor === 'bash' ? this.#bashCommand() : undefined;
    if (bashOnly) return bashOnly;
    if (type === 'operator' && text === '(') return this.#group('(', ')', true);
    if (type === 'word') {
      switch (text) {
        case '{':
          return this.#group('{', '}', false);
        case 'if':
          return this.#if();
        case 'while':
        case 'until':
          return this.#while(text === 'until');
        case 'for':
          return this.#for();
        case 'case':
          return this.#case();
        case 'function':
          if (this.#flavor === 'dash') break;
          this.#at++;
          return this.#function(this.#next().text);
      }
      if (RESERVED_ENDS.has(text)) throw this.#unexpected();
      if (
        /^[A-Za-z_:][\w.:-]*$/.test(text) &&
        this.#tokens[this.#at + 1]?.text === '(' &&
        this.#tokens[this.#at + 2]?.text === ')'
      )
        return this.#function(this.#next().text);
    }
    return this.#simple();
  }

  #bashCommand(): Command | undefined {
    if (this.#peek().type === 'arithmetic')
      return { type: 'arithmetic', expression: this.#next().text.slice(2, -2), redirections: this.#redirections() };
    if (this.#isWord('[[')) return this.#conditional();
    if (this.#isWord('coproc')) throw new NotSimulatedError('syntax', 'coproc');
    if (!this.#isWord('select')) return undefined;
    this.#for();
    return { type: 'unmodelled', what: 'select', redirections: [] };
  }

  #conditional(): Command {
    const { line } = this.#next();
    const tokens: Token[] = [];
    for (this.#skipNewlines(); !this.#isWord(']]'); this.#skipNewlines()) {
      if (this.#peek().type === 'end') throw this.#unexpected();
      tokens.push(this.#next());
    }
    this.#at++;
    return { type: 'conditional', condition: parseCondition(tokens, line), redirections: this.#redirections() };
  }

  /** `for ((start; test; step))` is the start, then a while loop with a step. */
  #countingFor(): Command {
    const { text, line } = this.#next();
    const parts = text.slice(2, -2).split(';');
    if (parts.length !== 3) throw new ShellSyntaxError('syntax error: arithmetic expression required', line);
    const [start, test, step] = parts.map((part) => part.trim() || '1') as [string, string, string];
    const command = (expression: string): Command => ({ type: 'arithmetic', expression, redirections: [] });
    if (this.#isOperator(';')) this.#at++;
    const body = this.#doneBody();
    const loop: Command = {
      type: 'while',
      until: false,
      test: command(test),
      step: command(step),
      body,
      redirections: this.#redirections(),
    };
    return {
      type: 'list',
      items: [
        { command: command(`${start}, 1`), then: ';' },
        { command: loop, then: ';' },
      ],
    };
  }

  #function(name: string): Command {
    if (this.#isOperator('(') && this.#tokens[this.#at + 1]?.text === ')') this.#at += 2;
    this.#skipNewlines();
    return { type: 'function', name, body: this.#command(), redirections: [] };
  }

  #group(open: string, close: string, subshell: boolean): Command {
    this.#expect(open);
    const body = this.#body([close], close);
    this.#expect(close);
    return { type: 'group', subshell, body, redirections: this.#redirections() };
  }

  #if(): Command {
    const branches: { test: Command; body: Command }[] = [];
    do {
      this.#at++;
      const test = this.#body(['then'], 'then');
      this.#expect('then');
      branches.push({ test, body: this.#body(['elif', 'else', 'fi'], 'fi') });
    } while (this.#isWord('elif'));
    const hasElse = this.#isWord('else');
    if (hasElse) this.#at++;
    const otherwise = hasElse ? this.#body(['fi'], 'fi') : undefined;
    this.#expect('fi');
    return { type: 'if', branches, ...(otherwise ? { otherwise } : {}), redirections: this.#redirections() };
  }

  #while(until: boolean): Command {
    this.#at++;
    const test = this.#body(['do'], 'do');
    const body = this.#doneBody();
    return { type: 'while', until, test, body, redirections: this.#redirections() };
  }

  #for(): Command {
    this.#at++;
    if (this.#peek().type === 'arithmetic') return this.#countingFor();
    const name = this.#next().text;
    const words: string[] = [];
    this.#skipNewlines();
    if (this.#isWord('in')) {
      this.#at++;
      while (this.#peek().type === 'word') words.push(this.#next().text);
    } else words.push('"$@"');
    if (this.#isOperator(';')) this.#at++;
    this.#skipNewlines();
    const body = this.#doneBody();
    return { type: 'for', name, words, body, redirections: this.#redirections() };
  }

  #doneBody(): Command {
    this.#expect('do');
    const body = this.#body(['done'], 'done');
    this.#expect('done');
    return body;
  }

  #case(): Command {
    this.#at++;
    const word = this.#next().text;
    this.#expect('in');
    const arms: { patterns: string[]; terminator: string; body: Command }[] = [];
    this.#skipNewlines();
    while (!this.#isWord('esac')) {
      if (this.#peek().type === 'end') throw this.#unexpected(this.#flavor === 'dash' ? ')' : undefined);
      if (this.#isOperator('(')) this.#at++;
      const patterns = [this.#next().text];
      while (this.#isOperator('|')) {
        this.#at++;
        patterns.push(this.#next().text);
      }
      this.#expect(')');
      arms.push({ patterns, body: this.list([...CASE_ENDS, 'esac']), terminator: this.#peek().text });
      if (CASE_ENDS.includes(this.#peek().text)) this.#at++;
      this.#skipNewlines();
    }
    this.#at++;
    return { type: 'case', word, arms, redirections: this.#redirections() };
  }

  #simple(): Command {
    const assignments: [string, string][] = [];
    const words: string[] = [];
    const redirections: Redirection[] = [];
    const { line } = this.#peek();
    for (;;) {
      const token = this.#peek();
      const redirection = this.#redirection();
      if (redirection) redirections.push(redirection);
      else if (token.type !== 'word') break;
      else {
        this.#at++;
        const assignment = (this.#flavor === 'bash' ? BASH_ASSIGNMENT : ASSIGNMENT).exec(token.text);
        if (assignment && words.length === 0) assignments.push([assignment[1]!, assignment[2]!]);
        else words.push(token.text);
      }
    }
    if (assignments.length + words.length + redirections.length === 0) throw this.#unexpected();
    return { type: 'simple', assignments, words, redirections, line };
  }

  #redirections(): Redirection[] {
    const all: Redirection[] = [];
    for (let next = this.#redirection(); next; next = this.#redirection()) all.push(next);
    return all;
  }

  #redirection(): Redirection | undefined {
    const token = this.#peek();
    if (token.type !== 'operator' || !/^&?[<>]/.test(token.text)) return undefined;
    if (this.#flavor !== 'bash' && token.text === '<<<')
      throw new ShellSyntaxError('syntax error: unexpected redirection', token.line);
    this.#at++;
    const target = this.#next();
    if (target.type !== 'word') {
      this.#at--;
      throw this.#unexpected();
    }
    const operator = (token.text === '<<-' ? '<<' : token.text) as Redirection['operator'];
    return {
      descriptor: token.descriptor ?? (operator.startsWith('<') ? 0 : 1),
      operator,
      target: target.text,
      ...(target.hereDocument ? { hereDocument: target.hereDocument } : {}),
    };
  }

  #peek(): Token {
    return this.#tokens[this.#at]!;
  }

  #next(): Token {
    const token = this.#tokens[this.#at]!;
    if (token.type !== 'end') this.#at++;
    return token;
  }

  #isWord(text: string): boolean {
    const token = this.#peek();
    return token.type === 'word' && token.text === text;
  }

  #isOperator(text: string): boolean {
    const token = this.#peek();
    return token.type === 'operator' && token.text === text;
  }

  #expect(text: string): void {
    this.#skipNewlines();
    if (this.#peek().text !== text || this.#peek().type === 'end') throw this.#unexpected(text);
    this.#at++;
  }

  #unexpected(expecting?: string): ShellSyntaxError {
    const { type, text, line } = this.#peek();
    const what =
      type === 'end'
        ? 'end of file'
        : type === 'newline'
          ? 'newline'
          : type === 'operator'
            ? `"${text}"`
            : RESERVED_ENDS.has(text)
              ? `"${text}"`
              : 'word';
    const message = `syntax error: unexpected ${what}${expecting ? ` (expecting "${expecting}")` : ''}`;
    return type === 'end' ? new UnfinishedError(message, line) : new ShellSyntaxError(message, line);
  }

  #skipNewlines(): void {
    while (this.#peek().type === 'newline') this.#at++;
  }
}
