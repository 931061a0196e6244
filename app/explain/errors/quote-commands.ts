import { findSubcommand } from './command/tools.ts';

const ARGUMENT = String.raw`(?:-[\w-]+|[A-Z][A-Z_]+|[^\s"',]*[=/][^\s"']*?)`;
const END = String.raw`(?=\.(?: |$))`;
const COMMAND = new RegExp(
  String.raw`(?<=^| )(kubectl|helm|lab) ([a-z-]+)( [a-z][a-z-]*)?(?: ${ARGUMENT})+(?: sh)?${END}`,
  'g',
);
const LAST_WORD = new RegExp(
  String.raw`(?:(?<= )--[\w-]+=[^\s"']+?|(?<=: |such as |as in )(?:(?:-[a-z] )?\w[^\s"']*=[^\s"']+?|--?\w[\w-]*))${END}`,
  'g',
);

/** Quotes a command or flag that ends a sentence, so that nobody types the full stop with it. */
export function quoteCommands(text: string): string {
  return text
    .replaceAll(COMMAND, (command, tool: string, verb: string, second: string | undefined) => {
      // In "kubectl expose needs --port", the command is only the subject.
      const isKnown = tool === 'lab' || findSubcommand(tool as 'kubectl' | 'helm', '', verb);
      const isProse =
        second && !/^ (pods?|deployment|namespace)$/.test(second) && !findSubcommand('kubectl', verb, second.trim());
      return isKnown && !isProse ? `"${command}"` : command;
    })
    .replaceAll(LAST_WORD, '"$&"');
}
