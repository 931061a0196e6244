import type { TrafficTarget } from '../../contracts/explain/traffic.ts';
import type { Service, Stored } from '../../contracts/k8s/index.ts';
import { httpRules, urlOfRule } from '../request/http-rules.ts';
import { objectOfTarget, type Entry } from '../traffic/entry.ts';
import type { Investigation } from '../why/investigation.ts';

/** Each page gets its own visitors, which cost time. */
const MOST_PAGES = 6;

/** A URL for each rule of the Ingress or HTTPRoute through which this entry leads. */
export function urlsBeside({ rule }: Entry, { objects }: Investigation): string[] {
  const rules = httpRules(objects).filter(({ owner }) => owner.metadata.uid === rule?.owner.metadata.uid);
  const urls = rules.flatMap((one) => urlOfRule(one) ?? []).filter((url) => URL.canParse(url));
  return [...new Set(urls.map((url) => new URL(url).href))];
}

/** The targets that visitors request: every path of an Ingress or HTTPRoute, or else the target itself. */
export function pagesOf({ to }: TrafficTarget, entry: Entry, context: Investigation): string[] {
  const kind = objectOfTarget(to)?.kind;
  const urls = kind === 'Ingress' || kind === 'HTTPRoute' ? urlsBeside(entry, context) : [];
  return urls.length > 1 ? urls.slice(0, MOST_PAGES) : [to];
}

export function servicesBehind(entry: Entry, { objects }: Investigation): Stored<Service>[] {
  const backends = (entry.rule?.backends ?? []).filter(({ weight }) => weight > 0);
  const named = entry.hasProxy ? backends.map(({ service }) => objects.get<Service>(service)) : [entry.service];
  return named.filter((service) => service !== undefined);
}

/** A page is the same one through its Service and through its Ingress. */
export function pageKeysOf(entry: Entry, context: Investigation): string[] {
  const { pathname } = entry.url;
  return servicesBehind(entry, context).map(({ metadata }) => `${metadata.namespace}/${metadata.name} ${pathname}`);
}
