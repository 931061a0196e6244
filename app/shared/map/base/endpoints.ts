import { right } from '../../diagram/geometry.ts';
import { objectKey } from '../../diagram/object-key.ts';
import { showsDetail } from '../details.ts';
import { isNamedBy } from '../identity.ts';
import { routeVia } from '../routes.ts';
import type { Sheet } from '../sheet.ts';

/** More lines than this say less than none. */
const MAX_LINES = 8;

/** A Pod shows its address, unless it has trouble to report. */
export function sayEndpointAddresses({ input, contents, captions }: Sheet): void {
  if (!showsDetail(input, 'addresses')) return;
  for (const { id, ip } of contents.pods)
    if (ip && captions.get(id)?.tone !== 'bad') captions.set(id, { wordings: [ip], tone: 'muted' });
}

/** Quiet lines from a Service that is in question to the Pods that it lists. Arrows would suggest that requests take them. */
export function drawEndpoints(sheet: Sheet): void {
  const { input, contents, layout } = sheet;
  if (contents.isReplay || sheet.hasPathsToPods) return;
  const named = [...(input.subject ?? []), ...(input.pinned ?? [])];
  for (const { name, namespace, podUids } of input.cluster.services) {
    const card = sheet.items.get(objectKey({ kind: 'Service', namespace, name }));
    if (!card || !isNamedBy(named, card) || podUids.length > MAX_LINES) continue;
    for (const { id } of contents.pods.filter(({ uid }) => podUids.includes(uid))) {
      const box = sheet.boxOf(id);
      const points = box && routeVia(sheet, card.box, right(layout.lane) - 6, box);
      if (points)
        sheet.link({
          id: `${card.id} ${id}`,
          from: card.id,
          verb: 'lists',
          to: id,
          points,
          state: 'idle',
          hue: 'kube-apiserver',
        });
    }
  }
}
