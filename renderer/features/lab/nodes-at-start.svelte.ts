import { SvelteMap } from 'svelte/reactivity';
import type { NodeInside } from '../../../app/contracts/explain/inside-node.ts';
import type { StepView } from '../../../app/contracts/lab/view.ts';
import type { StageState } from '../../state/stage.svelte.ts';
import type { LabState } from './lab.svelte.ts';

/** Looks once at a step's nodes when it has been set up, so that their drawing can mark what the learner changed. */
export function rememberNodesAtStart(lab: LabState, stage: () => StageState): void {
  const byStep = new SvelteMap<StepView['id'], NodeInside[]>();
  const step = $derived(lab.chapter.steps.find(({ isActive, waitsForReader }) => isActive && !waitsForReader));
  // As text, because every round of checks brings an equal step.
  const id = $derived(lab.isReady && lab.startedStep === undefined ? step?.id : undefined);
  const nodes = $derived(step?.comparedNodes?.join(' '));

  async function remember(stepId: string, names: readonly string[]): Promise<void> {
    const looks = await Promise.allSettled(
      names.map((node) => lab.host.bridge.request('inside:node', { node, part: 'setup', acceptHint: false })),
    );
    // A node that could not be read is drawn without marks.
    const values = looks.flatMap((look) => (look.status === 'fulfilled' ? look.value : []));
    byStep.set(
      stepId,
      values.filter((value) => value !== 'counts-as-hint'),
    );
  }

  $effect(() => {
    if (id && nodes) void remember(id, nodes.split(' '));
  });
  $effect(() => void (stage().step.nodesAtStart = byStep.get(lab.readStep?.id ?? '') ?? []));
}
