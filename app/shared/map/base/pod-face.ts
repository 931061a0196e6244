// A Pod: a heptagon with a cube for each container, its app's name, and the generated part quietly.
import type { Health } from '../../../contracts/explain/health.ts';
import type { ContainerView } from '../../../contracts/ipc/map.ts';
import { grown, type Box, type Size } from '../../diagram/geometry.ts';
import type { DrawnPod } from '../../diagram/workloads.ts';
import { badgeOn, TextBlock, type Face } from '../figure.ts';
import type { Glyph } from '../item.ts';
import { arrangeSeat } from '../layout/grid.ts';
import { heading, label, quiet, strong, type Caption, type Typesetter } from '../typesetter.ts';

/** By the number of containers: their size, and their centres, as shares of the heptagon. */
const CUBES = [
  { size: 0.5, at: [[0.5, 0.52]] },
  {
    size: 0.36,
    at: [
      [0.33, 0.53],
      [0.67, 0.53],
    ],
  },
  {
    size: 0.32,
    at: [
      [0.5, 0.35],
      [0.35, 0.62],
      [0.65, 0.62],
    ],
  },
  {
    size: 0.28,
    at: [
      [0.36, 0.38],
      [0.64, 0.38],
      [0.36, 0.67],
      [0.64, 0.67],
    ],
  },
] as const;
/** Kubernetes generates names without vowels. An adopted Pod keeps the name that a person gave it. */
const GENERATED_END = /[^aeiou-]{5}$/;
/** A CronJob adds it to the name of each Job. */
const SCHEDULED_MINUTE = /-\d{8}$/;
/** Decides where a suffix stands, so that the Pods of one app look alike. */
const WIDE_SUFFIX = quiet('mw888');
const STARTING = [undefined, 'PodInitializing', 'ContainerCreating'];

/** `web-7d876db474-mm4cx` is `web` and `mm4cx`. The ordinal of a StatefulSet's Pod is part of its name. */
export function splitName({ name, workload, isStatic, node }: DrawnPod): { app: string; suffix: string } {
  if (isStatic && name.endsWith(`-${node}`)) return { app: name.slice(0, -`-${node}`.length), suffix: '' };
  const [, kind, app = ''] = workload.split('/');
  const isGenerated = kind !== 'StatefulSet' && name.startsWith(`${app}-`) && GENERATED_END.test(name);
  return isGenerated
    ? { app: app.replace(SCHEDULED_MINUTE, ''), suffix: name.split('-').at(-1)!.slice(-5) }
    : { app: name, suffix: '' };
}

interface PodLook {
  /** The most important first. */
  readonly captions: readonly Caption[];
  /** A Pod in another namespace has its name. */
  readonly hasNamesake: boolean;
  readonly isWalled: boolean;
}

export function podFace(
  pod: DrawnPod,
  { captions, hasNamesake, isWalled }: PodLook,
  size: Size,
  type: Typesetter,
): Face {
  const arrangement = arrangeSeat(size);
  const { figure, lines } = arrangement;
  const { width } = arrangement.text;
  const { app, suffix: generated } = splitName(pod);
  const suffix = quiet(hasNamesake ? type.shortened(`in ${pod.namespace}`, width, 'caption') : generated);
  const names = [...(figure.width >= 60 ? [heading(app)] : []), strong(app), label(app, 'ink')];
  const inOneLine = names.find((name) => type.width(name, hasNamesake ? suffix : WIDE_SUFFIX) <= width);
  // Terminating is written quietly, but matters more than the suffix.
  const forStatus = pod.health === 'terminating' ? 1 : 0;
  const forTrouble = Math.max(forStatus, captions.filter(({ tone }) => tone !== 'muted').length);
  const block = new TextBlock(arrangement, type);
  if (inOneLine && suffix.text) block.line([[inOneLine, suffix], [inOneLine]]);
  else {
    block.wrap(names, 1);
    if (block.freeLines === lines) block.wrap(names.slice(-1), Math.min(2, lines - Math.max(1, forTrouble)));
    if (block.freeLines === lines) block.line([[label(type.shortened(app, width, 'label'), 'ink')]]);
    if (block.freeLines > forTrouble) block.line([[suffix]]);
  }
  for (const [index, caption] of captions.entries())
    block.caption(caption, Math.max(1, block.freeLines - Math.max(0, forTrouble - index - 1)));
  const shape = isWalled ? grown(figure, -Math.round(figure.width * 0.15)) : figure;
  return { ...block.face({ kind: 'pod' }), glyphs: podGlyphs(shape, pod.health, containerStates(pod)) };
}

export function podGlyphs(shape: Box, state: Health, containers: readonly Health[] = [state]): Glyph[] {
  const { size, at } = CUBES[Math.min(containers.length, CUBES.length) - 1]!;
  const side = 2 * Math.round((size * shape.width) / 2);
  const cubes = at.map(([x, y], index): Glyph => ({
    kind: 'container',
    // A warning is about the Pod, whose containers run.
    state: containers[index] === 'warning' ? 'ready' : containers[index],
    x: shape.x + x * shape.width - side / 2,
    y: shape.y + y * shape.height - side / 2,
    width: side,
    height: side,
  }));
  return [
    { kind: 'pod', state, ...shape },
    ...cubes,
    ...(state === 'failed' || state === 'warning' || state === 'done' ? [badgeOn(shape, state)] : []),
  ];
}

function containerStates({ containers, helpers = [], health }: DrawnPod): Health[] {
  const stateOf = ({ state, reason }: ContainerView): Health => {
    if (state === 'running') return 'ready';
    if (reason === 'Completed') return 'done';
    return STARTING.includes(reason) ? 'waiting' : 'failed';
  };
  const all = [...helpers, ...containers];
  return all.length > 1 ? all.map(stateOf) : [health];
}
