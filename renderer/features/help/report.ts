import type { AppInfo, OpenWorkspace } from '../../../app/contracts/ipc/index.ts';
import { shownChecks } from '../../../app/shared/map/held-back/open-questions.ts';
import type { CheckView } from '../../../app/contracts/lab/index.ts';
import { feedbackHtml } from '../../../app/shared/feedback.ts';
import type { RepView } from '../../../app/contracts/practice/index.ts';
import type { Bridge } from '../../bridge/bridge.ts';
import type { WorkspaceSession } from '../../workspace/session.svelte.ts';
import { trusted } from '../lab/trusted.ts';

export interface ReportSource {
  readonly info: AppInfo | undefined;
  readonly workspace: OpenWorkspace | undefined;
  readonly session: WorkspaceSession;
  readonly shell?: string | undefined;
  readonly rep?: RepView | undefined;
  /** Of the chapter. Default: the current one. */
  readonly step?: string | undefined;
}

export interface Report {
  readonly text: string;
  /** False: it may contain values of the cluster's Secrets. */
  readonly areSecretsChecked: boolean;
}

interface Subject {
  readonly name?: string;
  readonly checks: readonly string[];
}

export const versionLine = (info: AppInfo | undefined): string =>
  info ? `Orrery ${info.version}, Electron ${info.electron}, ${info.system}` : 'Orrery';

export async function prepareReport(bridge: Bridge, source: ReportSource): Promise<Report> {
  const { info, workspace, session, shell } = source;
  const { name, checks } = subjectOf(source);
  const facts = [
    versionLine(info),
    shell && `Shell: ${shell}`,
    workspace && `Workspace: ${workspace.kind} ${workspace.id} (${workspace.phase})`,
    workspace &&
      `Cluster: ${session.cluster.provider} ${session.cluster.version}${session.time.paused ? ', paused' : ''}`,
    name,
  ];
  const { text, areSecretsChecked } = await redactedDetails(bridge, checks, session).catch(() => ({
    text: 'The checks and commands are left out, because secrets could not be removed from them.',
    areSecretsChecked: true,
  }));
  const parts = ['What I expected:\n', 'What happened:\n', facts.filter(Boolean).join('\n'), text];
  return { text: `${parts.filter(Boolean).join('\n\n')}\n`, areSecretsChecked };
}

async function redactedDetails(
  bridge: Bridge,
  checks: Subject['checks'],
  { lastCommands }: WorkspaceSession,
): Promise<Report> {
  const commands = lastCommands.map(({ commandLine }) => commandLine);
  const redacted = await bridge.request('report:redact', { checks, commands });
  const typed = lastCommands.map(({ node = '', exitCode }, index) => {
    const failure = exitCode ? `  # exit code ${exitCode}` : '';
    return `${node}$ ${redacted.commands[index]}${failure}`;
  });
  const sections = [...section('Checks', redacted.checks), ...section('Last commands', typed)];
  return { text: sections.join('\n\n'), areSecretsChecked: redacted.areSecretsChecked };
}

/** The indentation makes it a code block in Markdown. */
const section = (title: string, lines: readonly string[]): string[] =>
  lines.length === 0 ? [] : [`${title}:`, lines.join('\n').replaceAll(/^/gm, '    ')];

function subjectOf({ session: { chapter, task, challenge }, rep, step: wanted }: ReportSource): Subject {
  const step = chapter?.steps.find(({ id, isActive }) => (wanted ? id === wanted : isActive));
  if (chapter && step) {
    const name = `Step ${chapter.steps.indexOf(step) + 1}: ${step.id} (${step.state})`;
    return { name, checks: shownChecks(step).map(checkLine) };
  }
  if (task) return { name: `Seed: ${task.seed}`, checks: task.result?.checks.map(checkLine) ?? [] };
  if (rep) return { name: `Rep: ${rep.title}, seed ${rep.seed}`, checks: rep.remarks.map(feedbackHtml).map(plainText) };
  if (!challenge) return { checks: [] };
  const { id, outcome = 'not checked' } = challenge.stage;
  const checks =
    typeof outcome === 'string' ? [outcome] : [`expected: ${outcome.expected}`, `observed: ${outcome.observed}`];
  return { name: `Stage: ${id}`, checks };
}

function checkLine({ state, name, ...feedback }: CheckView): string {
  const told = [feedbackHtml(feedback), feedback.details].filter(Boolean).join(' ');
  return plainText(`[${state}] ${name}${told ? `: ${told}` : ''}`);
}

function plainText(html: string): string {
  return new DOMParser().parseFromString(trusted(html), 'text/html').body.textContent;
}
