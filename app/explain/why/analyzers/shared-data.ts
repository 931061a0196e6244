// Two database servers on one data directory: a second MySQL waits for the lock and fails, and a second PostgreSQL starts.
import path from 'node:path';
import type {
  Container,
  Deployment,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  Stored,
} from '../../../contracts/k8s/index.ts';
import { kubectl, kubectlLogs } from '../../../shared/kubectl.ts';
import { refOf } from '../../objects/object-source.ts';
import { isActive, isReady } from '../../objects/pods.ts';
import { lastErrors, lastWordsOf } from '../causes/log-lines.ts';
import { about, asNote, captioned, firstFinding, type Analyzer, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { named } from '../words.ts';

/** A container that runs a database, and the place of its data outside the Pod. */
interface Server {
  readonly pod: Stored<Pod>;
  readonly container: Container;
  readonly engine: 'mysql' | 'postgres';
  /** `claim data` */
  readonly volume: string;
  /** Equal for servers that see the same files. */
  readonly folder: string;
}

const MYSQL_DATA = '/var/lib/mysql';
const POSTGRES_HOME = '/var/lib/postgresql';
const BITNAMI_VOLUME = '/bitnami/postgresql';
const LOCK_REFUSED = /Unable to lock \S*ibdata1,? error: 11|Can't lock aria control file .* error: 11/;
const HAS_STARTED = /ready for connections|initialization has ended/;

export const sharedDataAnalyzer: Analyzer<Pod> = {
  kinds: ['Pod'],
  analyze(pod, context) {
    if (!isActive(pod)) return undefined;
    return firstFinding(serversOf(pod, context), (server) =>
      server.engine === 'mysql'
        ? lockedOut(server, context)
        : asNote(captioned('shares its data', secondPostgres(server, context))),
    );
  },
};

function lockedOut(server: Server, context: Investigation): Finding | undefined {
  const { pod, container } = server;
  const lines = context.log({ pod: refOf(pod), container: container.name, previous: false });
  const errors = lastErrors(lines);
  const refusal = errors.findLast((line) => LOCK_REFUSED.test(line));
  if (!refusal || lines.slice(lines.lastIndexOf(refusal)).some((line) => HAS_STARTED.test(line))) return undefined;
  const isWaiting = startOf(server) !== undefined;
  const holder = othersBeside(server, context)[0];
  // A holder that is on its way out frees the lock in a moment.
  if (holder ? !isActive(holder.pod) : isWaiting) return undefined;
  const symptom = isWaiting
    ? 'waits for the lock on its data files'
    : 'exited because it could not lock its data files';
  const gone = `Another process held the lock. No other database runs on ${server.volume} now, so the next try may succeed.`;
  return about(pod, `The database in ${named(pod)} ${symptom}. ${lastWordsOf(lines, errors, true)}`, {
    quotesLog: true,
    evidence: [refusal],
    commands: [kubectlLogs(refOf(pod), container.name, false)],
    because: holder
      ? sharing(server, holder, 'Only one server can have it open.', context)
      : about(pod, gone, { isOnlyObserved: true }),
  });
}

function secondPostgres(server: Server, context: Investigation): Finding | undefined {
  const other = startOf(server) && othersBeside(server, context).find(({ pod }) => isActive(pod));
  if (!other) return undefined;
  const limit = context.cluster.provider === 'sim' ? ' That is not simulated: here both show the same rows.' : '';
  return sharing(
    server,
    other,
    `Real PostgreSQL servers do not replicate it, and would damage the data.${limit}`,
    context,
  );
}

function sharing(server: Server, other: Server, consequence: string, context: Investigation): Finding {
  const { pod, volume } = server;
  const deployment = context
    .owners(pod)
    .find((owner) => owner.kind === 'Deployment' && context.owners(other.pod).includes(owner));
  const who = other.pod === pod ? `Container ${other.container.name}` : named(other.pod);
  const summary = `${who} runs a database on the same data directory, in ${volume}. ${consequence}`;
  return about(deployment ?? pod, `${summary} ${cureFor(deployment)}`, {
    commands: [kubectl('describe', refOf(other.pod))],
  });
}

function cureFor(deployment: Deployment | undefined): string {
  const ownClaims = 'Give each server a claim of its own, as the volumeClaimTemplates of a StatefulSet do.';
  if (!deployment) return ownClaims;
  if ((deployment.spec?.replicas ?? 1) > 1)
    return `Run one replica, with the strategy Recreate. For more: ${ownClaims}`;
  return 'A rolling update keeps the old Pod until the new one is ready, so set the strategy to Recreate, and rollingUpdate to null.';
}

const startOf = ({ pod, container }: Server): string | undefined =>
  pod.status?.containerStatuses?.find(({ name }) => name === container.name)?.state?.running?.startedAt;

/** The servers that run on the same folder. The likeliest to hold its lock comes first: it is ready, and has run longest. */
function othersBeside(server: Server, context: Investigation): Server[] {
  return context.objects
    .list<Pod>('Pod', server.pod.metadata.namespace)
    .flatMap((pod) => serversOf(pod, context))
    .filter((other) => other.folder === server.folder && startOf(other))
    .filter(
      ({ pod, container }) => pod.metadata.uid !== server.pod.metadata.uid || container.name !== server.container.name,
    )
    .sort((a, b) => Number(isReady(b.pod)) - Number(isReady(a.pod)) || startOf(a)!.localeCompare(startOf(b)!));
}

function serversOf(pod: Stored<Pod>, context: Investigation): Server[] {
  return (pod.spec?.containers ?? []).flatMap((container) => {
    const layout = layoutOf(container);
    const place = layout && placeOf(pod, container, layout, context);
    return place ? [{ pod, container, engine: layout.engine, ...place }] : [];
  });
}

interface Layout {
  readonly engine: Server['engine'];
  readonly data: string;
  /** The image's VOLUME, which hides a mount on a folder above it. */
  readonly imageVolume: string;
}

/** Undefined unless the manifest shows that the container runs a server, and where that keeps its data. */
function layoutOf({ image = '', command = [], args = [], env = [] }: Container): Layout | undefined {
  const [, name = '', tag = ''] = /([^/:@]+)(?::([^/@]+))?(?:@.*)?$/.exec(image) ?? [];
  const [program = '-'] = [...command, ...args];
  if (!/^-|(^|\/)(docker-entrypoint\.sh|mysqld|mariadbd|postgres)$/.test(program)) return undefined;
  if (/mysql|mariadb/.test(name)) return { engine: 'mysql', data: MYSQL_DATA, imageVolume: MYSQL_DATA };
  if (name === 'postgresql' && image.includes('bitnami'))
    return { engine: 'postgres', data: `${BITNAMI_VOLUME}/data`, imageVolume: BITNAMI_VOLUME };
  if (name !== 'postgres') return undefined;
  const hasOldLayout = parseInt(tag) < 18;
  const imageVolume = hasOldLayout ? `${POSTGRES_HOME}/data` : POSTGRES_HOME;
  const given = env.findLast((variable) => variable.name === 'PGDATA');
  const data = given ? given.value : hasOldLayout ? imageVolume : `${POSTGRES_HOME}/18/docker`;
  return data && !data.includes('$(') ? { engine: 'postgres', data, imageVolume } : undefined;
}

function placeOf(
  { metadata, spec }: Stored<Pod>,
  { volumeMounts = [] }: Container,
  { data, imageVolume }: Layout,
  context: Investigation,
): Pick<Server, 'volume' | 'folder'> | undefined {
  const below = (folder: string): string =>
    path.posix.relative(path.posix.join('/', folder), path.posix.join('/', data));
  const [mount] = [...volumeMounts, { name: '', mountPath: imageVolume }]
    .filter(({ mountPath }) => !below(mountPath).startsWith('..'))
    .sort((a, b) => below(a.mountPath).length - below(b.mountPath).length);
  const { persistentVolumeClaim, hostPath } = spec?.volumes?.find(({ name }) => name === mount?.name) ?? {};
  if (!mount || mount.subPathExpr) return undefined;
  const inside = path.posix.join(mount.subPath ?? '', below(mount.mountPath));
  if (hostPath)
    return {
      volume: `hostPath ${hostPath.path}`,
      folder: `${spec?.nodeName}:${path.posix.join(hostPath.path, inside)}`,
    };
  if (!persistentVolumeClaim) return undefined;
  const name = persistentVolumeClaim.claimName;
  const claim = context.objects.get<PersistentVolumeClaim>({
    kind: 'PersistentVolumeClaim',
    namespace: metadata.namespace,
    name,
  });
  const volume = context.objects.get<PersistentVolume>({
    kind: 'PersistentVolume',
    name: claim?.spec?.volumeName ?? '',
  });
  // A hostPath is another folder on each node, and a disk is attached to one.
  const spansNodes =
    volume && !volume.spec?.hostPath && (volume.spec?.nfs ?? volume.spec?.accessModes?.includes('ReadWriteMany'));
  return { volume: `claim ${name}`, folder: `${spansNodes ? '' : spec?.nodeName}:${name}:${inside}` };
}
