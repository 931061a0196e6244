import { reportNotSimulated } from '../../linux/processes/not-simulated.ts';
import type { Process } from '../../linux/processes/process.ts';
import { DATA } from './roles.ts';
import { versionOf } from './session.ts';

export const HOME = '/var/lib/postgresql';

/** From 18 on, each major version has a folder of its own, and the image's VOLUME is their parent. */
export const defaultDataDirectory = (major: number): string => (major >= 18 ? `${HOME}/${major}/docker` : DATA);

export const dataDirectoryOf = ({ env }: Process): string => env['PGDATA'] ?? DATA;

export const controlFile = (process: Process): string => `${dataDirectoryOf(process)}/global/pg_control`;

const majorOf = (process: Process): number => parseInt(versionOf(process));

const usesVersionedFolder = (process: Process): boolean =>
  majorOf(process) >= 18 && dataDirectoryOf(process) === defaultDataDirectory(majorOf(process));

export function writeVersionFile(process: Process): void {
  process.world.files.write(`${dataDirectoryOf(process)}/PG_VERSION`, `${majorOf(process)}\n`);
}

export function announceEarlierTag(process: Process): void {
  const { image, machine } = process.world;
  if (!image.hasEarlierTag) return;
  const message = `This cluster was saved by an earlier version of Orrery, so postgres without a version stays at 17, which can read its data. On a real cluster it is 18, which needs its volume at ${HOME}.`;
  process.error(`Orrery: ${message}\n`);
  machine.earlierRelease?.announce({
    id: 'earlier-postgres',
    title: 'postgres:latest stays at version 17 in this cluster',
    message,
    remedy: 'Write postgres:17 in your manifest to get the same version everywhere.',
  });
}

/** Releases before 0.11.0 kept the data of version 18 where 17 has it, and wrote no PG_VERSION. */
export function adoptEarlierData(process: Process): void {
  const { files, machine } = process.world;
  if (!machine.earlierRelease) return;
  if (!usesVersionedFolder(process) || !files.isFile(`${DATA}/base.json`) || files.exists(`${DATA}/PG_VERSION`)) return;
  const what = `refusing the data that an earlier Orrery saved in ${DATA}`;
  const remedy = `It stays in use. A real PostgreSQL ${majorOf(process)} needs its volume at ${HOME}.`;
  process.error(`${reportNotSimulated(process, { kind: 'directive', what, remedy })}\n`);
  process.env['PGDATA'] = DATA;
}

/** models src/backend/utils/init/miscinit.c: ValidatePgVersion */
export function versionRefusal(process: Process): string | undefined {
  const { files } = process.world;
  const path = `${dataDirectoryOf(process)}/PG_VERSION`;
  const written = files.isFile(path) ? parseInt(files.readText(path)) : majorOf(process);
  if (written === majorOf(process)) return undefined;
  return `FATAL:  database files are incompatible with server\nDETAIL:  The data directory was initialized by PostgreSQL version ${written}, which is not compatible with this version ${versionOf(process)}.`;
}

/** models docker-library/postgres: docker_error_old_databases */
export function oldLayoutRefusal(process: Process): string | undefined {
  if (!usesVersionedFolder(process)) return undefined;
  const { files } = process.world;
  const versioned = files.list(HOME).map((name) => `${HOME}/${name}/docker`);
  const found = [HOME, DATA, ...versioned].filter((folder) => files.isFile(`${folder}/PG_VERSION`));
  if (found.length === 0 && files.mounts().some(({ path }) => path === DATA))
    found.push(`${DATA} (unused mount/volume)`);
  if (found.length === 0) return undefined;
  return `Error: in 18+, these Docker images are configured to store database data in a
       format which is compatible with "pg_ctlcluster" (specifically, using
       major-version-specific directory names).

       Counter to that, there appears to be PostgreSQL data in:
         ${found.join(' ')}

       The suggested container configuration for 18+ is to place a single mount
       at ${HOME} which will then place PostgreSQL data in a
       subdirectory.`;
}

/** models src/bin/initdb/initdb.c: create_data_directory */
export function notEmptyRefusal(process: Process): string | undefined {
  const folder = dataDirectoryOf(process);
  const names = process.world.files.list(folder);
  if (names.length === 0) return undefined;
  const error = `initdb: error: directory "${folder}" exists but is not empty`;
  if (names.some((name) => name !== 'lost+found' && !name.startsWith('.')))
    return `${error}\ninitdb: hint: If you want to create a new database system, either remove or empty the directory "${folder}" or run initdb with an argument other than "${folder}".`;
  const entry = names.includes('lost+found') ? 'a lost+found directory' : 'a dot-prefixed/invisible file';
  return `${error}\ninitdb: detail: It contains ${entry}, perhaps due to it being a mount point.\ninitdb: hint: Using a mount point directly as the data directory is not recommended.\nCreate a subdirectory under the mount point.`;
}
