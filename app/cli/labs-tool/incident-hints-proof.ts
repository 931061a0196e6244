// Every incident of the course has two hints, where to look and the command, and that command works as it is written.
import { LOCAL, type SolutionLine, type Step } from '../../contracts/lab/index.ts';
import type { LoadedChapter } from '../../course/index.ts';
import { inlineHtml } from '../../course/loader/text.ts';
import { plainText } from '../../course/reference/documents.ts';
import { playLine } from '../../course/run/solution.ts';
import type { Bench } from './bench.ts';
import { commandsIn } from './login-proof.ts';

const LOCAL_COMMAND = /^(kubectl|lab http) /;
const PLACEHOLDER = /(?<=[\s/])[A-Z]{2,}(?=$|[\s:])/;
/** A command that shows a fault may well fail, so its exit code says nothing. These words say that it is misspelled. */
const MISTYPED =
  /^(error: unknown |error: the server doesn't have|Error from server \(NotFound\)|No resources found)|command not found$|could not be found\.$/m;

/** Those that can be typed as they stand. */
function commandsOfHint(hint: string): SolutionLine[] {
  return commandsIn(inlineHtml(hint)).flatMap(({ text, machine }): SolutionLine[] => {
    const run = plainText([{ type: 'html', html: text }]);
    if (PLACEHOLDER.test(run)) return [];
    if (machine !== LOCAL) return [{ node: machine, run }];
    return LOCAL_COMMAND.test(run) ? [run] : [];
  });
}

export function* incidentsHaveHints({ chapter }: LoadedChapter): Iterable<string> {
  for (const { id, hints } of chapter.drills.flatMap(({ pool }) => pool)) {
    if (hints.length !== 2) yield `incident ${id} needs two hints: where to look, and the command`;
    else if (commandsOfHint(hints[1]!).length === 0)
      yield `the second hint of incident ${id} needs a command that can be typed as it stands`;
  }
}

/** @param incident whose fault is in the cluster */
export async function* hintCommandsRun(incident: Step, bench: Bench): AsyncIterable<string> {
  for (const line of incident.hints.flatMap(commandsOfHint)) {
    let output = '';
    const run = async (typed: string): Promise<number> => {
      const result = await bench.runLine(typed);
      output = result.output;
      return result.code;
    };
    await playLine(line, { files: bench.files, run, wait: (ms) => bench.pass(ms) });
    if (MISTYPED.test(output)) yield `in a hint of ${incident.id}, ${JSON.stringify(line)} says: ${output}`;
  }
}
