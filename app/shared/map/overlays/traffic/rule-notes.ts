// Each node's rule is spelled out: one address becomes one of several.
import { bottom, type Box } from '../../../diagram/geometry.ts';
import { showsDetail } from '../../details.ts';
import { PLACES } from '../../item.ts';
import type { Sheet } from '../../sheet.ts';
import type { Tag } from '../../tags.ts';
import { quiet, strong } from '../../typesetter.ts';
import type { Flow } from './travels.ts';

const MAX_ADDRESSES = 3;
/** From the rules' lower left corner to the free seats beside them. */
const OFFSET = { x: -120, y: 56 };

export function besideRules(rules: Box, node: string): Pick<Tag, 'near' | 'place' | 'hue'> {
  return { near: { x: rules.x + OFFSET.x, y: bottom(rules) + OFFSET.y }, place: PLACES.node(node), hue: 'kube-proxy' };
}

export function drawRuleNotes({ map }: Flow, sheet: Sheet): void {
  const { cluster } = sheet.input;
  const ref = map.services.length === 1 ? map.services[0]!.ref : undefined;
  const service = cluster.services.find(({ name, namespace }) => name === ref?.name && namespace === ref.namespace);
  if (!service || !showsDetail(sheet.input, 'rules')) return;
  for (const { id, role, node = '' } of map.stations) {
    const box = sheet.boxOf(id);
    if (role !== 'rules' || !box) continue;
    const links = map.links.filter(({ from }) => from === id);
    const addresses = links.flatMap(({ to }) => sheet.contents.pods.find((pod) => pod.id === to)?.ip ?? []);
    if (links.length === 0 || links.length > MAX_ADDRESSES || addresses.length < links.length) continue;
    // The Pods show the addresses that the note names, unless they have trouble to report.
    for (const [index, { to }] of links.entries())
      if (sheet.captions.get(to)?.tone === 'muted')
        sheet.captions.set(to, { wordings: [addresses[index]!], tone: 'muted' });
    sheet.tags.push({
      id: `rule/${node}`,
      ...besideRules(box, node),
      lines: [strong(`Rule for ${service.clusterIP}`, 'hue'), quiet(`to ${addresses.join(' or ')}`)],
    });
  }
}
