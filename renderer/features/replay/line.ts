// What the line under the map says. It belongs to the latest command, and is true now.
import type { JourneyView } from '../../../app/contracts/explain/journey.ts';
import type { Scope } from '../../../app/contracts/explain/scope.ts';
import type { Remark, Verdict } from '../../../app/shared/map/overlays/overlay.ts';
import type { Sentences } from '../../../app/shared/map/sentences.ts';
import type { Wait } from '../../../app/shared/map/wait-sentence.ts';
import { isInScope } from '../../../app/shared/namespaces.ts';
import { commandWithoutValues } from './command-title.ts';
import { conclusionOf, type Conclusion, type Present } from './conclusion.ts';

export interface LineInput {
  readonly present: Present;
  readonly sentences: Sentences;
  /** Why the picture or the journey cannot be shown. */
  readonly problem?: string | undefined;
  /** The beat or hop that the picture shows. */
  readonly told?: Pick<Conclusion, 'summary' | 'inferred'> | undefined;
  /** The latest command, unless it is still being told or a step's set-up has outdated it. */
  readonly journey?: Pick<JourneyView, 'command' | 'effect' | 'beats' | 'ghosts'> | undefined;
  /** The namespaces that the views show. */
  readonly scope?: Scope | undefined;
  /** A command on a node has followed it. */
  readonly isSuperseded?: boolean;
  readonly showsHops?: boolean;
  /** The step is about a chain of causes. */
  readonly isChain?: boolean;
  /** The gates that are drawn beside the line. */
  readonly gates?: { readonly isRefused: boolean; readonly sentence?: string | undefined } | undefined;
}

export interface Line {
  readonly source: 'symptom' | 'problem' | 'told' | 'remark' | 'hint' | 'wait' | 'command';
  readonly text: string;
  /** The command that the text is about. */
  readonly origin?: string;
  readonly inferred?: boolean | undefined;
  readonly verdict?: Verdict | undefined;
}

/** More letters do not fit beside the visitors' chart. */
const MOST_BESIDE_CHART = 190;

export function lineOf(input: LineInput): Line {
  const { sentences, problem, told, journey, gates } = input;
  const { symptom, takeover, wait, overlay, ofMachines } = sentences;
  if (symptom) return { source: 'symptom', text: symptom };
  if (problem) return { source: 'problem', text: problem };
  if (told) return { source: 'told', text: told.summary, inferred: told.inferred };

  const standing = journey && conclusionOf(journey, input.present, input.showsHops ?? false);
  const conclusion = input.isSuperseded && !standing?.remains ? undefined : standing;
  const ofCommand: Line | undefined = conclusion && {
    source: 'command',
    text: conclusion.summary,
    origin: commandWithoutValues(journey!.command),
    inferred: conclusion.inferred,
    verdict: conclusion.failed ? 'failure' : 'success',
  };
  const failure = conclusion?.failed ? ofCommand : undefined;
  // A command that set nothing off is not what the cluster waits for, so the line tells both.
  const aside = journey?.beats.every(({ cause }) => cause === 'you') && journey.ghosts.length === 0 && ofCommand?.text;
  const isWaitBeside = wait && ofCommand && !follows(wait, journey!.beats);
  const ofWait: Line | undefined = wait && {
    source: 'wait',
    text: withAside(wait.sentence, aside || undefined),
    verdict: 'pending',
  };
  const byImportance: (Line | false | undefined)[] = [
    !gates?.isRefused && remark(takeover),
    overlay?.weight === 'urgent' && ofOverlay(overlay),
    gates?.isRefused && (remark(gates.sentence) ?? failure),
    overlay?.weight === 'request' && ofOverlay(overlay),
    remark(journey && input.scope && filteredOut(journey, input.scope)),
    (!isWaitBeside || ofWait?.text !== wait.sentence) && ofWait,
    overlay?.weight === 'running' && endingOn(overlay, conclusion?.remains ? failure : undefined),
    failure,
    overlay?.weight === 'fault' && ofOverlay(overlay),
    input.isChain && ofCommand,
    overlay?.weight === 'state' && ofOverlay(overlay),
    remark(gates?.sentence),
    ofCommand,
    remark(ofMachines),
    overlay?.text ? { source: 'hint', text: overlay.text } : undefined,
  ];
  return byImportance.find((line): line is Line => Boolean(line)) ?? { source: 'remark', text: '' };
}

/** Otherwise the command would seem to have done nothing. */
function filteredOut({ effect, beats }: Pick<JourneyView, 'effect' | 'beats'>, scope: Scope): string | undefined {
  if (effect !== 'changed' || scope.namespace === undefined) return undefined;
  const hidden = beats
    .filter(({ cause, failed }) => cause === 'you' && !failed)
    .flatMap(({ effects }) => effects)
    .find(({ kind, namespace }) => namespace && !isInScope(namespace, scope, kind));
  return (
    hidden &&
    `Your command was about ${hidden.kind} ${hidden.name} in the namespace ${hidden.namespace}, but the namespace filter shows only ${scope.namespace}.`
  );
}

/** A command that went past the API server, such as a cut, may be why a node has fallen silent. */
function follows({ about }: Wait, beats: JourneyView['beats']): boolean {
  const touched = beats.flatMap(({ effects, claim }) => [...effects, ...(claim?.of ?? [])]);
  const isTouched = ({ kind, name }: NonNullable<Wait['about']>[number]): boolean =>
    (kind === 'Node' && beats.every(({ cause }) => cause !== 'you')) ||
    touched.some((one) => typeof one !== 'string' && one.kind === kind && one.name === name);
  return about?.some(isTouched) ?? true;
}

const remark = (text: string | undefined): Line | undefined => (text ? { source: 'remark', text } : undefined);

const ofOverlay = ({ text, weight, verdict = weight === 'fault' ? 'failure' : undefined }: Remark): Line | undefined =>
  text ? { source: 'remark', text, verdict } : undefined;

const withAside = (text: string, aside: string | undefined): string =>
  aside && aside.length + text.length < MOST_BESIDE_CHART ? `${aside} ${text}` : text;

/** That visitors are answered in spite of a failure is often the lesson. */
function endingOn(overlay: Remark, failure: Line | undefined): Line | undefined {
  if (!failure) return ofOverlay(overlay);
  const both = `${overlay.text} ${failure.text}`;
  return { source: 'remark', text: both.length > MOST_BESIDE_CHART ? failure.text : both };
}
