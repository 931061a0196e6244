import type { Passage, Permission } from '../../contracts/explain/passage.ts';
import type { PolicyRule } from '../../contracts/k8s/index.ts';
import type { GateGrant } from '../../contracts/trace/gates.ts';
import type { TraceEvent } from '../../contracts/trace/index.ts';
import { parseRequest } from './client-hops.ts';
import { refusalOf, senderOf, userInWords } from './refusal.ts';

const ALLOWED_BY_RBAC = /^RBAC: allowed by (\w+) "([^"/]*)[^"]*" of (\w+) "(.*)" to (\w+) "(.*)"$/;
/** Admission sees these as CONNECT, whatever their method. */
const CONNECTS = new Set(['exec', 'attach', 'portforward', 'proxy']);

/** Undefined for discovery that went well, and for a request that was only inferred from a watch. */
export function passageOf(request: TraceEvent, response: TraceEvent): Passage | undefined {
  const refusal = refusalOf(request, response);
  const user = request.detail?.['user'];
  const isDiscovery = request.detail?.['discovery'] && request.client?.program !== 'curl';
  if (typeof user !== 'string' || (isDiscovery && !refusal)) return undefined;
  const grant = response.detail?.['grant'] as GateGrant | undefined;
  const warning = response.detail?.['admissionWarning'];
  return {
    seq: request.seq,
    request: request.label,
    sender: senderOf(request),
    user: refusal?.user ?? userInWords(user),
    isAdmin: user === 'kubernetes-admin',
    code: response.code ?? 200,
    isRead: request.detail?.['read'] === true && !CONNECTS.has(parseRequest(request).subresource),
    ...(parseRequest(request).resource.endsWith('accessreviews') && { isQuestion: true }),
    ...(typeof warning === 'string' && { warning }),
    permission: grant && permissionOf(grant),
    refusal,
  };
}

function permissionOf({ reason, rule, by }: GateGrant): Permission | undefined {
  const [, bindingKind, binding, roleKind, role, subjectKind, subject = ''] = ALLOWED_BY_RBAC.exec(reason) ?? [];
  if (!bindingKind) return by ? { source: by } : undefined;
  return {
    source: `${bindingKind} ${binding}`,
    subject: `${subjectKind} ${subjectKind === 'ServiceAccount' ? subject.split('/')[0] : subject}`,
    role: `${roleKind} ${role}`,
    rule: rule && ruleInWords(rule),
  };
}

function ruleInWords({ verbs, resources, nonResourceURLs = [], resourceNames }: PolicyRule): string {
  const listed = (names: readonly string[], all: string): string => (names.includes('*') ? all : names.join(', '));
  const targets = resources ? listed(resources, 'every resource') : listed(nonResourceURLs, 'every path');
  return `${listed(verbs, 'every verb')} on ${targets}${resourceNames?.length ? ` named ${resourceNames.join(', ')}` : ''}`;
}
