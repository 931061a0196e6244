// What the map has to say about its state. The bar under it shows one of these, and the proofs read them all.
import type { FaultMark } from '../../contracts/explain/diagnosis.ts';
import { isInFocus } from '../diagram/focus.ts';
import { subjectUids } from '../diagram/subject.ts';
import { drawnPods } from '../diagram/workloads.ts';
import { isInScope } from '../namespaces.ts';
import { contextRemark } from './context-remarks.ts';
import { symptomSentence } from './held-back/symptom.ts';
import type { MapState } from './input.ts';
import { machineFaultsSentence } from './machine-faults.ts';
import { OVERLAYS } from './overlays/index.ts';
import type { Remark } from './overlays/overlay.ts';
import { takeoverSentence } from './replicated/takeover.ts';
import { awaitsSwitch, switchRemark } from './switched-off.ts';
import { mainWait, type Wait } from './wait-sentence.ts';

const ONLY_REPORTED = 'In this step, the map shows only what the API server knows.';

export interface Sentences {
  /** While explanations are held back, nothing else is said. */
  readonly symptom?: string | undefined;
  readonly takeover?: string | undefined;
  /** Without an overlay that speaks, it explains a mark. */
  readonly overlay?: Remark | undefined;
  readonly ofMachines?: string | undefined;
  /** Beside a symptom, it can be skipped but is not told. */
  readonly wait: Wait | undefined;
}

export function sentencesOf(state: MapState): Sentences {
  const { timers, cluster, subject = [], scope } = state;
  const wait = timers && mainWait(timers, cluster, subject, scope);
  const symptom = symptomSentence(state);
  if (symptom) return { symptom, wait };
  return {
    takeover: takeoverSentence(state),
    overlay: remarkOf(state),
    ofMachines: state.heldBack?.includes('unreported') ? ONLY_REPORTED : machineFaultsSentence(state),
    wait,
  };
}

function remarkOf(state: MapState): Remark | undefined {
  const remarks = OVERLAYS.filter(({ id }) => state.overlays.includes(id)).flatMap((overlay): Remark[] => {
    const text = overlay.sentence?.(state);
    if (!text) return [];
    const verdict = overlay.verdict?.(state);
    const remark: Remark = { text, weight: overlay.weight?.(state) ?? 'state', ...(verdict && { verdict }) };
    // What a later switch will bring is not yet the learner's concern.
    return remark.weight === 'state' && awaitsSwitch(state) ? [] : [remark];
  });
  const ofSwitches = switchRemark(state);
  if (ofSwitches) remarks.unshift(ofSwitches);
  const ofContext = contextRemark(state.cluster);
  if (ofContext) remarks.unshift(ofContext);
  const mark = markToTell(state);
  if (mark) remarks.push({ text: mark.summary, weight: 'fault', ...(mark.isPast && { verdict: 'pending' }) });
  return remarks.find(({ weight }) => weight !== 'hint') ?? remarks[0];
}

/** In a step, only a mark on what the step is about, or the wait after a repair. */
function markToTell({ marks = [], subject = [], scope, cluster }: MapState): FaultMark | undefined {
  const shown = marks.filter(({ object }) => object.namespace === undefined || isInScope(object.namespace, scope));
  if (shown.length === 0 || subject.length === 0) return shown[0];
  const uids = subjectUids(subject, cluster, drawnPods(cluster));
  const pods = cluster.pods.filter(({ uid }) => uids.has(uid)).map(({ name }) => `Pod/${name}`);
  return shown.find(({ object, isPast }) => isPast ?? isInFocus([...subject, ...pods], object));
}
