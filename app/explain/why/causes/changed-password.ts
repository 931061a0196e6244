import type { Container, Pod, Stored } from '../../../contracts/k8s/index.ts';
import { claimsOf, configReferencesOf, containerStatusesOf, isActive } from '../../objects/pods.ts';
import { about, firstFinding, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { named } from '../words.ts';
import { configReadBy, dataChangedAt } from './config-changes.ts';

const HELM_ADVICE = 'A chart that generates a random password makes a new one at each upgrade, unless it uses lookup.';

/** A refused login, with a Secret that is newer than a server that reads it too. Its old value is not known. */
export function changedPassword(
  client: Stored<Pod>,
  container: Container,
  context: Investigation,
): Finding | undefined {
  const { namespace } = client.metadata;
  const secrets = configReadBy(client, container, true).filter(({ ref }) => ref.kind === 'Secret');
  return firstFinding(secrets, (read) => {
    const secret = context.objects.get(read.ref);
    const changedAt = dataChangedAt(read, 0, context);
    if (!secret || !changedAt || isOlder(client, changedAt, context)) return undefined;
    const server = context.objects
      .list<Pod>('Pod', namespace)
      .filter((pod) => isActive(pod) && isOlder(pod, changedAt, context))
      .filter(
        ({ spec }) => !spec?.containers.some(({ name, image }) => name === container.name && image === container.image),
      )
      .find((pod) => configReferencesOf(pod).some(({ ref }) => ref.kind === 'Secret' && ref.name === read.ref.name));
    if (!server) return undefined;
    const helm = secret.metadata.annotations?.['meta.helm.sh/release-name'] ? ` ${HELM_ADVICE}` : '';
    return about(
      secret,
      `The login is refused, and ${named(secret)} changed after ${named(server)} was set up with it. A database keeps its first password, so if that was the change, restore the old one or set the new one in the database.${helm}`,
      { state: 'unknown' },
    );
  });
}

/** Its program has run since before that time, or its data has existed. */
function isOlder(pod: Stored<Pod>, time: number, context: Investigation): boolean {
  const starts = containerStatusesOf(pod).map(({ state }) => state?.running?.startedAt);
  const claims = claimsOf(pod).map((ref) => context.objects.get(ref)?.metadata.creationTimestamp);
  return [...starts, ...claims].some((since) => since && Date.parse(since) < time);
}
