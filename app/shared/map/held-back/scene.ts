// Keeps an open question's answer out of the scene. It works on what goes in and what comes out, so no drawing knows of it.
import type { SceneInput } from '../input.ts';
import type { Item, Link } from '../item.ts';
import { maskOf } from './mask.ts';
import { withoutTopics } from './topics.ts';

interface Drawn {
  readonly items: readonly Item[];
  readonly links: readonly Link[];
}

/** Facts are left out or become a question mark. None is replaced by another, so what remains is true. */
export function holdingBack<Scene extends Drawn>(input: SceneInput, draw: (input: SceneInput) => Scene): Scene {
  if (!input.heldBack) return draw(input);
  const mask = maskOf(input.heldBack);
  // Text is measured as it will be shown, so neither a gap nor a shortened name betrays the answer.
  const scene = draw({ ...input, ...withoutTopics(input), measure: (text, style) => input.measure(mask(text), style) });
  const masked = <Part extends Pick<Item, 'id' | 'label' | 'texts'>>(part: Part): Part => ({
    ...part,
    ...(part.label && { label: mask(part.label) }),
    ...(part.texts && { texts: part.texts.map((run) => ({ ...run, text: mask(run.text) })) }),
  });
  return { ...scene, items: scene.items.map(masked), links: scene.links.map(masked) };
}
