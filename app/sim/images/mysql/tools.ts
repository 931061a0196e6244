import { dateParts } from '../../userland/dates.ts';
import type { Process } from '../../linux/processes/process.ts';
import { MysqlConnection, MysqlError, readOptions } from './client.ts';
import { NotSimulatedError } from '../../linux/processes/not-simulated.ts';

/** `mysqladmin ping|status|version|password`. models client/mysqladmin.cc */
export async function mysqladmin(process: Process): Promise<number> {
  const options = await readOptions(process);
  const [verb = 'status', password] = options.operands;
  if (!['ping', 'status', 'version', 'password'].includes(verb))
    throw new NotSimulatedError('tool', `mysqladmin ${verb}`, 'Use ping, status, password or the mysql client.');
  const isPing = options.operands.includes('ping');
  try {
    const connection = await MysqlConnection.open(process, { ...options, database: undefined });
    const isChange = verb === 'password' && password !== undefined;
    if (isChange) await connection.run(`SET PASSWORD = '${password.replace(/['\\]/g, '\\$&')}'`);
    connection.close();
    if (isChange) return 0;
  } catch (error) {
    if (!(error instanceof MysqlError)) throw error;
    // Whoever refuses is there.
    if (!isPing || error.code !== 1045) {
      process.error(
        `mysqladmin: connect to server at '${options.host ?? 'localhost'}' failed\nerror: '${error.message.replace(/^ERROR \d+ \(\w+\): /, '')}'\n${error.code === 2002 ? "Check that mysqld is running and that the socket: '/var/run/mysqld/mysqld.sock' exists!\n" : ''}`,
      );
      return 1;
    }
  }
  process.print(
    isPing
      ? 'mysqld is alive\n'
      : `Uptime: ${Math.floor((process.world.clock.now() - process.world.startedAt) / 1000)}  Threads: 2  Questions: 5  Slow queries: 0  Opens: 119  Flush tables: 3  Open tables: 38  Queries per second avg: 0.1\n`,
  );
  return 0;
}

function quoted(value: string | null, isNumber: boolean | undefined): string {
  if (value === null) return 'NULL';
  return isNumber && /^-?\d+(\.\d+)?$/.test(value) ? value : `'${value.replace(/['\\]/g, '\\$&')}'`;
}

/** `mysqldump [options] DATABASE [TABLE…]`: statements that make the tables again. models client/mysqldump.cc */
export async function mysqldump(process: Process): Promise<number> {
  const options = await readOptions(process);
  const [database, ...only] = options.operands;
  if (database === undefined) return (process.error('Usage: mysqldump [OPTIONS] database [tables]\n'), 1);
  try {
    const connection = await MysqlConnection.open(process, options);
    const rowsOf = async (sql: string): Promise<readonly (readonly (string | null)[])[]> =>
      connection.run(sql).then((reply) => (reply.kind === 'rows' ? reply.rows.rows : []));
    process.print(
      `-- MySQL dump 10.13\n--\n-- Host: ${options.host ?? 'localhost'}    Database: ${database}\n-- ------------------------------------------------------\n`,
    );
    process.print('\n/*!40014 SET @OLD_FOREIGN_KEY_CHECKS=@@FOREIGN_KEY_CHECKS, FOREIGN_KEY_CHECKS=0 */;\n');
    for (const [name] of await rowsOf('show tables')) {
      if (only.length > 0 && !only.includes(name!)) continue;
      const [[, create] = []] = await rowsOf(`show create table \`${name}\``);
      process.print(
        `\n--\n-- Table structure for table \`${name}\`\n--\n\nDROP TABLE IF EXISTS \`${name}\`;\n${create};\n`,
      );
      const reply = await connection.run(`select * from \`${name}\``);
      const { rows, areNumbers } = reply.kind === 'rows' ? reply.rows : { rows: [] };
      if (rows.length > 0)
        process.print(
          `\n--\n-- Dumping data for table \`${name}\`\n--\n\nINSERT INTO \`${name}\` VALUES ${rows.map((row) => `(${row.map((value, at) => quoted(value, areNumbers?.[at])).join(',')})`).join(',')};\n`,
        );
    }
    process.print('\n/*!40014 SET FOREIGN_KEY_CHECKS=@OLD_FOREIGN_KEY_CHECKS */;\n');
    const { year, month, day, time } = dateParts(process.world.clock.now());
    process.print(`\n-- Dump completed on ${year}-${month}-${day} ${time}\n`);
    connection.close();
    return 0;
  } catch (error) {
    if (!(error instanceof MysqlError)) throw error;
    return (
      process.error(
        `mysqldump: Got error: ${error.code}: ${error.message.replace(/^ERROR \d+ \(\w+\): /, '')} when trying to connect\n`,
      ),
      2
    );
  }
}
