import type { Bridge } from '../../bridge/bridge.ts';
import { notices, RECEIPT_MS } from '../../state/notices.svelte.ts';
import { textMeasurer } from '../measure-text.ts';
import { drawingOf } from './drawing.ts';
import { svgFile, type Slide } from './svg-file.ts';

const POLL_MS = 20;
/** A view that is still loading after this long is not saved. */
const TIMEOUT_MS = 10_000;

export interface PictureToSave {
  /** What is saved, as the dialog and the file name call it. */
  readonly name: 'journey' | 'picture';
  readonly title: string;
  readonly secondsPerSlide?: number;
  /** Called once a file has been chosen. */
  readonly slides: () => Promise<readonly Slide[]>;
}

/** Asks for a file and writes the slides to it, in the colours of the current theme. */
export function savePicture(
  bridge: Bridge,
  { name, title, slides, secondsPerSlide = 0 }: PictureToSave,
): Promise<void> {
  return notices.attempt(async () => {
    const choice = { mode: 'save', title: `Save the ${name}`, extension: 'svg', suggestedName: `${name}.svg` } as const;
    const file = await bridge.request('app:choose-path', choice);
    if (!file) return;
    const colors = {
      paper: colorOf('paper'),
      ink: colorOf('ink'),
      hairline: colorOf('hairline'),
      accent: colorOf('accent'),
    };
    const svg = svgFile({ title, slides: await slides(), secondsPerSlide, colors, measure: textMeasurer() });
    await bridge.request('replay:save', { file, svg });
    const message = `Saved as ${file}. It opens in any browser, and holds only what the diagram showed.`;
    const receipt = name === 'journey' ? 'Journey saved' : 'Picture saved';
    notices.show({ id: 'exported', severity: 'info', title: receipt, message, timeoutMs: RECEIPT_MS });
  }, `The ${name} could not be saved`);
}

/** What a view shows once `isReady` holds, it has loaded and its transitions have ended. */
export async function slideOf(view: HTMLElement, isReady = (): boolean => true): Promise<Slide> {
  const deadline = performance.now() + TIMEOUT_MS;
  do {
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
    if (!view.isConnected) throw new Error('The view was closed.');
    if (performance.now() > deadline) throw new Error('The view did not finish loading.');
  } while (!isReady() || view.querySelector('[aria-busy="true"]'));
  for (const animation of view.getAnimations({ subtree: true }))
    if (animation.effect?.getComputedTiming().endTime !== Infinity) animation.finish();
  return { drawing: drawingOf(view) };
}

/** A token can be an expression that depends on the theme, so an element resolves it. */
function colorOf(token: string): string {
  const probe = document.body.appendChild(document.createElement('span'));
  probe.style.color = `var(--${token})`;
  const { color } = getComputedStyle(probe);
  probe.remove();
  return color;
}
