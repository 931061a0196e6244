import { OrreryError } from '../base/errors/index.ts';
import type { Diagnosis, DiagnosisCause, Problem } from '../contracts/explain/diagnosis.ts';
import { isWarning, toneOf } from '../shared/diagnosis-tone.ts';
import { kindWord, namespaceFlag } from '../shared/kubectl.ts';
import { groupBy } from '../shared/diagram/group-by.ts';
import { groupedByCause } from '../shared/problem-groups.ts';
import type { ObjectRef } from '../contracts/explain/object-ref.ts';
import type { Explanations } from '../explain/explanations.ts';
import { findKind } from '../explain/objects/kinds.ts';
import { apiDown } from '../explain/why/causes/api-servers.ts';
import { adminLockedOut } from '../explain/why/causes/lost-data.ts';
import { rootOf } from '../explain/why/finding.ts';
import type { LabCommand, LabContext } from './command.ts';
import { parseFlags } from './flags.ts';
import { contextNamespace, flaggedNamespace, NAMESPACE_FLAG } from './target-namespace.ts';
import { failingComponents, titleOfReading } from '../shared/diagram/architecture.ts';

const USAGE = 'usage: lab why KIND/NAME [-n NAMESPACE] [--json]';
const OPTIONS = { ...NAMESPACE_FLAG, json: { type: 'boolean' } } as const;

export const whyCommand: LabCommand = {
  section: 'understand',
  usage: [
    'lab why KIND/NAME [-n NAMESPACE] [--json]  Explain why an object is unhealthy',
    'lab why                            List the unhealthy objects by root cause',
  ],
  assistance: 'diagnosis',
  run: explain,
};

/** `lab why`: succeeds whenever it has an answer, whether or not the object is healthy. */
async function explain(args: readonly string[], { explanations, gate }: LabContext): Promise<string> {
  const { values, positionals } = parseFlags(args, OPTIONS, USAGE);
  const namespace = flaggedNamespace(values);
  const { why } = explanations;
  const hint = gate.verdict('diagnosis') === 'counts-as-help' ? '\n\nThis counts as a hint.' : '';
  if (positionals.length === 0) {
    const architecture = explanations.cluster.capability('architecture')?.current;
    if (architecture?.outage) throw new OrreryError('no-api', architecture.outage);
    const list = await why.problemsWithLogs(namespace);
    const { problems, inProgress } = list;
    const context = why.lastKnown();
    // Orrery's own watches may outlast the load balancer or etcd.
    const down = apiDown(context);
    const isLockedOut = !down && adminLockedOut(context) !== undefined;
    const { isStale, refusal } = explanations.objects;
    if (isStale || isLockedOut || down) {
      // An error counts as no hint, so it may give none.
      const outage = hint ? undefined : why.outage(context);
      const root = outage && rootOf(outage);
      const cause = root && root.state !== 'unknown' ? ` ${root.summary}` : '';
      if (isLockedOut || (!down && refusal))
        throw new OrreryError('no-api', `The API server answers, but Orrery cannot read the objects.${cause}`);
      throw new OrreryError('no-api', `The API server does not answer.${cause}`, {
        remedy: architecture ? 'Try: lab architecture' : 'Try: lab component list',
      });
    }
    explanations.objects.requireWatched('Pod', namespace);
    const onlyNamespace = explanations.objects.onlyNamespaceOf('Pod');
    // Looking for warnings examines every Pod again, and the text has them only when there is no problem.
    const warned = values.json || problems.length === 0 ? list.warned() : [];
    const warnings = warned.map(({ object, summary }) => ({ object, summary }));
    if (values.json) return JSON.stringify({ problems, warnings, onlyNamespace });
    // A provider's component has no object that could be listed.
    const failing = failingComponents(architecture).map(
      (one) => `${titleOfReading(one)} is failing. ${one.evidence}\n  ${one.command}`,
    );
    const hidden = architecture?.hidden ? [architecture.hidden] : [];
    const undecided = formatInProgress(inProgress);
    const found = formatProblems(problems, onlyNamespace);
    // An empty list comes last, so that the first line never reassures too early.
    const sections =
      problems.length > 0
        ? [found, ...undecided]
        : [...undecided, ...formatWarned(warned.map(({ object }) => object)), found];
    return [...failing, ...sections, ...hidden].join('\n\n') + hint;
  }
  const diagnosis = await why.diagnose(await parseTarget(positionals.join('/'), namespace, explanations));
  return values.json ? JSON.stringify(diagnosis) : formatDiagnosis(diagnosis) + hint;
}

