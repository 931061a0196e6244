import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { LOCAL, type OtherWay, type SolutionLine, type SolutionPart, type Step } from '../../contracts/lab/index.ts';
import { milliseconds } from '../../grading/checks/duration.ts';
import { shellQuote } from '../../shared/shell-quote.ts';

/** Runs one command in a shell whose kubectl reaches the chapter's cluster. Resolves to the exit code. */
export type RunLine = (line: string, cwd?: string) => Promise<number>;

export interface Player {
  readonly files: string;
  readonly run: RunLine;
  wait(ms: number): Promise<unknown>;
}

/** A command that is meant to fail begins with `! `. A learner need not type that. */
export const shownLine = (line: string): string => line.replace(/^! /, '');

/** Does what one line of a solution says. Resolves to its exit code. */
export async function playLine(line: SolutionLine, player: Player): Promise<number> {
  if (typeof line === 'string') return player.run(line, player.files);
  if ('node' in line) {
    const typed = `sh -c ${shellQuote(line.run)}; exit $?`;
    return player.run(`printf '%s\\n' ${shellQuote(typed)} | lab shell ${shellQuote(line.node)}`);
  }
  if ('wait' in line) {
    await player.wait(milliseconds(line.wait));
  } else if ('write' in line) {
    const file = path.join(player.files, line.write);
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, line.content);
  } else {
    const file = path.join(player.files, line.edit);
    const text = readFileSync(file, 'utf8').replaceAll('\r\n', '\n');
    if (!text.includes(line.replace)) return 1;
    writeFileSync(
      file,
      text.replaceAll(line.replace, () => line.with),
    );
  }
  return 0;
}

function partsOf(line: SolutionLine): SolutionPart[] {
  if (typeof line === 'string') return [{ text: shownLine(line), machine: LOCAL }];
  if ('node' in line) return [{ text: shownLine(line.run), machine: line.node }];
  if ('wait' in line) return [{ caption: `Wait ${line.wait}.`, text: '' }];
  if ('write' in line) return [{ caption: `Save as \`${line.write}\`:`, text: line.content, file: line.write }];
  return [
    { caption: `In \`${line.edit}\`, ${line.with ? 'replace' : 'remove'}`, text: line.replace, file: line.edit },
    ...(line.with ? [{ caption: 'with', text: line.with, file: line.edit }] : []),
  ];
}

/** The solution as the learner reads it. */
export function solutionOf(step: Pick<Step, 'solve' | 'checks'>): SolutionPart[] {
  const answers = step.checks.flatMap(({ answer }) => {
    const { correct, kind } = answer ?? {};
    const text = kind === 'order' ? correct?.map((item, index) => `${index + 1}. ${item}`).join('\n') : correct?.[0];
    return text ? { caption: 'Answer:', text } : [];
  });
  return [...step.solve.flatMap(partsOf), ...answers];
}

/** The solution and its alternatives, all of which the proofs play. */
export function waysOf({ solve, alternatives }: Pick<Step, 'solve' | 'alternatives'>): OtherWay[] {
  const ways = [{ what: 'the usual way', solve }, ...alternatives].filter((way) => way.solve.length > 0);
  return ways.map((way) => ({ title: way.what, parts: way.solve.flatMap(partsOf) }));
}
