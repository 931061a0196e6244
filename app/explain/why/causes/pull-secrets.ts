import { repositoryOf } from '../../../base/k8s/image-name.ts';
import { isPullSecret, loginsFor, readPullSecret } from '../../../base/k8s/pull-secrets.ts';
import type { Pod, Secret, ServiceAccount, Stored } from '../../../contracts/k8s/index.ts';
import { eventTime } from '../../objects/object-index.ts';
import { about, firstFinding, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { listed, named } from '../words.ts';

/** containerd's words for a pull without a login. With tokens, that too ends in 401. */
const SENT_NO_LOGIN = /no basic auth credentials|anonymous token/;
const LONGEST_BACKOFF_MS = 300_000;

const namesOf = ({ spec }: Stored<Pod>): string[] => (spec?.imagePullSecrets ?? []).map(({ name = '' }) => name);

function secretsOf(pod: Stored<Pod>, context: Investigation): Stored<Secret>[] {
  const { namespace } = pod.metadata;
  return namesOf(pod).flatMap((name) => context.objects.get<Secret>({ kind: 'Secret', namespace, name }) ?? []);
}

export function unreadablePullSecret(pod: Stored<Pod>, context: Investigation): Finding | undefined {
  return firstFinding(secretsOf(pod, context), (secret) => {
    const { error } = readPullSecret(secret);
    return error ? about(secret, `The kubelet cannot read the logins in ${named(secret)}: ${error}.`) : undefined;
  });
}

/** Why a registry refuses a Pod's pull. */
export function pullRefused(pod: Stored<Pod>, image: string, error: string, context: Investigation): Finding {
  const refuses = `The registry refuses image ${image}`;
  const evidence = [error];
  const names = namesOf(pod);
  const because = names.length > 0 ? secretProblem(pod, image, error, context) : addedTooLate(pod, context);
  if (because) return because.isPast ? because : about(pod, `${refuses}.`, { evidence, because });
  const credentials =
    names.length > 0 ? `the imagePullSecret ${listed(names)} gives no access` : 'the Pod has no imagePullSecrets';
  return about(pod, `${refuses}: either the repository does not exist, or it is private and ${credentials}.`, {
    evidence,
  });
}

function addedTooLate(pod: Stored<Pod>, context: Investigation): Finding | undefined {
  const name = pod.spec?.serviceAccountName;
  if (!name) return undefined;
  const account = context.objects.get<ServiceAccount>({
    kind: 'ServiceAccount',
    namespace: pod.metadata.namespace,
    name,
  });
  if (!account?.imagePullSecrets?.length) return undefined;
  return about(
    pod,
    `The Pod has no imagePullSecrets. Those of ${named(account)} are copied only into Pods that are created after they were added.`,
  );
}

function secretProblem(pod: Stored<Pod>, image: string, error: string, context: Investigation): Finding | undefined {
  const secrets = secretsOf(pod, context);
  const logins = secrets.flatMap((secret) => readPullSecret(secret).logins.map((login) => ({ ...login, secret })));
  const used = loginsFor(image, logins).find(({ username, password }) => username || password);
  if (used) {
    const { secret, server, password, isOverridden } = used;
    const pull = context.events(pod).find(({ reason }) => reason === 'Pulling');
    const timing = { at: pull && eventTime(pull), longestWaitMs: LONGEST_BACKOFF_MS };
    const failure = about(pod, `The registry refused image ${image}.`, { evidence: [error] });
    const login = { subject: `a login in ${named(secret)}`, was: !SENT_NO_LOGIN.test(error), is: true };
    const past = context.ifOutdated({ ...failure, ...timing }, { ...login, has: 'appeared' }, secret);
    if (past) return past;
    const refused = `The registry refused the login for ${server} in ${named(secret)}.`;
    if (isOverridden)
      return about(
        secret,
        `${refused} Its auth field differs from its username and password, and the kubelet uses auth.`,
      );
    if (password.endsWith('\n'))
      return about(secret, `${refused} Its password ends in a newline. Encode it with echo -n.`);
    return about(secret, `${refused} Check its user name and password.`);
  }
  const { namespace } = pod.metadata;
  return (
    firstFinding(namesOf(pod), (name) => context.missing({ kind: 'Secret', namespace, name })) ??
    firstFinding(secrets, (secret) => unusedSecret(secret, image, error))
  );
}

function unusedSecret(secret: Stored<Secret>, image: string, error: string): Finding | undefined {
  const repository = repositoryOf(image);
  const server = `--docker-server=${repository.split('/')[0]}`;
  const create = `kubectl create secret docker-registry and ${server}`;
  // A real cluster's Secrets are watched without their data.
  if (!secret.data)
    return SENT_NO_LOGIN.test(error)
      ? about(
          secret,
          `At its last pull, the kubelet found no login for ${repository} in ${named(secret)}. It must be made with ${create}.`,
        )
      : undefined;
  if (!isPullSecret(secret))
    return about(
      secret,
      `${named(secret)} has the type ${secret.type}, and the kubelet reads logins from kubernetes.io/dockerconfigjson. Make one with ${create}.`,
    );
  const servers = readPullSecret(secret).logins.flatMap((login) =>
    login.username || login.password ? login.server : [],
  );
  if (servers.length === 0) return about(secret, `${named(secret)} holds no login. Make one with ${create}.`);
  return about(
    secret,
    `${named(secret)} is for ${listed(servers)}, so it has no login for ${repository}. A login's host and port must match the image's, and its path must be the start of the repository's. Use ${server}.`,
  );
}