async function parseTarget(
  target: string,
  namespace: string | undefined,
  explanations: Explanations,
): Promise<ObjectRef> {
  const [typed, name, ...extra] = target.split('/');
  if (!typed || !name || extra.length > 0)
    throw new OrreryError('bad-target', 'Name one object with its kind, such as pod/web or svc/shop.', {
      remedy: USAGE,
    });
  const { cluster, objects: cache } = explanations;
  await cache.sync();
  // The API server has never answered: the diagnosis says why, whatever the kind.
  if (cache.kinds.length === 0) return { kind: typed, namespace, name };
  const served = findKind(cache.kinds, typed);
  if (!served)
    throw new OrreryError('unknown-kind', `The cluster has no resource type "${typed}".`, {
      remedy: 'List them with: kubectl api-resources',
    });
  const { apiVersion, kind, namespaced } = served;
  return {
    apiVersion,
    kind,
    namespace: namespaced ? (namespace ?? (await contextNamespace(cluster))) : undefined,
    name,
  };
}

const commandFor = ({ object: { kind, name, namespace } }: Pick<Problem, 'object'>): string =>
  `lab why ${kindWord(kind)}/${name}${namespaceFlag(namespace)}`;

const linesOf = (problem: Problem): string[] => [problem.summary, `  ${commandFor(problem)}`];

const under = (heading: string, problems: readonly Problem[]): string =>
  [heading, ...problems.flatMap(linesOf).map((line) => `  ${line}`)].join('\n');

/** Without it, deleting a broken Pod would look like a cure while its replacement starts. */
function formatInProgress(inProgress: readonly Problem[]): string[] {
  return inProgress.length > 0 ? [under('Still in progress, so it is too early to tell:', inProgress)] : [];
}

/** A real cluster has many warnings, so each namespace gets one line. */
function formatWarned(warned: readonly ObjectRef[]): string[] {
  if (!warned[0]) return [];
  const lines = [...groupBy(warned, ({ namespace }) => namespace ?? 'cluster-wide')].map(
    ([namespace, objects]) =>
      `  ${namespace}: ${objects.map(({ kind, name }) => `${kindWord(kind)}/${name}`).join(', ')}`,
  );
  const example = warned.find(({ kind }) => kind === 'Service') ?? warned[0];
  const heading = 'These objects have a warning:';
  return [[heading, ...lines.sort(), `To read one: ${commandFor({ object: example })}`].join('\n')];
}

function formatProblems(problems: readonly Problem[], onlyNamespace: string | undefined): string {
  const sections = groupedByCause(problems).map((group) =>
    group.cause ? under(`Root cause: ${group.cause}`, group.problems) : group.problems.flatMap(linesOf).join('\n'),
  );
  const checked = onlyNamespace ? 'objects' : 'nodes, workloads, Services, routes or claims';
  const none = `No unhealthy ${checked} found.\nThis check sent no request, so it does not show that an app works.`;
  const list = sections.join('\n\n') || none;
  return onlyNamespace ? `${list}\n\nOf the namespaces, Orrery can see only ${onlyNamespace}.` : list;
}

export function formatCauses(causes: readonly DiagnosisCause[], lastLabel: string): string {
  const lines = causes.flatMap(({ summary, evidence = [] }, index) => [
    `${index === 0 ? '' : '  ← '}${index === causes.length - 1 ? lastLabel : ''}${summary}`,
    ...evidence.map((line) => `      ${line}`),
  ]);
  return lines.join('\n');
}

const LAST_LABELS = { broken: 'Root cause: ', waiting: 'In progress: ', unknown: '' };

function formatCommands(commands: readonly string[]): string | undefined {
  return commands[0] && `To find this yourself:\n  ${[...new Set(commands)].join('\n  ')}`;
}

function formatWarnings({ headline, notes }: Diagnosis): string {
  const warnings = notes.filter(isWarning);
  const lines = warnings.flatMap(({ summary, evidence = [] }) => [
    `  Warning: ${summary}`,
    ...evidence.map((line) => `      ${line}`),
  ]);
  const sections = [
    [headline, ...lines].join('\n'),
    notes.flatMap((note) => (isWarning(note) ? [] : note.summary)).join(' '),
    formatCommands(warnings.flatMap(({ commands = [] }) => commands)),
  ];
  return sections.filter(Boolean).join('\n\n');
}

function formatDiagnosis(diagnosis: Diagnosis): string {
  const { verdict, summary, causes, commands, changedBy } = diagnosis;
  if (verdict === 'healthy') return toneOf(diagnosis) === 'warning' ? formatWarnings(diagnosis) : summary;
  const sections = [
    formatCauses(causes, LAST_LABELS[verdict]),
    changedBy && `Last related change:\n  ${changedBy}`,
    formatCommands(commands),
  ];
  return sections.filter(Boolean).join('\n\n');
}
