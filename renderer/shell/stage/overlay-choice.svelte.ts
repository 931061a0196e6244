import { COMPONENT_NAMES, type LayerName, type StepView } from '../../../app/contracts/lab/view.ts';
import { componentsInQuestion } from '../../../app/shared/map/step-picture.ts';
import { JOURNEY_PANEL } from '../../features/journey/journey.svelte.ts';
import type { Taught } from '../../features/journey/stops.ts';
import type { StageState } from '../../state/stage.svelte.ts';

interface Situation {
  readonly steps: readonly Pick<StepView, 'components' | 'state' | 'subject'>[];
  readonly isPlayground: boolean;
  /** The chapter's learner switches the components on. All are drawn, and a replay tells their work in beats. */
  readonly switches?: boolean | undefined;
  /** The learner has met the components in some chapter, so this one draws them all too. */
  readonly keepsComponents?: boolean | undefined;
}

const setOf = (kinds: readonly string[] | undefined): Taught => kinds && new Set(kinds);

/** Which overlays are on, and whether a replay goes in hops. The learner's choice comes before the step's. */
export class OverlayChoice {
  readonly #stage: StageState;
  readonly #situation: () => Situation;
  readonly #isHopShown: () => boolean;
  /** As text, because every round of checks brings equal steps. */
  readonly #inQuestion: string = $derived.by(() => {
    const { step, focus, opened } = this.#stage;
    const named = [...step.subject, ...focus, typeof opened === 'string' ? opened : ''];
    return componentsInQuestion(this.#situation().steps, named).join(' ');
  });
  readonly #wantsHops: boolean = $derived.by(() => {
    const { panel, wantsHops, wantsComponents, isPlain } = this.#stage;
    return (
      panel === JOURNEY_PANEL ||
      (wantsHops ?? (this.#inQuestion !== '' && wantsComponents !== false && !isPlain && !this.#situation().switches))
    );
  });
  readonly #showsComponents: boolean = $derived.by(() => {
    const { wantsComponents, overlays } = this.#stage;
    if (this.#wantsHops || this.#isHopShown()) return true;
    const { isPlayground, switches = false, keepsComponents = false } = this.#situation();
    const isAskedFor = overlays.includes('components') || this.#inQuestion !== '';
    return wantsComponents ?? (isAskedFor || isPlayground || switches || keepsComponents);
  });
  /** The kinds of component that Components draws. Undefined: all. */
  readonly taught: readonly string[] | undefined = $derived.by(() => {
    const kinds = this.#inQuestion.split(' ');
    const { wantsComponents, panel } = this.#stage;
    const wantsAll = wantsComponents || panel === JOURNEY_PANEL || this.#situation().keepsComponents;
    return wantsAll || this.#inQuestion === '' || kinds.length === COMPONENT_NAMES.length ? undefined : kinds;
  });
  /** The components at which a replay stops. Empty: it goes in beats. */
  readonly hopsBetween: Taught = $derived(setOf(this.#wantsHops ? this.taught : []));
  readonly shown: readonly LayerName[] = $derived.by(() => {
    const others = this.#stage.overlays.filter((overlay) => overlay !== 'components');
    return this.#showsComponents ? ['components', ...others] : others;
  });

  constructor(stage: StageState, situation: () => Situation, isHopShown: () => boolean) {
    this.#stage = stage;
    this.#situation = situation;
    this.#isHopShown = isHopShown;
  }

  /** A step about a component draws it, even if the learner had switched Components off. */
  beginStep(): void {
    const stage = this.#stage;
    const needsThem = this.#inQuestion !== '' || stage.overlays.includes('components') || this.#situation().switches;
    if (stage.wantsComponents === false && needsThem) stage.wantsComponents = undefined;
  }

  toggle(overlay: LayerName): void {
    const stage = this.#stage;
    const wasOn = this.shown.includes(overlay);
    if (overlay !== 'components') {
      stage.overlays = wasOn ? stage.overlays.filter((other) => other !== overlay) : [...stage.overlays, overlay];
      return;
    }
    stage.wantsComponents = !wasOn;
    if (!wasOn) return;
    stage.wantsHops = undefined;
    stage.panel = undefined;
  }
}
