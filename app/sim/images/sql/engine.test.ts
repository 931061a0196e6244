import { describe, expect, it } from 'vitest';
import { TestServer } from './testing.ts';

const started = (image: string): Promise<TestServer> => new TestServer(image).start();

const NAMES = "create table t (s varchar(9)); insert into t values ('b'), (null), ('B'), ('_c'), ('a');";
const SORTED = "select coalesce(s, '-') from t order by s";

it.each([
  ['postgres:17', `${NAMES} ${SORTED}`, 'a\nb\nB\n_c\n-\n'],
  ['postgres:17-alpine', `${NAMES} ${SORTED}`, 'B\n_c\na\nb\n-\n'],
  ['mysql:8', `${NAMES} ${SORTED}`, '-\n_c\na\nb\nB\n'],
  ['mysql:5.7', `${NAMES} ${SORTED}`, '-\na\nb\nB\n_c\n'],
  ['postgres:17', "select 'a\\'; select 5--1", 'a\\\n5\n'],
  ['mysql:8', "select 'a\\\\'; select 5--1", 'a\\\\\n6\n'],
  [
    'postgres:17',
    'create table t (n int); insert into t values (1), (2); update t set n = 3 where n = 1; select n from t',
    '2\n3\n',
  ],
  ['mysql:8', 'create table t (n int primary key); insert into t values (2), (1); select n from t', '1\n2\n'],
  [
    'mysql:8',
    'create table t (a serial, b bool default true, c numeric(4,1) default 2); describe t',
    'a\tbigint unsigned\tNO\tPRI\tNULL\tauto_increment\nb\ttinyint(1)\tYES\t\t1\t\nc\tdecimal(4,1)\tYES\t\t2.0\t\n',
  ],
  ['postgres:17', '\\x on\nselect 1 as a, 2 as b', 'a|1\nb|2\n'],
  ['mysql:8', 'create table Pets (n int); show tables', 'Pets\n'],
])('%s: %s', async (image, sql, expected) => {
  expect(await (await started(image)).sql(sql)).toBe(expected);
});

it.each([
  ['postgres:17', "select s, case when s = 'a' then 1 end from t"],
  ['postgres:17', "select s + interval '1 day' from t"],
  ['postgres:17', "insert into t values (E'a\\'b')"],
  ['postgres:17', 'select * from t right join t u on true'],
  ['postgres:17', 'alter table t drop column if exists s'],
  ['postgres:17', 'select ctid from t'],
  ['postgres:17', "select '日' < '本'"],
  ['postgres:17', '\\timing'],
  ['mysql:8', "select 'a' || 'b'"],
  ['mysql:8', 'explain select * from t'],
  ['mysql:8', "show tables like 'x'"],
  ['mysql:8', "show variables like 'max_connections'"],
  ['mysql:8', 'set foreign_key_checks = 0, autocommit = 0'],
  ['mysql:8', '/*!40101 SET NAMES latin1 */'],
  ['mysql:8', 'create database d collate utf8mb4_bin'],
])('%s says that it does not simulate %s', async (image, sql) => {
  expect(await (await started(image)).sql(`${NAMES}\n${sql}`)).toMatch(/^[^\n]* is not simulated[^\n]*\n$/);
});

describe("PostgreSQL's sequences", () => {
  it('ignore explicit ids', async () => {
    const server = await started('postgres:17');
    await server.sql('create table t (id serial primary key); insert into t values (1)');
    expect(await server.sql('insert into t values (default)')).toMatch(/duplicate key/);
  });

  it('go on after a dump is restored, and after a restart', async () => {
    const server = await started('postgres:17');
    await server.sql(`create table "T" (id serial primary key, s text); insert into "T" (s) values ('007'), ('b')`);
    await server.sh(`pg_dump shop -f /tmp/dump; psql shop -c 'drop table "T"' -f /tmp/dump`);
    await server.start();
    expect(await server.sql(`insert into "T" (s) values ('c'); select * from "T"`)).toBe('1|007\n2|b\n3|c\n');
  });
});

