import { OrreryError } from '../base/errors/index.ts';
import { lookAtArchitecture } from '../cluster/architecture/look.ts';
import type { Architecture } from '../contracts/explain/architecture.ts';
import type { LabCommand } from './command.ts';
import { parseFlags } from './flags.ts';
import { table } from './table.ts';

const USAGE = 'usage: lab architecture [--json]';

export const architectureCommand: LabCommand = {
  section: 'understand',
  usage: ['lab architecture [--json]          Show what the API tells of each component'],
  assistance: 'diagnosis',
  async run(args, { explanations, gate }) {
    const { values, positionals } = parseFlags(args, { json: { type: 'boolean' } }, USAGE);
    if (positionals.length > 0)
      throw new OrreryError('usage', 'lab architecture takes no name: it shows all eight components.', {
        remedy: USAGE,
      });
    const architecture = await lookAtArchitecture(explanations.cluster);
    if (values.json) return asJson(architecture);
    return asText(architecture) + (gate.verdict('diagnosis') === 'counts-as-help' ? '\n\nThis counts as a hint.' : '');
  },
};

function asJson({ components, hidden, outage }: Architecture): string {
  const entries = components.map(({ name, place, state, where, evidence, command }) => ({
    name,
    place,
    state,
    evidence: outage ?? `${where} ${evidence}`,
    command,
  }));
  return JSON.stringify({ components: entries, hidden, outage });
}

/** The table comes last, where a short terminal still shows it. */
function asText({ components, hidden, outage }: Architecture): string {
  if (outage)
    return `${outage}\nSo nothing is known of the components' state. To check the connection: kubectl version`;
  const details = components.map(({ name, where, evidence, command }) => [name, where, evidence, command].join('\n  '));
  const rows = components.map(({ name, place, program, state, brief, isNormal }) => [
    name,
    program ? `${place} (${program})` : place,
    state,
    state === 'unknown' && !isNormal ? '' : brief,
  ]);
  return [...details, table(['COMPONENT', 'PLACE', 'STATE', 'EVIDENCE'], rows), hidden].filter(Boolean).join('\n\n');
}
