import { OUTBOUND_KEY, type OutboundRecord } from '../apiserver/outbound/outbound-gate.ts';
import { CONNECTING_KINDS, targetsIn } from '../apiserver/outbound/targets.ts';
import { openBytes } from '../machinery/credentials/sealed-bytes.ts';
import { HardwareRecord, type Image } from './image.ts';

/** The image with all connections from the host denied, whatever the file says was allowed. */
export function markImported(image: Image): Image {
  const imported = outboundTargets(image);
  const value = new HardwareRecord({ imported, allowed: [] } satisfies OutboundRecord);
  const items = new Map(image.items).set(OUTBOUND_KEY, { value, createRevision: 0, modRevision: 0, version: 0 });
  return { ...image, items };
}

/** The addresses outside the cluster to which its API server could connect. */
export function outboundTargets(image: Image): string[] {
  return [...image.items]
    .filter(([key]) => key.startsWith('/registry/') && CONNECTING_KINDS.test(key))
    .flatMap(([, { value }]) => targetsIn(JSON.parse(openBytes(value.encode()).plain.toString())));
}
