import type { Process } from '../../linux/processes/process.ts';
import { observed } from '../../userland/tools/network/observed.ts';
import { quotedName } from '../sql/schema-text.ts';
import { PostgresConnection, PostgresError, withTarget } from './client.ts';
import { readOptions, type Options } from './options.ts';

/** Runs a tool's work on a connection; what goes wrong is told under the tool's name. */
async function connected(
  process: Process,
  given: Options,
  work: (connection: PostgresConnection) => Promise<void>,
): Promise<number> {
  try {
    const options = withTarget(given);
    const connection = await PostgresConnection.open(process, options, options.database);
    await work(connection);
    connection.close();
    return 0;
  } catch (error) {
    if (!(error instanceof PostgresError)) throw error;
    return (process.error(`${process.argv[0]!.split('/').pop()}: error: ${error.message}\n`), 1);
  }
}

const change =
  (verb: 'CREATE' | 'DROP') =>
  (process: Process): Promise<number> => {
    const options = readOptions(process);
    const name = options.operands[0] ?? options.user;
    return connected(process, { ...options, database: 'postgres' }, async (connection) => {
      await connection.run(`${verb} DATABASE "${name}"`).catch((error: unknown) => {
        throw error instanceof PostgresError
          ? new PostgresError(`database ${verb === 'CREATE' ? 'creation' : 'removal'} failed: ERROR:  ${error.message}`)
          : error;
      });
    });
  };

const quoted = (value: string | null, isNumber: boolean | undefined): string =>
  value === null ? 'NULL' : isNumber && /^-?\d+(\.\d+)?$/.test(value) ? value : `'${value.replace(/'/g, "''")}'`;

/** Statements that make the tables again. models src/bin/pg_dump, with --inserts */
function dump(process: Process): Promise<number> {
  const options = readOptions(process);
  const { file } = options;
  const path = file === undefined || file.startsWith('/') ? file : `${process.cwd}/${file}`;
  const print = (text: string): void => (path ? void process.world.files.write(path, text, true) : process.print(text));
  return connected(process, options, async (connection) => {
    if (path) process.world.files.write(path, '');
    print('--\n-- PostgreSQL database dump\n--\n\n');
    let [constraints, foreignKeys] = ['', ''];
    for (const [name] of await connection.list({ list: 'tables' })) {
      const [[create, insert, own, foreign] = []] = await connection.list({ list: 'dump', of: name! });
      print(
        `--\n-- Name: ${name}; Type: TABLE; Schema: public; Owner: ${connection.greeting.user}\n--\n\n${create}\n\n`,
      );
      const result = await connection.run(`SELECT * FROM ${quotedName(name!, 'postgres')}`);
      if (result.kind === 'rows')
        for (const row of result.rows.rows)
          print(
            `${insert} VALUES (${row.map((value, at) => quoted(value, result.rows.areNumbers?.[at])).join(', ')});\n`,
          );
      print('\n');
      constraints += own;
      foreignKeys += foreign;
    }
    // Last, so that the order of the tables does not matter.
    print(constraints + foreignKeys);
    print('--\n-- PostgreSQL database dump complete\n--\n\n');
  });
}

async function isReady(process: Process): Promise<number> {
  let options: Options;
  try {
    options = withTarget(readOptions(process));
  } catch (error) {
    if (!(error instanceof PostgresError)) throw error;
    return (process.error(`pg_isready: error: ${error.message}\n`), 3);
  }
  const { host, port, quiet } = options;
  const { network } = process.world;
  const isLocal = host === undefined || host === '' || host.startsWith('/');
  const isUp = isLocal
    ? network.sockets.some(({ state, local }) => state === 'LISTEN' && local.port === port)
    : await network.dial(host, port).then(
        (connection) => (connection.close(), true),
        () => false,
      );
  if (!quiet)
    process.print(
      `${isLocal ? '/var/run/postgresql' : host}:${port} - ${isUp ? 'accepting connections' : 'no response'}\n`,
    );
  return isUp ? 0 : 2;
}

export const postgresTools = {
  createdb: change('CREATE'),
  dropdb: change('DROP'),
  pg_dump: dump,
  pg_isready: observed(isReady),
};
