// With session affinity, each node's rules say which Pod they keep choosing. The lines alone look like any others.
import { splitName } from '../../base/pod-face.ts';
import type { Sheet } from '../../sheet.ts';
import { quiet, strong } from '../../typesetter.ts';
import { besideRules } from './rule-notes.ts';
import type { Flow } from './travels.ts';

const LEAST_IN_A_ROW = 3;

/** Where a node's rules keep sending their clients, by station id. */
export function keptDestinations({ map, travels }: Flow): Map<string, string> {
  const kept = new Map<string, string>();
  for (const { id, role } of map.keepsClients ? map.stations : []) {
    const ends = travels.filter(({ path }) => path.includes(id)).map(({ path }) => path.at(-1)!);
    const inARow = ends.length - 1 - ends.findLastIndex((end) => end !== ends.at(-1));
    if (role === 'rules' && inARow >= LEAST_IN_A_ROW) kept.set(id, ends.at(-1)!);
  }
  return kept;
}

export function drawAffinityNotes(flow: Flow, sheet: Sheet): void {
  const kept = keptDestinations(flow);
  for (const { id, node = '' } of flow.map.stations) {
    const box = sheet.boxOf(id);
    const pod = sheet.contents.pods.find((one) => one.id === kept.get(id));
    if (!box || !pod) continue;
    const { app, suffix } = splitName(pod);
    const name = `${app} ${suffix}`.trim();
    sheet.tags.push({
      id: `affinity/${node}`,
      ...besideRules(box, node),
      lines: [strong('Session affinity', 'hue'), quiet(`stays with ${name} on ${pod.node}`)],
    });
  }
}
