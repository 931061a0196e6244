import { reportNotSimulated } from '../../linux/processes/not-simulated.ts';
import type { Process } from '../../linux/processes/process.ts';
import { writeRefusal } from './rights.ts';
import { versionOf } from './session.ts';
import { settingsOf } from './settings.ts';
import { DATA, isMariaDb, variableOf } from './users.ts';

const NO_PASSWORD = 'Database is uninitialized and password option is not specified';
const ROOT_OPTIONS = '    - MYSQL_ROOT_PASSWORD\n    - MYSQL_ALLOW_EMPTY_PASSWORD\n    - MYSQL_RANDOM_ROOT_PASSWORD';
/** Options that tutorials still pass, and the version of MySQL that dropped each. */
const REMOVED_OPTIONS = { 'ignore-db-dir': 8, 'default-authentication-plugin': 8.4 };

/** Why the entry point does not initialize a database with these variables. models docker_verify_minimum_env */
export function variablesRefusal(process: Process): string | undefined {
  const given = (name: string): string | undefined => variableOf(process, name);
  const hasRootOption =
    given('ROOT_PASSWORD') ?? given('RANDOM_ROOT_PASSWORD') ?? process.env['MYSQL_ALLOW_EMPTY_PASSWORD'];
  if (isMariaDb(process)) return mariaDbRefusal(process, Boolean(hasRootOption));
  if (!hasRootOption)
    return `${NO_PASSWORD}\n    You need to specify one of the following as an environment variable:\n${ROOT_OPTIONS}`;
  if (given('USER') === 'root')
    return `MYSQL_USER="root", MYSQL_USER and MYSQL_PASSWORD are for configuring a regular user and cannot be used for the root user\n    Remove MYSQL_USER="root" and use one of the following to control the root user password:\n${ROOT_OPTIONS}`;
  return undefined;
}

function mariaDbRefusal(process: Process, hasMysqlOption: boolean): string | undefined {
  const has = (name: string): boolean => Boolean(process.env[`MARIADB_${name}`]);
  const hasRootOption = hasMysqlOption || has('ALLOW_EMPTY_ROOT_PASSWORD');
  if (!hasRootOption && !has('ROOT_PASSWORD_HASH'))
    return `${NO_PASSWORD}\n\tYou need to specify one of MARIADB_ROOT_PASSWORD, MARIADB_ROOT_PASSWORD_HASH, MARIADB_ALLOW_EMPTY_ROOT_PASSWORD and MARIADB_RANDOM_ROOT_PASSWORD`;
  if (hasRootOption && has('ROOT_PASSWORD_HASH'))
    return 'Cannot specify MARIADB_ROOT_PASSWORD_HASH and another MARIADB_ROOT_PASSWORD* option.';
  if (variableOf(process, 'PASSWORD') && has('PASSWORD_HASH'))
    return 'Cannot specify MARIADB_PASSWORD_HASH and MARIADB_PASSWORD option.';
  return undefined;
}

/** MariaDB's entry point is silent about this. */
export function halfUserWarning(process: Process): string | undefined {
  const [user, password] = [variableOf(process, 'USER'), variableOf(process, 'PASSWORD')];
  if (isMariaDb(process) || Boolean(user) === Boolean(password)) return undefined;
  return user
    ? 'MYSQL_USER specified, but missing MYSQL_PASSWORD; MYSQL_USER will not be created'
    : 'MYSQL_PASSWORD specified, but missing MYSQL_USER; MYSQL_PASSWORD will be ignored';
}

export function reportIgnoredVariables(process: Process): void {
  const { env } = process;
  const ignored = isMariaDb(process)
    ? ['ROOT_PASSWORD_HASH', 'PASSWORD_HASH', 'USER_HOST', 'REPLICATION_USER', 'MASTER_HOST'].map(
        (name) => `MARIADB_${name}`,
      )
    : ['MYSQL_ONETIME_PASSWORD'];
  const names = ignored.filter((name) => env[name]);
  if (!['%', 'localhost'].includes(variableOf(process, 'ROOT_HOST') ?? '%'))
    names.push('limiting root to some addresses');
  for (const what of names)
    process.error(`${reportNotSimulated(process, { kind: 'directive', what, remedy: 'It has no effect here.' })}\n`);
}

/** Why the server does not initialize its data directory. */
export function initializeRefusal(process: Process): string | undefined {
  const release = parseFloat(versionOf(process));
  const settings = settingsOf(process);
  if (!isMariaDb(process) && release >= 5.7) {
    const [removed] =
      Object.entries(REMOVED_OPTIONS).find(([name, since]) => release >= since && settings.has(name)) ?? [];
    if (removed) return `unknown variable '${removed}=${settings.get(removed)}'.`;
    const ignoresLostFound = release >= 8 || settings.has('ignore-db-dir');
    const isInTheWay = (name: string): boolean => !name.startsWith('.') && !(name === 'lost+found' && ignoresLostFound);
    if (process.world.files.list(DATA).some(isInTheWay))
      return '--initialize specified but the data directory has files in it. Aborting.';
  }
  return writeRefusal(process);
}
