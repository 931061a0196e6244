import { describe, expect, it, vi } from 'vitest';
import { FileSystem } from '../../linux/filesystem/filesystem.ts';
import { runSql } from './engine.ts';
import { SqlStore } from './store.ts';
import { TestServer } from './testing.ts';
import { Transaction } from './transaction.ts';

const rowsOf = (count: number, length: number) =>
  Array.from({ length: count }, () => `('${'x'.repeat(length)}')`).join();

describe.each(['postgres:17', 'mysql:8', 'mariadb:11'])('%s', (image) => {
  async function started(sql: string) {
    const server = await new TestServer(image).start();
    expect(await server.sql(sql)).toBe('');
    return server;
  }

  it('appends a change to its file, and reads nothing', async () => {
    const server = await started(
      `create table a (n int primary key); create table b (t text); insert into b values ${rowsOf(100, 1000)}`,
    );
    const before = await server.sh(`cat ${server.kind.file}`);
    await server.sql('select 1');
    const read = vi.spyOn(FileSystem.prototype, 'read');
    await server.sql('insert into a values (1), (2); update a set n = 3 where n = 1; delete from a where n = 2');
    expect(read.mock.calls.flat()).not.toContain(server.kind.file);
    read.mockRestore();
    const after = await server.sh(`cat ${server.kind.file}`);
    expect(after.startsWith(before)).toBe(true);
    expect(after.length - before.length).toBeLessThan(200);
    expect(await (await server.start()).sql('select n from a; select count(*) from b')).toBe('3\n100\n');
  });

  it('opens the file of an earlier release whole, also with values that it would refuse now', async () => {
    const server = await started('-- nothing yet\ncreate table other (n int)');
    const columns = [
      { name: 'id', type: 'serial', counts: true, isRequired: true, isKey: true },
      { name: 'name', type: 'varchar(2)' },
      { name: 'price', type: 'numeric(4,2)' },
    ];
    const rows = [
      ['1', 'too long', '9.5'],
      ['2', null, '1.005'],
      ['2', 'a', 'free'],
    ];
    await server.sh(`cat > ${server.kind.file}`, JSON.stringify({ shop: { t: { columns, rows, next: 7 } } }));
    await server.start();
    await server.sql("insert into t (name) values ('b'); update t set name = 'c' where id = 2");
    expect(await server.sql('insert into t (id) values (1)')).toMatch(/duplicate/i);
    const shown = await (await server.start()).sql('select id, name, price from t');
    expect(shown.replaceAll('\t', '|').replace('NULL', '').split('\n').sort()).toEqual([
      '',
      '1|too long|9.50',
      '2|c|1.005',
      '2|c|free',
      '7|b|',
    ]);
  });

  it('sees a copy that was put over its file', async () => {
    const server = await started('create table t (n int); insert into t values (1)');
    await server.sh(`sed 's/"1"/"2"/' ${server.kind.file} > /tmp/copy; cat /tmp/copy > ${server.kind.file}`);
    expect(await server.sql('select n from t')).toBe('2\n');
  });

  it('keeps its file short while a row is updated', async () => {
    const server = await started(
      `create table t (n int, t text); insert into t values (0, ''), (0, '${'x'.repeat(5000)}'); delete from t where t = ''`,
    );
    await server.sql('update t set n = n + 1;'.repeat(100));
    expect(Number(await server.sh(`wc -c < ${server.kind.file}`))).toBeLessThan(100_000);
    expect(await (await server.start()).sql('select n from t')).toBe('100\n');
  });

  it('refuses a statement that passes 5 MB, and goes on', async () => {
    const server = await started('create table t (t text)');
    await server.sql(`insert into t values ${rowsOf(10, 60_000)};`);
    await server.sql('insert into t select * from t;'.repeat(3));
    expect(await server.sql('insert into t select * from t')).toMatch(
      /^ERROR.* a SQL database over 5 MB is not simulated/,
    );
    expect(await server.sql("select count(*) from t; delete from t; insert into t values ('a'); select * from t")).toBe(
      '80\na\n',
    );
  });
});

describe('two clients', () => {
  /** The second runs while the first one's transaction is open. @returns its count of rows, the first's error, and the rows */
  async function overlapping(first: string, second: string) {
    const server = await new TestServer('postgres:17').start();
    await server.sql('create table t (id int primary key, n int); insert into t values (1, 0)');
    const store = SqlStore.of(
      { world: { files: server.box.container.files }, retain() {} } as never,
      server.kind.file,
      'postgres',
    );
    const [one, other] = [new Transaction(store), new Transaction(store)];
    const run = (transaction: Transaction, sql: string) =>
      runSql(sql, { transaction, database: 'shop', dialect: 'postgres', alterAccount: () => false } as never);
    one.begin();
    run(one, first);
    expect(run(other, 'select * from t')).toMatchObject({ rows: { rows: [['1', '0']] } });
    run(other, second);
    return { commit: () => one.commit(), rows: () => server.sql('select * from t order by id') };
  }

  it('both keep their rows of one table', async () => {
    const { commit, rows } = await overlapping('insert into t values (2, 0)', 'insert into t values (3, 0)');
    commit();
    expect(await rows()).toBe('1|0\n2|0\n3|0\n');
  });

  it.each([
    ['update t set n = 1', 'update t set n = 2', '1|2\n'],
    ['insert into t values (2, 1)', 'insert into t values (2, 2)', '1|0\n2|2\n'],
    ['drop table t', 'insert into t values (2, 2)', '1|0\n2|2\n'],
  ])('the open transaction ends with a notice where a real server would lock: %s', async (first, second, expected) => {
    const { commit, rows } = await overlapping(first, second);
    expect(commit).toThrow(/waiting for a lock on rows is not simulated/);
    expect(await rows()).toBe(expected);
  });
});
