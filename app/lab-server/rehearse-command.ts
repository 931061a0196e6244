import { OrreryError } from '../base/errors/index.ts';
import {
  SCENARIO_IDS,
  type RehearsalRow,
  type RehearsalView,
  type ScenarioId,
} from '../contracts/explain/rehearsal.ts';
import { evidenceTime } from '../shared/rehearsal.ts';
import type { LabCommand, LabContext } from './command.ts';
import { parseFlags } from './flags.ts';
import { parseTarget, TARGET_FLAGS } from './traffic-target.ts';

const USAGE = 'usage: lab rehearse URL|service/NAME [-n NS] [--only ID] [--rate N] [--json]';
const OPTIONS = { ...TARGET_FLAGS, only: { type: 'string', multiple: true }, json: { type: 'boolean' } } as const;

export const rehearseCommand: LabCommand = {
  section: 'control',
  usage: [
    'lab rehearse URL [-n NS] [--json]  Try five failures on copies of the cluster',
    '  --only ID                        rollout, bad-release, drain, node-loss, load',
    '                                   Only on request: upgrade, zone-loss',
    '  --rate N                         Send N requests a second instead of 4',
  ],
  // Its results name causes, as Why does.
  needs: 'copies',
  assistance: 'diagnosis',
  run: runRehearsal,
};

/** A failed scenario is a result, and not a failure of the command. */
async function runRehearsal(args: readonly string[], context: LabContext): Promise<string> {
  const { explanations, caller } = context;
  const { values, positionals } = parseFlags(args, OPTIONS, USAGE);
  if (positionals.length !== 1) throw new Error(USAGE);
  const target = await parseTarget(positionals[0]!, values, context);
  const ids = values.only && [...new Set(values.only.flatMap((list) => list.split(',')))].map(scenarioId);
  const { rehearsals } = explanations;
  const listener = rehearsals.onDidChange(({ rows, progress }) => {
    const number = rows.findIndex(({ id }) => id === progress?.id) + 1;
    if (progress) caller?.showProgress(`${progress.id} (${number} of ${rows.length}): ${progress.text}`);
  });
  try {
    const { finished } = await rehearsals.start(target, ids, caller?.signal);
    return (values.json ? formatJson : formatReport)(await finished);
  } finally {
    listener.dispose();
  }
}

function scenarioId(typed: string): ScenarioId {
  const id = SCENARIO_IDS.find((known) => known === typed);
  if (id) return id;
  throw new OrreryError('bad-flag', `there is no scenario "${typed}"`, {
    remedy: `Scenarios: ${SCENARIO_IDS.join(', ')}`,
  });
}

function formatJson({ assumptions, rows }: RehearsalView): string {
  const results = rows.flatMap(({ result }) => result ?? []);
  const scenarios = results.map(({ id, verdict, sent, failed, summary, advice, evidence }) => ({
    id,
    verdict,
    sent,
    failed,
    summary,
    advice,
    evidence,
  }));
  return JSON.stringify({ assumptions, scenarios });
}

function formatReport({ label, rows, assumptions }: RehearsalView): string {
  const assumed = assumptions.map((text) => `  ${text}`);
  return [
    `Rehearsed ${label} on copies of the cluster.`,
    '',
    ...rows.flatMap(formatRow),
    '',
    'Assumed:',
    ...assumed,
  ].join('\n');
}

function formatRow({ id, result, previous }: RehearsalRow): string[] {
  if (!result) return [];
  const { verdict, headline, sent, failed, summary, advice, evidence, chapter } = result;
  const counts = `${sent - failed} of ${sent} answered`;
  const outcome = verdict === 'unknown' ? counts : `${headline}, ${counts}`;
  return [
    `${id.padEnd(13)}${verdict.toUpperCase().padEnd(10)}${outcome}${previous ? ` (before: ${previous.headline})` : ''}`,
    `  ${summary}`,
    ...evidence.map(({ afterMs, text }) => `${evidenceTime(afterMs).padStart(13)}  ${text}`),
    ...(advice ? [`  ${advice}`] : []),
    ...(chapter ? [`  To learn more: lab open ${chapter}`] : []),
  ];
}
