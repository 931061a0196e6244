// The open step as text for a colleague or an assistant. It is made of what the learner sees, so it holds no solution.
import type { NotSimulated } from '../contracts/explain/not-simulated.ts';
import type { TypedCommand } from '../contracts/ipc/workspaces.ts';
import type { CheckView, QuestionView } from '../contracts/lab/index.ts';
import type { Redactor } from './report-redaction.ts';

/** A chapter's step, a practice task, a rep or a challenge's stage, as the window shows it. */
export interface OpenStep {
  readonly title: string;
  readonly html: string;
  readonly question: QuestionView | undefined;
  readonly checks: readonly Pick<CheckView, 'name' | 'state' | 'seen'>[];
}

/** What `lab step --json` prints. */
export interface StepBrief {
  readonly request: string;
  readonly title: string;
  readonly asks: string;
  readonly checks: readonly { readonly name: string; readonly state: string; readonly seen?: string }[];
  readonly commands: readonly TypedCommand[];
  readonly limits: readonly string[];
  readonly areSecretsChecked: boolean;
}

const REQUEST =
  'I am learning Kubernetes with Orrery, and I am stuck on the exercise below. Please give me hints only, one at a time. Do not tell me the solution or the answer.';

export function briefOf(
  { title, html, question, checks }: OpenStep,
  commands: readonly TypedCommand[],
  limits: readonly NotSimulated[],
  redactor: Redactor,
): StepBrief {
  const shown = (markup: string): string => redactor.text(markdownOf(markup));
  const options = question?.options?.map((option) => `- ${redactor.text(option)}`).join('\n');
  const labels = question?.labels && `To be matched with: ${question.labels.map(shown).join('; ')}`;
  return {
    request: REQUEST,
    title,
    asks: [shown(html), question && `Question: ${shown(question.prompt)}`, options, labels]
      .filter(Boolean)
      .join('\n\n'),
    // The tip of a check that fails often says what to do, and what it saw never does.
    checks: checks.map(({ name, state, seen }) => ({ name: shown(name), state, ...(seen && { seen: shown(seen) }) })),
    commands: commands.map((command) => ({ ...command, commandLine: redactor.command(command.commandLine) })),
    // An image that cannot be pulled may be the exercise.
    limits: limits.filter(({ unknownImage }) => !unknownImage).map(({ what }) => redactor.text(what)),
    areSecretsChecked: redactor.areSecretsChecked,
  };
}

export function textOf({ request, title, asks, checks, commands, limits, areSecretsChecked }: StepBrief): string {
  const section = (heading: string, lines: readonly string[]): string =>
    lines.length === 0 ? '' : `${heading}:\n\n${lines.join('\n')}`;
  const typed = commands.map(
    ({ node = '', commandLine, exitCode }) =>
      `    ${node}$ ${commandLine}${exitCode ? `  # exit code ${exitCode}` : ''}`,
  );
  const parts = [
    request,
    `# ${title}`,
    asks,
    section(
      'Checks',
      checks.map(
        ({ name, state, seen }) => `- [${state}] ${name}${seen ? `\n${seen}`.replaceAll(/\n+/g, '\n  ') : ''}`,
      ),
    ),
    section('My last commands', typed),
    section(
      'The cluster is simulated. I met these things, which it does not simulate',
      limits.map((what) => `- ${what}`),
    ),
    areSecretsChecked ? '' : "Orrery could not read the cluster's Secrets, so this text may contain their values.",
  ];
  // Names come from the cluster and from files, and must not reach the terminal as control sequences.
  return parts
    .filter(Boolean)
    .join('\n\n')
    .replaceAll(/(?!\n)\p{Cc}/gu, ' ');
}

/** For the HTML that Orrery has made of Markdown, which escapes by number. */
export function markdownOf(html: string): string {
  return html
    .replaceAll(/<pre[^>]*><code[^>]*>([^]*?)\n?<\/code><\/pre>/g, '```\n$1\n```\n')
    .replaceAll(/<\/?code[^>]*>/g, '`')
    .replaceAll(/<li>\n?/g, '- ')
    .replaceAll(/<\/t[dh]>\n/g, ' | ')
    .replaceAll('</p>', '\n')
    .replaceAll(/<\/?[a-z][^>]*>/g, '')
    .replaceAll(/&#(x[\da-f]+|\d+);/gi, (_, code: string) => String.fromCodePoint(Number(code.replace(/^x/i, '0x'))))
    .replaceAll(/\n{3,}/g, '\n\n')
    .trim();
}
