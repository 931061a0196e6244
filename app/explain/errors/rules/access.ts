// The server that the command called answered with a 401 or 403.
import type { GateStop } from '../../../contracts/trace/gates.ts';
import { accessDenied, parseDenial } from '../../why/causes/access.ts';
import { adminLockedOut } from '../../why/causes/lost-data.ts';
import { rootOf } from '../../why/finding.ts';
import type { Command } from '../command/command.ts';
import { ANY_ERROR } from '../command/shells.ts';
import { toolOf } from '../command/tools.ts';
import { parseCommandLine } from '../command/words.ts';
import { group, type Advice, type Rules } from './rule.ts';

/** In a log line or in JSON, the quotes of the server's message are escaped. */
const inAnyQuotes = ({ source }: RegExp): RegExp => new RegExp(source.replaceAll('"', String.raw`\\*"`));

const NO_PERMISSION = inAnyQuotes(
  /User "(.+?)" cannot (\w+) (?:resource "(.+?)" in API group ".*?" (?:in the namespace "(.+?)"|at the cluster scope)|path "(.+?)")/,
);
export const UNAUTHORIZED = inAnyQuotes(
  /You must be logged in to the server|Please enter Username|asked for the client to provide credentials|(?:: |"reason": ?"|err=")Unauthorized\b/,
);
/** The errors of a shell session were explained while it was open. */
export const SESSION = / -- (?:\S*\/)?(?:a|ba)?sh$|^(?:lab shell|ssh) \S+$/;
const SHOWS_TEXT = /^(?:ssh \S+ )?(?:sudo )?(?:journalctl|systemctl|crictl logs|cat|grep|head|tail|less|diff)\b/;

/** A refusal in a log, an event or a file was somebody else's. */
function sentTheRequest({ tool, name, line, output, rest }: Command): boolean {
  if (SESSION.test(line) || (SHOWS_TEXT.test(rest[1]?.text ?? '') && !ANY_ERROR.test(output))) return false;
  if (tool)
    return (
      !/^kubectl (get|describe|events|logs|diff)$/.test(name) ||
      ANY_ERROR.test(output) ||
      output.startsWith('Please enter')
    );
  return !SHOWS_TEXT.test(line) && !parseCommandLine(line).some(({ words }) => toolOf(words[0]!.text));
}

/** kubectl's names for the flags that choose who asks, by those of kubectl and helm. */
const IDENTITY_FLAGS = new Map(
  Object.entries({
    kubeconfig: 'kubeconfig',
    context: 'context',
    user: 'user',
    as: 'as',
    'as-group': 'as-group',
    'kube-context': 'context',
    'kube-as-user': 'as',
    'kube-as-group': 'as-group',
  }),
);

/** The flags with which kubectl asks as the same user. Undefined if the credentials came from somewhere else. */
function identityOf(command: Command): string | undefined {
  const hasOwnCredentials = command.flag('token', 'kube-token', 'client-key') ?? /\bKUBECONFIG=/.test(command.line);
  if (!command.tool || hasOwnCredentials || command.output.includes('command terminated with')) return undefined;
  return command.flags
    .filter(({ name }) => IDENTITY_FLAGS.has(name))
    .map(({ name, value = '' }) => ` --${IDENTITY_FLAGS.get(name)}=${command.quote(value)}`)
    .join('');
}

/** @param credential what the record shows that the request had */
export function notLoggedIn(command: Command, credential?: GateStop['credential']): Advice {
  const identity = identityOf(command);
  const owner = identity === undefined ? 'request' : 'context';
  const reason = {
    unknown: `the certificate or token of this ${owner} is missing, expired or not ${identity === undefined ? 'for this server' : 'from this cluster'}`,
    none: `this ${owner} has no certificate or token`,
    token: `the token of this ${owner} is expired, revoked or not from this cluster`,
    certificate: `the client certificate of this ${owner} is expired or not from this cluster`,
  }[credential ?? 'unknown'];
  if (identity === undefined)
    return {
      explanation: `The server answered with 401, so it does not know who you are: ${reason}.`,
      topic: 'unauthorized',
    };
  const fix = `kubectl config view --minify${identity}`;
  return { explanation: `The API server does not know who you are: ${reason}.`, fix, topic: 'unauthorized' };
}

/** A new Role is no cure, and this user could not create one. */
function adminRefused({ around, flags }: Command, user: string): Advice {
  if (user !== 'kubernetes-admin' || flags.some(({ name }) => name === 'as')) return undefined;
  const context = around.investigate();
  const lockout = context && adminLockedOut(context);
  if (lockout)
    return { explanation: `${lockout.summary} ${rootOf(lockout).summary}`, fix: lockout.because?.commands?.[0] };
  return 'The API server answers, but refuses kubernetes-admin, who normally may do everything. Check that the ClusterRoleBinding kubeadm:cluster-admins exists, that etcd still has its data, and that the API server uses RBAC.';
}

