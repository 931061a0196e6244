// With session affinity, each node's rules say which Pod they keep choosing. The lines alone look like any others.
import { splitName } from '../../base/pod-face.ts';
import type { Sheet } from '../../sheet.ts';
import { quiet, strong } from '../../typesetter.ts';
import { besideRules } from './rule-notes.ts';
import type { Flow } from './travels.ts';

const LEAST_IN_A_ROW = 3;

export function drawAffinityNotes({ map, travels }: Flow, sheet: Sheet): void {
  if (!map.keepsClients) return;
  for (const { id, role, node = '' } of map.stations) {
    const box = sheet.boxOf(id);
    if (role !== 'rules' || !box) continue;
    const ends = travels.filter(({ path }) => path.includes(id)).map(({ path }) => path.at(-1));
    const inARow = ends.length - 1 - ends.findLastIndex((end) => end !== ends.at(-1));
    const pod = sheet.contents.pods.find((one) => one.id === ends.at(-1));
    if (!pod || inARow < LEAST_IN_A_ROW) continue;
    const { app, suffix } = splitName(pod);
    const name = `${app} ${suffix}`.trim();
    sheet.tags.push({
      id: `affinity/${node}`,
      ...besideRules(box, node),
      lines: [strong('Session affinity', 'hue'), quiet(`stays with ${name} on ${pod.node}`)],
    });
  }
}
