import { reportNotSimulated } from '../linux/processes/not-simulated.ts';
import type { Process } from '../linux/processes/process.ts';
import type { Connection } from '../machinery/streams.ts';
import { DialError } from '../network/network.ts';
import { readLine } from '../userland/tools/input.ts';
import type { Greeting, Reply } from './mysql/session.ts';

const MYSQL_PORT = 3306;
/** The model of MySQL answers at once. Below a probe's default timeout of one second. */
const ANSWER_MS = 800;

export interface DatabaseSettings {
  readonly host: string;
  readonly user: string;
  readonly password: string;
  readonly name: string | undefined;
}

/** As mysqli reports it. */
export interface DatabaseError {
  readonly code: number;
  readonly message: string;
}

/** Before 5.7, the image's entry point wrote the settings into wp-config.php and created the database. */
export const hasOldEntrypoint = ({ world }: Process): boolean =>
  parseFloat(world.image.env['WORDPRESS_VERSION']!) < 5.7;

/** models docker-library/wordpress: wp-config-docker.php, and docker-entrypoint.sh before 5.7 */
export function databaseSettings(process: Process): DatabaseSettings {
  const { env, world } = process;
  const isOld = hasOldEntrypoint(process);
  const setting = (name: string, fallback: string): string => {
    const variable = `WORDPRESS_DB_${name}`;
    if (isOld) return env[variable] || fallback;
    const path = env[`${variable}_FILE`];
    if (!path) return env[variable] ?? fallback;
    return world.files.isFile(path) ? world.files.readText(path).replace(/[\r\n]+$/, '') : '';
  };
  return {
    host: setting('HOST', 'mysql'),
    user: setting('USER', isOld ? 'root' : 'example username'),
    password: setting('PASSWORD', isOld ? '' : 'example password'),
    name: setting('NAME', 'wordpress'),
  };
}

/** Undefined: the server is not the model of MySQL. */
async function ask({ world }: Process, connection: Connection, what: Greeting | string): Promise<Reply | undefined> {
  connection.output.write(new TextEncoder().encode(`${JSON.stringify(what)}\n`));
  const line = await Promise.race([readLine(connection.input), world.clock.sleep(ANSWER_MS)]);
  return line && line.startsWith('{"kind":') ? (JSON.parse(line) as Reply) : undefined;
}

/** Logs in, and runs a statement if there is one. @returns what went wrong */
export async function logIn(
  process: Process,
  { host, user, password, name }: DatabaseSettings,
  statement?: string,
): Promise<DatabaseError | undefined> {
  const [hostname = '', givenPort] = host.split(':');
  // PHP takes these to mean a Unix socket, which even a database in the same Pod does not share.
  if (hostname === '' || hostname === 'localhost') return { code: 2002, message: 'No such file or directory' };
  const port = Number(givenPort) || MYSQL_PORT;
  let connection: Connection;
  try {
    connection = await process.world.network.dial(hostname, port);
  } catch (error) {
    if (!(error instanceof DialError)) throw error;
    const lookupFailure = 'php_network_getaddresses: getaddrinfo failed: Name or service not known';
    return { code: 2002, message: error.code === 'ENOTFOUND' ? lookupFailure : error.message };
  }
  try {
    const greeting: Greeting = { user, password: password || undefined, database: name, isSocket: false };
    let reply = await ask(process, connection, greeting);
    if (reply?.kind === 'done' && statement) reply = await ask(process, connection, statement);
    if (reply) return reply.kind === 'error' ? reply : undefined;
    if (port !== MYSQL_PORT) return { code: 2006, message: 'MySQL server has gone away' };
    // Probably a stand-in for another image of MySQL, which has no accounts.
    const remedy = 'That server is not the simulated MySQL, so the user and password were not checked.';
    process.error(`${reportNotSimulated(process, { kind: 'tool', what: `the login at ${host}`, remedy })}\n`);
    return undefined;
  } finally {
    connection.close();
  }
}
