import { pointAlong, type Point } from '../../../../app/shared/diagram/geometry.ts';
import type { Choreography, Flight } from './choreography.ts';
import { wireBetween } from '../../../../app/shared/map/routes.ts';
import type { MapScene } from '../../../../app/shared/map/scene.ts';

const RADIUS = 4.5;
const MINOR_RADIUS = 3;
const FLOW_FADE_MS = 900;
const LINE_ALPHA = 0.6;

export interface Frame {
  readonly wires: MapScene['wires'];
  readonly now: number;
  /** Edges light up instead of carrying discs. */
  readonly reducedMotion: boolean;
  /** The colour of a component. */
  readonly hueOf: (id: string) => string;
}

/** Draws the messages in flight, each in its sender's hue. */
export function drawMessages(context: CanvasRenderingContext2D, plan: Choreography, frame: Frame): void {
  const { wires, now, reducedMotion } = frame;
  context.setLineDash(reducedMotion ? [] : [6, 4]);
  context.lineDashOffset = -(now / 30) % 10;
  // Tiled nodes share one edge, which is drawn once.
  const flows = [...plan.flows.values()].map(({ from, to, instances, until }) => ({
    points: wireBetween(wires, from, to, instances),
    from,
    until,
  }));
  for (const { points, from, until } of new Map(flows.map((flow) => [JSON.stringify(flow.points), flow])).values()) {
    context.strokeStyle = frame.hueOf(from);
    if (points) drawLine(context, points, LINE_ALPHA * Math.min(1, (until - now) / FLOW_FADE_MS));
  }
  for (const flight of plan.flights) if (flight.startAt <= now) drawFlight(context, flight, frame);
}

function drawFlight(context: CanvasRenderingContext2D, { event, startAt, endAt }: Flight, frame: Frame): void {
  const points = wireBetween(frame.wires, event.from, event.to, event.instances);
  if (!points) return;
  context.fillStyle = context.strokeStyle = frame.hueOf(event.from);
  if (frame.reducedMotion) return drawLine(context, points, LINE_ALPHA);
  const progress = Math.min(1, (frame.now - startAt) / (endAt - startAt));
  const isMinor = event.kind === 'response' || event.kind === 'watch' || event.detail?.['read'] === true;
  const eased = progress * progress * (3 - 2 * progress);
  const { x, y } = pointAlong(points, eased);
  context.globalAlpha = isMinor ? 0.6 : 1;
  context.beginPath();
  context.arc(x, y, isMinor ? MINOR_RADIUS : RADIUS, 0, Math.PI * 2);
  context.fill();
}

function drawLine(context: CanvasRenderingContext2D, points: readonly Point[], alpha: number): void {
  context.globalAlpha = alpha;
  context.lineWidth = 2.5;
  context.beginPath();
  for (const { x, y } of points) context.lineTo(x, y);
  context.stroke();
}
