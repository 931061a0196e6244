import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { TestServer } from './testing.ts';

const recorded = (name: string) => readFileSync(new URL(`recordings/${name}`, import.meta.url), 'utf8');

// Recorded with recordings/record.sh from Debian's PostgreSQL 15 and MariaDB 10.11.
it.each([
  ['postgres', 'postgres:15'],
  ['mariadb', 'mariadb:10.11'],
])('%s answers as the real server does', async (name, image) => {
  const server = await new TestServer(image).start();
  let transcript = '';
  for (const sql of recorded(`${name}.sql`).trim().split('\n')) transcript += `> ${sql}\n${await server.sql(sql)}`;
  expect(transcript).toBe(recorded(`${name}.txt`));
});

const PARENT = 'create table u (id int primary key);';

it.each([
  [
    'postgres:17',
    'create table t (a inet); insert into t values (1)',
    /^WARNING: {2}the SQL type inet is not simulated/,
  ],
  [
    'postgres:17',
    'create table t (a numeric(5, 99999999), b char(99999999))',
    /numeric.* not simulated.*char.* not simulated/s,
  ],
  [
    'postgres:17',
    `create table t (a numeric); insert into t values (1e999); ${'update t set a = a * a;'.repeat(8)}`,
    /^ERROR: {2}value overflows numeric format\n$/,
  ],
  ['mysql:8', 'create table t (a blob)', /^Orrery: the SQL type blob is not simulated/],
  ['postgres:17', "create table t (a text check (a ~ '@'))", /CHECK constraint is not simulated.*not enforced/],
  ['postgres:17', 'create table t (a int, check (sqrt(a) > 1))', /CHECK constraint is not simulated/],
  ['postgres:17', 'create table t (a int check (b > 1))', /column "b" does not exist/],
  ['postgres:17', 'create table t (a int) partition by range (a)', /option partition by range \(a\) is not simulated/],
  ['postgres:17', `${PARENT} create table t (a int references u deferrable)`, /^ERROR.*is not simulated/],
  ['postgres:17', `${PARENT} insert into u values (1), (1) on conflict do nothing`, /^ERROR.*is not simulated/],
  ['postgres:17', "select '1 Jan 2026'::date", /^ERROR: {2}this format of a date or time is not simulated/],
  ['mysql:8', 'create table t (a int) engine=MyISAM default charset=utf8', /option engine=MyISAM is not simulated/],
  ['mysql:8', 'create table t (a text, unique key (a(5)))', /first 5 characters is not simulated/],
  ['mysql:5.7', 'create table t (a int check (a > 0)); insert into t values (0)', /^Orrery: .*5.7.*ignores CHECK\.\n$/],
  ['mysql:8', 'create table t (a int check (a > 0)); insert into t values (0)', /^ERROR 3819.*'t_chk_1' is violated/],
  [
    'mysql:8',
    'create table t (a int references u(id)); insert into t values (1)',
    /^Orrery: .*ignores REFERENCES.*\n$/,
  ],
  ['mysql:9', 'create table t (a int references u(id))', /^ERROR 1824.*referenced table 'u'/],
  [
    'mysql:8',
    `${PARENT} create table t (a int, foreign key (a) references u(id)); insert into t values (1)`,
    /^ERROR 1452/,
  ],
])('%s: %s', async (image, sql, expected) => {
  expect(await (await new TestServer(image).start()).sql(sql)).toMatch(expected);
});

it.each(['postgres:17', 'mysql:8', 'mariadb:11'])(
  'a dump of %s brings its rows and constraints back',
  async (image) => {
    const server = await new TestServer(image).start();
    await server.sql(`create table z (id int primary key, name varchar(3) unique, price numeric(4,2) check (price > 0));
    create table a (z int, foreign key (z) references z (id) on delete cascade);
    insert into z values (1, 'a', 2); insert into a values (1);`);
    const { dump, client, file } = server.kind;
    const attempts = async () => {
      const said = [];
      for (const row of ['a values (2)', "z values (1, 'b', 1)", "z values (2, 'a', 1)", "z values (2, 'b', 0)"])
        said.push(await server.sql(`insert into ${row}`));
      return [...said, await server.sql('select price from a join z on a.z = z.id')];
    };
    const before = await attempts();
    expect(before.map((text) => text.slice(0, 5))).toEqual(['ERROR', 'ERROR', 'ERROR', 'ERROR', '2.00\n']);

    await server.sh(`${dump} > /docker-entrypoint-initdb.d/dump.sql`);
    await server.sql('drop table a, z');
    expect(await server.sh(`${client} < /docker-entrypoint-initdb.d/dump.sql`)).not.toMatch(/ERROR/);
    expect(await attempts()).toEqual(before);

    await server.sh(`rm -r $(dirname ${file})/*`);
    await server.start();
    expect(await server.sh('cat /tmp/log')).toMatch(/running .*dump.sql/);
    expect(await attempts()).toEqual(before);
  },
);

it('lists constraints under a table in psql', async () => {
  const server = await new TestServer('postgres:17').start();
  await server.sql('create table t (id int primary key, up int references t check (up > 0))');
  expect(await server.sh("psql shop -c '\\d t' | tail -n +6")).toBe(`Indexes:
    "t_pkey" PRIMARY KEY, btree (id)
Check constraints:
    "t_up_check" CHECK (up > 0)
Foreign-key constraints:
    "t_up_fkey" FOREIGN KEY (up) REFERENCES t(id)
Referenced by:
    TABLE "t" CONSTRAINT "t_up_fkey" FOREIGN KEY (up) REFERENCES t(id)

`);
});