function notPermitted(command: Command, user: string, verb: string, resource: string, namespace?: string): Advice {
  if (user === 'system:anonymous')
    return `The request had no certificate or token, so it counted as system:anonymous, who has no permission to ${verb} ${resource}. Send credentials with it.`;
  const [, home, account] = /^system:serviceaccount:(.+):(.+)$/.exec(user) ?? [];
  const who = account ? `ServiceAccount ${account} of namespace ${home}` : `User ${user}`;
  const grant = namespace
    ? `in namespace ${namespace}. RBAC needs a Role and a RoleBinding`
    : 'across the cluster. RBAC needs a ClusterRole and a ClusterRoleBinding';
  const asUser = ` --as=${command.quote(user)}`;
  // Another command of the line may have asked as somebody else.
  const hasOtherUser = /\s--as[= ]|\blab pipeline /.test(command.line) && !command.flag('as');
  const identity = hasOtherUser ? asUser : (identityOf(command) ?? asUser);
  const fix = `kubectl auth can-i --list${namespace ? command.namespaceFlag(namespace) : ''}${identity}`;
  const request = parseDenial(command.output);
  const context = command.around.investigate();
  const inGroup = request?.group ? ` (API group ${request.group})` : '';
  return {
    explanation: `${who} has no permission to ${verb} ${resource}${inGroup} ${grant} that allow it.`,
    cause: request && context && accessDenied(request, context)?.because?.summary,
    fix,
  };
}

/** A server refused the request, whichever client sent it. */
export const ACCESS: Rules = group(
  { isFor: sentTheRequest, holdsAnywhere: true, topic: 'forbidden', mayBeIntended: true },
  {
    unauthorized: { when: UNAUTHORIZED, say: (command) => notLoggedIn(command) },
    'admin-refused': { when: NO_PERMISSION, say: adminRefused },
    rbac: { when: NO_PERMISSION, say: notPermitted },
    'no-service-account': {
      when: /error looking up service account (\S+)\/(\S+):/,
      say: 'The Pod uses the ServiceAccount $2, which does not exist in namespace $1. Create it first.',
      fix: 'kubectl create serviceaccount $2 -n $1',
    },
    quota: {
      when: /(?:exceeded|failed) quota: (\S+?)[,:] /,
      say: 'The ResourceQuota $1 does not allow this. Every container must state the resources that it counts, and their sum must fit.',
      fix: 'kubectl describe resourcequota$n',
    },
    'limit-range': {
      when: /forbidden: \[?(?:maximum|minimum) (\w+) usage per/,
      say: "The $1 is outside what the namespace's LimitRange allows.",
      fix: 'kubectl describe limitrange$n',
    },
    'pod-security': {
      when: /forbidden: violates PodSecurity "(\w+)/,
      say: 'The namespace enforces the $1 Pod Security Standard. The message lists what the Pod must change, mostly under securityContext.',
    },
    'system-namespace': {
      when: /namespaces "(.+)" is forbidden: this namespace may not be deleted/,
      say: 'The cluster needs the namespace $1, so it cannot be deleted.',
    },
    'still-deleting': {
      when: /because it is being terminated|object is being deleted: /,
      say: 'The old object, or its namespace, is still being deleted. Try again when it is gone.',
    },
    'no-priority-class': {
      when: /no PriorityClass with name (\S+) was found/,
      say: 'There is no PriorityClass $1. Create it before the Pod.',
      fix: 'kubectl get priorityclasses',
    },
    'no-runtime-class': {
      when: /pod rejected: RuntimeClass "(.+?)" not found/,
      say: 'The Pod names the RuntimeClass $1, which does not exist. Create it before the Pod; it belongs to no namespace.',
      fix: 'kubectl get runtimeclasses',
    },
    'image-denied': {
      when: /image policy webhook backend denied|images rejected by webhook backend/,
      say: "The admission plug-in ImagePolicyWebhook asked its backend about the Pod's images, and the backend denied one.",
    },
    'other-refusal': {
      isGeneral: true,
      when: /is forbidden: |^Error from server \(Forbidden\)/m,
      say: 'The API server answered, and does not allow this request. The end of its message says which permission or rule stands in the way.',
    },
    // This server may be a registry, a chart repository or an app.
    'http-refusal': {
      isGeneral: true,
      when: /\b(40[13]):? (?:Unauthorized|Forbidden)|(?:status code|returned error):? (40[13])\b/,
      topic: undefined,
      say: (_, status) =>
        `The server answered with ${status}, so the connection works. ${status === '401' ? 'It got no valid credentials: log in, or check the token or password.' : 'It does not allow this request: check the credentials and their permissions.'}`,
    },
  },
);

/** A wait keeps trying after a refusal, so it may never end. */
export const ACCESS_WHILE_RUNNING: Rules = {
  'refused-while-waiting': {
    program: 'kubectl',
    when: NO_PERMISSION,
    typed: / (?:wait|rollout status) /,
    topic: 'forbidden',
    say: notPermitted,
  },
};
