// Compares a simulated server with a real one, and prints each statement whose answers differ.
//   npx tsx app/sim/images/sql/comparison/record.ts SERVER SEED COUNT CLIENT...
//   … postgres 1 1200 psql -h /tmp/sockets -U postgres
//   … mysql 1 1200 mysql -S /tmp/mysql.sock -u root
// With that seed and count, it also rewrites the recording that the tests use. It drops the server's database `shop`, so
// start a server just for this. The recordings are from conda-forge's PostgreSQL 18.6 (locale en_US.utf8, time zone UTC)
// and MySQL 9.6 (--innodb-native-foreign-keys, as the image's 9.4 has them), and Debian's MariaDB 10.11 (utf8mb4).
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { comparable, digest, RECORDED, REFUSED, simulatedAnswers, type ServerName } from './testing.ts';
import { generate } from './statements.ts';

const [name, seed, count, client, ...options] = process.argv.slice(2) as [
  ServerName,
  string,
  string,
  string,
  ...string[],
];
const isPostgres = name === 'postgres';
const MARK = '<next>';

/** One client runs them all, and prints a mark after each. */
function realAnswers(statements: readonly string[]): string[] {
  // conda-forge's MySQL is built with another default than the image's.
  const collation =
    name === 'mysql' ? 'set names utf8mb4 collate utf8mb4_0900_ai_ci, collation_server = utf8mb4_0900_ai_ci;' : '';
  const start = `${collation}drop database if exists shop; create database shop;\n${isPostgres ? '\\c shop' : 'use shop;'}\n`;
  const mark = isPostgres ? `\\echo ${MARK}\n` : `select '' as '${MARK}';\n`;
  const input = [start, ...statements.map((sql) => `${sql};\n`), ''].join(mark);
  const flags = isPostgres ? ['-XA'] : ['--force', '--unbuffered', '--default-character-set=utf8mb4'];
  const { stdout, status } = spawnSync('sh', ['-c', '"$@" 2>&1', 'sh', client, ...options, ...flags], {
    input,
    encoding: 'utf8',
    maxBuffer: Infinity,
  });
  const answers = stdout.split(isPostgres ? `${MARK}\n` : `${MARK}\n\n`).slice(1, -1);
  if (answers.length !== statements.length) throw new Error(`${client} ended with ${status}: ${stdout.slice(-500)}`);
  return answers;
}

const statements = generate(Number(seed), Number(count), isPostgres);
const ours = await simulatedAnswers(name, statements);
const real = realAnswers(statements.map(({ sql }, at) => (ours[at] === REFUSED ? 'select 1' : sql))).map(
  (printed, at) => (ours[at] === REFUSED ? REFUSED : comparable(printed, statements[at]!)),
);

const differing = [...statements.keys()].filter((at) => ours[at] !== real[at]);
for (const at of differing) {
  const tables = statements.slice(0, at).filter(({ sql }) => /^create table [ab] .*primary/.test(sql));
  console.log(
    `\n#${at} ${statements[at]!.sql}\n  real ${JSON.stringify(real[at])}\n  ours ${JSON.stringify(ours[at])}`,
  );
  for (const { sql } of tables.slice(-2)) console.log(`  with ${sql}`);
}
const refused = ours.filter((answer) => answer === REFUSED).length;
const errors = real.filter((answer) => answer.startsWith('ERROR')).length;
console.log(
  `${name}: ${count} statements, ${differing.length} differ, ${refused} not simulated, ${errors} real errors`,
);

if (Number(seed) === RECORDED.seed && Number(count) === RECORDED.count) {
  const digests = real.map((answer) => (answer === REFUSED ? answer : digest(answer))).join(' ');
  writeFileSync(new URL(`${name}.txt`, import.meta.url), `${digests.replace(/((?:\S+ ){19}\S+) /g, '$1\n')}\n`);
}
