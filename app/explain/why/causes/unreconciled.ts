import type { DiagnosisNote } from '../../../contracts/explain/diagnosis.ts';
import type { KubeObject, Pod, Stored } from '../../../contracts/k8s/index.ts';
import { conditionsOf } from '../../objects/conditions.ts';
import { lastWriteOf } from '../../objects/last-write.ts';
import type { Investigation } from '../investigation.ts';
import { info, warning } from '../note.ts';
import { named } from '../words.ts';
import { definitionOf, operatorsOf } from './operators.ts';
import { podsOf, runsStandIn } from './simulator-limits.ts';
import { mirrorNote } from './static-pods.ts';

/** A controller that works has looked at a change by then. */
const RECONCILE_MS = 10_000;

/** A status that reports no problem means little if no controller has looked at the current spec. */
export function unreconciledNotes(object: Stored<KubeObject>, context: Investigation): DiagnosisNote[] {
  const lag = lagOf(object, context);
  if (!lag) return [];
  const mirror = mirrorNote(object as Pod, context);
  if (mirror) return warning(object, mirror, 'only a mirror changed');
  const summary = `${lag}.${standInController(object, context)}`;
  return context.now - lastWriteOf(object) < RECONCILE_MS
    ? info(summary)
    : warning(object, summary, 'status is out of date');
}

function lagOf(object: Stored<KubeObject>, context: Investigation): string | undefined {
  const { status } = object as { status?: object };
  const version = definitionOf(object, context)?.spec.versions.find(({ name }) =>
    object.apiVersion.endsWith(`/${name}`),
  );
  if (!status && version?.subresources?.status) return 'No controller has written its status';
  const reported = [status, ...conditionsOf(object)]
    .map((part) => (part as { observedGeneration?: unknown } | undefined)?.observedGeneration)
    .filter((value) => typeof value === 'number');
  const observed = Math.max(...reported);
  const { generation = observed } = object.metadata;
  if (reported.length === 0 || observed >= generation) return undefined;
  const what = observed > 0 ? 'its latest change' : 'it';
  return `No controller has reconciled ${what} yet: its generation is ${generation}, and its observedGeneration is ${observed}`;
}

function standInController(object: Stored<KubeObject>, context: Investigation): string {
  const spec = definitionOf(object, context)?.spec;
  if (!spec || context.standIns.size === 0) return '';
  const operators = operatorsOf(spec.group, spec.names.plural, context);
  if (!operators[0]) return ' If its controller runs as a stand-in, it never will.';
  const areStandIns = operators.every((one) => podsOf(one, context).some((pod) => runsStandIn(pod, context)));
  return areStandIns ? ` ${named(operators[0])}, which has the rights to do so, is a stand-in and never will.` : '';
}
