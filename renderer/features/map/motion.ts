// A thing comes from what caused it, and fades away where it stood.
import { center } from '../../../app/shared/diagram/geometry.ts';
import type { Item } from '../../../app/shared/map/item.ts';

const TRAVEL_MS = 450;
const LEAVE_MS = 900;

export function arrive(element: HTMLElement, { origin, box }: Item): void {
  if (!origin) return;
  const { x, y } = center(box);
  const start = { translate: `${origin.x - x}px ${origin.y - y}px`, scale: 0.3, offset: 0 };
  element.animate([start], { duration: TRAVEL_MS, easing: 'ease-out' });
}

/** An empty outline does the leaving, so that the Pod itself is gone at once for the keyboard and screen readers. */
export function leave(element: HTMLElement, map: HTMLElement): void {
  const { shape, owner = '' } = element.dataset;
  if (shape !== 'pod' || !map.isConnected || document.hidden) return;
  const outline = document.createElement('div');
  outline.className = 'map-item has-figure';
  outline.style.cssText = element.style.cssText;
  outline.inert = true;
  Object.assign(outline.dataset, { shape, owner, state: 'terminating', notInPicture: '' });
  const heptagon = element.querySelector('svg')!.cloneNode(true) as SVGElement;
  heptagon.dataset['look'] = 'terminating';
  outline.append(heptagon);
  map.append(outline);
  outline.animate({ opacity: 0 }, { duration: LEAVE_MS, easing: 'ease-in', fill: 'forwards' }).onfinish = () =>
    outline.remove();
}