it('uses up no number in a statement that is not simulated', async () => {
  const server = await started('postgres:17');
  await server.sql('create table t (id serial, d date)');
  expect(await server.sql("insert into t (d) values (null), (concat('1 Jan 2026')::date)")).toMatch(/not simulated/);
  expect(await server.sql('insert into t (d) values (null) returning id')).toBe('1\n');
});

it('runs the statements of one psql -c as one transaction', async () => {
  const server = await started('postgres:17');
  await server.sql('create table t (n int)');
  const run = (sql: string): Promise<string> => server.sh(`psql -qtA shop -c '${sql}' 2>/dev/null; echo $?`);
  expect(await run('insert into t values (1); select nope; insert into t values (2)')).toBe('1\n');
  expect(await run('begin; insert into t values (3); commit; insert into t values (4); select nope')).toBe('1\n');
  expect(await run('insert into t values (5); insert into t values (6)')).toBe('0\n');
  expect(await server.sql('select n from t')).toBe('3\n5\n6\n');
});

it('finds a MySQL table of an earlier release in any case, and a new one only in its own', async () => {
  const server = await started('mysql:8');
  const pets = { columns: [{ name: 'n', type: 'int' }], constraints: [], rows: [['7']] };
  await server.sh(`cat > ${server.kind.file}`, JSON.stringify({ shop: { pets } }));
  await server.sql('alter table Pets add m int; create table cats (n int)');
  await server.start();
  expect(await server.sql('select Pets.n from Pets')).toBe('7\n');
  expect(await server.sql('select n from Cats')).toMatch(/Table 'shop.Cats' doesn't exist/);
});

it('joins 2,000 rows by their key, and runs out of steps without one', async () => {
  const server = await started('postgres:17');
  await server.sql(
    `create table t (id int); insert into t values ${Array.from({ length: 2_000 }, (_, id) => `(${id})`).join()}`,
  );
  expect(await server.sql('select count(*) from t a join t b on a.id = b.id')).toBe('2000\n');
  expect(await server.sql('select count(*) from t a, t b where b.id = a.id + 1')).toBe('1999\n');
  expect(await server.sql('insert into t select a.id from t a, t b; select count(*) from t')).toMatch(
    /this much work is not simulated.*\n2000\n$/,
  );
});

const POSTGRES = 'docker-entrypoint.sh postgres';

it.each([
  [
    'postgres:17',
    `${POSTGRES} -c max_connections=5 --work-mem=1MB -N 3 & sleep 6`,
    /max_connections is not.*work_mem is not.*-N is not/s,
  ],
  [
    'postgres:17',
    `${POSTGRES} -c max_connections=5 2>/dev/null & sleep 6; psql -c 'show max_connections'`,
    /ERROR.*not simulated/,
  ],
  [
    'postgres:17',
    `POSTGRES_INITDB_ARGS=--locale=C TZ=Asia/Tokyo ${POSTGRES} & sleep 6`,
    /INITDB_ARGS is not.*TZ is not/s,
  ],
  ['postgres:17', 'pg_dump -t pets shop', /option -t of pg_dump is not simulated/],
  [
    'postgres:17',
    'PGOPTIONS=x psql -v a=1 "options=x" -l',
    /variable a is not.*PGOPTIONS is not.*option options is not/s,
  ],
  ['mysql:8', 'docker-entrypoint.sh mysqld --max-connections=5 & sleep 6', /setting max-connections is not simulated/],
  [
    'mysql:8',
    "printf '[client]\\nport=1\\n[mysqld]\\nsql_mode=\\n' > /etc/my.cnf; docker-entrypoint.sh mysqld & sleep 6",
    /sql-mode is not.*port: 3306/s,
  ],
  ['mysql:8', 'mysqldump -t shop', /option -t of mysqldump is not simulated/],
  ['mysql:8', 'mysql --ssl-mode=required', /option --ssl-mode of mysql is not simulated/],
])('%s tells of a setting without effect: %s', async (image, script, expected) => {
  expect(await new TestServer(image).sh(`(${script}) >/tmp/said 2>&1; cat /tmp/said`)).toMatch(expected);
});
