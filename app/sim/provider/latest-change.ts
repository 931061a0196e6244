// Which entries of the timeline could have repaired an app whose Pods kept running.
import { StoredObject } from '../apiserver/registry/stored-object.ts';
import type { Entry, Step } from '../durability/image.ts';

/** These reach a running Pod or the way to it, also when a controller such as Flux writes them. */
const CONFIGURATION = /^\/registry\/(configmaps|secrets|services\/specs|networkpolicies|ingress|gateway\.networking)\b/;

/** Such as the client that `kubectl run --rm` starts for one request. */
function isOfBarePod([key, item]: Step): boolean {
  const isOwned = item?.value instanceof StoredObject && item.value.object.metadata.ownerReferences?.length;
  return key.startsWith('/registry/pods/') && !isOwned;
}

function isChange({ mark, command, steps }: Entry): boolean {
  if (command) return true;
  return mark === undefined ? steps.some(([key]) => CONFIGURATION.test(key)) : !steps.every(isOfBarePod);
}

/** The answer as of an entry. Every request asks, and hours of heartbeats may lie behind the latest change. */
const known = new WeakMap<Entry, number>();

/** The `seq` of the latest such entry, or 0. */
export function latestChange(entries: readonly Entry[]): number {
  const found = entries.findLast((entry) => known.has(entry) || isChange(entry));
  const seq = found ? (known.get(found) ?? found.seq) : 0;
  if (entries.length > 0) known.set(entries.at(-1)!, seq);
  return seq;
}
