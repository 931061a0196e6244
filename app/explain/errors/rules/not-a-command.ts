import type { CommandHelp } from '../../../contracts/explain/command-help.ts';
import { findKind } from '../../objects/kinds.ts';
import { replace, type Failure } from '../failure.ts';
import { mention, objectNamed } from '../targets.ts';
import { findSubcommand } from '../tools.ts';
import { withArticle } from '../wording.ts';

/** Commands of cmd.exe and PowerShell, in lowercase, and their counterparts. */
const WINDOWS_COMMANDS = new Map(
  Object.entries({
    dir: 'ls',
    'get-childitem': 'ls',
    del: 'rm',
    erase: 'rm',
    'remove-item': 'rm',
    copy: 'cp',
    'copy-item': 'cp',
    move: 'mv',
    ren: 'mv',
    md: 'mkdir',
    rd: 'rmdir',
    findstr: 'grep',
    'select-string': 'grep',
    'get-content': 'cat',
    'set-location': 'cd',
    'out-file': 'tee',
    where: 'which',
  }),
);
export const SENTENCE_START =
  /^(how|what|what's|why|where|which|when|who|can|could|is|are|does|i|please|show|tell|give|the|my)$/i;
const COURSE_WORDS = /^(hints?|next|check|skip|continue|solution|answer|submit|back)$/i;

/** Text that was never meant for this shell: a sentence, an answer, a name, or a command of Windows. */
export function notACommand(failure: Failure, name: string): CommandHelp | undefined {
  const { program, call, around, line } = failure;
  const { args } = call;
  const counterpart = WINDOWS_COMMANDS.get(name.toLowerCase());
  const isSentence = SENTENCE_START.test(name) && args.length > (counterpart ? 1 : 0);
  if (isSentence)
    return { explanation: `The terminal runs commands, not sentences. It read "${name}" as the name of a program.` };
  if (counterpart && !failure.output.includes('is not recognized')) {
    // Their options differ, and del may have been meant for an object.
    const isPlain = args.every(({ text }) => !/^[-/]/.test(text));
    if (name === 'del' && findKind(around.kinds, args[0]?.text ?? ''))
      return {
        explanation: 'kubectl delete removes an object.',
        fix: failure.edited(replace(program, 'kubectl delete')),
      };
    return {
      explanation: `${name} belongs to Windows. In this shell, use ${counterpart}.`,
      fix: isPlain ? failure.edited(replace(program, counterpart)) : undefined,
    };
  }
  if (/\.(ya?ml|json|txt)$/.test(name) && /\|\s*$/.test(line.slice(0, program.start)))
    return {
      explanation: '| sends output to a program. To save it in a file, use >.',
      fix: line.slice(0, program.start).replace(/\|\s*$/, '> ') + line.slice(program.start),
    };
  if (/;\s*$/.test(line.slice(0, program.start)) && /^v?\d[\w.-]*$/.test(name))
    return {
      explanation: `A semicolon ends a command, so the shell ran the part before it without ${name}. An image's tag follows a colon.`,
    };
  const [first, second] = args;
  if (first && second && findSubcommand('kubectl', '', first.text) && findKind(around.kinds, second.text))
    return {
      explanation: `There is no program ${name}. Did you mean kubectl?`,
      fix: failure.edited(replace(program, 'kubectl')),
    };
  if (first && !second && name === 'list' && findKind(around.kinds, first.text))
    return {
      explanation: 'There is no program list. kubectl get lists objects.',
      fix: failure.edited(replace(program, 'kubectl get')),
    };
  if (/^:(wq?|q|x)!?$/.test(name)) return { explanation: `${name} is a command of vim, and this is the shell.` };
  if (call.words.length > 1 || program.start > 0) return undefined;
  if (COURSE_WORDS.test(name))
    return { explanation: `${name} is not a command. Hints, checks and steps are in the text beside the terminal.` };
  if (name === 'quit') return { explanation: 'There is no program quit. The command that leaves a shell is exit.' };
  const kind = objectNamed(failure, name)?.kind;
  if (kind)
    return {
      explanation: `${name} is the name of ${withArticle(kind)}, not a command.`,
      fix: `kubectl get ${mention(failure, kind, name)}`,
    };
  if (findKind(around.kinds, name) && name.length > 2)
    return { explanation: `${name} is a kind of object, not a command.`, fix: `kubectl get ${name}` };
  return undefined;
}

/** All that is certain about any other unknown first word. */
export function unknownProgram({ program }: Failure, name: string): CommandHelp {
  const said = `The shell read ${name} as the name of a program, and found none.`;
  const mayBeAnswer = program.start === 0 && /^[A-Z\d]/.test(name);
  return { explanation: mayBeAnswer ? `${said} An answer to a question goes in the field under that question.` : said };
}
