// Rules of an Ingress or HTTPRoute that no request can match.
import type { Ingress, KubeObject, Stored } from '../../../contracts/k8s/index.ts';
import { NGINX_PREFIX } from '../../../base/k8s/nginx-paths.ts';
import { groupBy } from '../../../shared/diagram/group-by.ts';
import { httpRules, type HttpRoute, type HttpRule } from '../../request/http-rules.ts';
import { about, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { named } from '../words.ts';

export function unchosenRules(object: Stored<KubeObject>, context: Investigation): Finding[] {
  if (object.kind !== 'Ingress' && object.kind !== 'HTTPRoute') return [];
  const own = context.index(rulesByOwner).get(object.metadata.uid) ?? [];
  return own.flatMap((rule) => shadowed(rule, context) ?? literalWildcard(rule, context) ?? []);
}

const rulesByOwner = ({ objects }: Investigation): Map<string, HttpRule[]> =>
  groupBy(httpRules(objects), ({ owner }) => owner.metadata.uid);

/** Rules with the same key match the same requests. A prefix ignores its last slash. */
function matchKey({ address, gateway, port, host, match: { path } }: HttpRule): string {
  const value = path.type === 'PathPrefix' ? path.value.replace(/\/$/, '') : path.value;
  return JSON.stringify([address, gateway?.metadata.uid, port, host, path.type, value]);
}

/** A canary, or a route that tells methods apart, is meant to share its path. */
function sharesPath({ metadata, spec }: Stored<HttpRoute>): boolean {
  const hasMethod = spec?.rules?.some(({ matches }) => matches?.some(({ method }) => method)) ?? false;
  return hasMethod || metadata.annotations?.[`${NGINX_PREFIX}canary`] === 'true';
}

const competes = ({ owner, address, path }: HttpRule): boolean =>
  address !== undefined && path !== undefined && !sharesPath(owner);

const rivalsByKey = ({ objects }: Investigation): Map<string, HttpRule[]> =>
  groupBy(httpRules(objects).filter(competes), matchKey);

function shadowed(rule: HttpRule, context: Investigation): Finding | undefined {
  const { owner, host = '', path } = rule;
  const rivals = competes(rule) ? context.index(rivalsByKey).get(matchKey(rule))! : [];
  const others = rivals.map((one) => one.owner).filter((one) => one !== owner);
  const createdAt = owner.metadata.creationTimestamp;
  const older = others.find(({ metadata }) => metadata.creationTimestamp < createdAt);
  const rival = older ?? others.find(({ metadata }) => metadata.creationTimestamp === createdAt);
  if (!rival) return undefined;
  const { namespace } = rival.metadata;
  const other = `${named(rival)}${namespace === owner.metadata.namespace ? '' : ` in namespace ${namespace}`}`;
  const summary = older
    ? `${named(owner)} gets no request for ${host}${path}: ${other} is older, and has the same host and path.`
    : `${named(owner)} and ${other} both have a rule for ${host}${path}, and only one of them gets its requests.`;
  return about(owner, summary, {
    caption: 'path has a rival',
    commands: [`kubectl get ${owner.kind.toLowerCase()} -A`],
  });
}

function literalWildcard({ owner, path, match }: HttpRule, { cluster }: Investigation): Finding | undefined {
  if (match.path.type !== 'PathPrefix' || !path?.includes('*')) return undefined;
  const paths = (owner as Ingress).spec?.rules?.flatMap(({ http }) => http?.paths ?? []) ?? [];
  const isUpToController = paths.some((one) => one.path === path && one.pathType === 'ImplementationSpecific');
  // The load balancers of Google and AWS do read a wildcard there.
  if (isUpToController && cluster.provider !== 'sim') return undefined;
  const prefix = path.replace(/\/?[^/]*\*.*/, '') || '/';
  const summary = `In the prefix path ${path} of ${named(owner)}, the * is a plain character and no wildcard. The path ${prefix} matches everything below it.`;
  return about(owner, summary, { caption: '* is no wildcard' });
}
