// Says at which gate of the API server a request stopped, and why.
import { shortenMessage } from '../../base/text/shorten.ts';
import type { Refusal } from '../../contracts/explain/refusal.ts';
import type { GateStop } from '../../contracts/trace/gates.ts';
import type { TraceEvent } from '../../contracts/trace/index.ts';
import { componentOf, nameOf } from './words.ts';

const MAX_REASON_LENGTH = 160;

const UNAUTHENTICATED: Readonly<Record<NonNullable<GateStop['credential']> | 'unknown', string>> = {
  none: 'it has no credentials, and anonymous access is not allowed',
  token: 'its token is not valid',
  certificate: 'its client certificate is not valid',
  unknown: 'it has no valid credentials',
};

/** Authorization's message. It also names the user when an attempt to impersonate another is what was refused. */
const FORBIDDEN = /User "(.*?)" cannot (\S+) (?:resource|path) "(.*?)"(?:.*? in the namespace "(.*?)")?/;

/** What admission's messages have around the reason. */
const ADMISSION_WORDING: readonly (readonly [RegExp, string])[] = [
  [/^.*? is forbidden: /, ''],
  [/^is /, 'it is '],
  [/^ValidatingAdmissionPolicy '(.*?)' with binding '.*?' denied request: /, 'policy $1: '],
  [/^admission webhook "(.*?)" denied the request: /, 'webhook $1: '],
  [/^Internal error occurred: failed calling webhook "(.*?)".*/, 'the call to webhook $1 failed'],
  // Pod Security gives the fields to set in brackets. The terminal has room for them.
  [/(?<=^violates PodSecurity .*) \([^)]*(\)|…$)/g, ''],
  [/^violates PodSecurity "(\w+):.*?": /, 'it breaks the $1 level: '],
];

/** Undefined unless a gate stopped the request: an invalid or missing object is no such refusal. */
export function refusalOf(request: TraceEvent, response: TraceEvent): Refusal | undefined {
  const stop = response.detail?.['stop'] as GateStop | undefined;
  if (!stop) return undefined;
  const { gate, plugin, credential = 'unknown' } = stop;
  const message = (response.detail?.['message'] as string | undefined) ?? '';
  const common = { gate, sender: senderOf(request), code: response.code ?? 403 };
  if (gate === 'authentication') return { ...common, reason: UNAUTHENTICATED[credential] };
  const traced = (request.detail?.['user'] as string | undefined) ?? '';
  if (gate === 'admission')
    return { ...common, user: userInWords(traced), ...(plugin && { plugin }), reason: admissionReason(message) };
  const [, user = traced, verb, resource, namespace] = FORBIDDEN.exec(message) ?? [];
  const access = verb ? `${verb} on ${resource}${namespace ? ` in namespace ${namespace}` : ''}` : 'this request';
  return { ...common, user: userInWords(user), reason: `no rule allows ${access}` };
}

/** One sentence, for a hop or a beat. */
export function refusalSentence({ gate, user, plugin, reason }: Refusal): string {
  const end = reason.endsWith('…') ? reason : `${reason}.`;
  if (gate === 'authentication') return `The request stopped at authentication: ${end}`;
  return `The request of ${user} stopped at ${gate}${plugin ? `, in ${plugin}` : ''}: ${end}`;
}

export function senderOf(request: TraceEvent): string {
  if (request.from === 'you') return request.client?.program ?? 'client';
  return nameOf(componentOf(request)).replace(/^the /, '');
}

export function userInWords(user: string): string {
  if (user === 'system:anonymous') return 'the anonymous user';
  const [, account] = /^system:serviceaccount:[^:]+:(.+)$/.exec(user) ?? [];
  if (account) return `ServiceAccount ${account}`;
  const [, node] = /^system:node:(.+)$/.exec(user) ?? [];
  return node ? `node ${node}` : `user ${user}`;
}

function admissionReason(message: string): string {
  const line = message.trim().split('\n')[0] ?? '';
  const plain = ADMISSION_WORDING.reduce((text, [pattern, words]) => text.replace(pattern, words), line);
  const reason = plain.replace(/[.\s]+$/, '') || 'no reason was given';
  return shortenMessage(reason, MAX_REASON_LENGTH);
}
