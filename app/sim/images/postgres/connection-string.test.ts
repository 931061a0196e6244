import { expect, it } from 'vitest';
import { TestServer } from '../sql/testing.ts';
import { targetOf } from './connection-string.ts';

it.each([
  ['shop', { database: 'shop' }],
  ['postgres://db', { host: 'db' }],
  [
    'postgresql://a:p%40ss@db:5433/my-shop?sslmode=disable',
    { user: 'a', password: 'p@ss', host: 'db', port: 5433, database: 'my-shop', sslMode: 'disable' },
  ],
  ['postgresql:///shop?host=db', { host: 'db', database: 'shop' }],
  ["host=db dbname = 'my shop'", { host: 'db', database: 'my shop' }],
])('reads %j', (text, target) => {
  expect(targetOf(text)).toEqual(target);
});

// The messages are those of psql 15.
it.each([
  ['postgresql://db/shop?foo=1', 'invalid URI query parameter: "foo"'],
  ['postgresql://db/shop?x', 'missing key/value separator "=" in URI query parameter: "x"'],
  ['postgresql://db:x/shop', 'invalid integer value "x" for connection option "port"'],
  ['postgresql://a:a%zz@db/shop', 'invalid percent-encoded token: "a%zz"'],
  ['postgresql://db/shop?sslmode=disable\n', 'invalid sslmode value: "disable\n"'],
  ['host=db foo=1', 'invalid connection option "foo"'],
  ['host=db user', 'missing "=" after "user" in connection info string'],
])('refuses %j', (text, message) => {
  expect(() => targetOf(text)).toThrow(message);
});

it('gives each tool a URL, and keeps a final newline in the name of the database', async () => {
  const server = await new TestServer('postgres:17').start();
  const url = `postgresql://postgres:x@${server.box.address}/shop`;
  expect(
    await server.sh(
      `psql -Atd ${url} -c 'select current_database()'; pg_isready -d ${url}; pg_dump ${url} | grep -c complete`,
    ),
  ).toBe(`shop\n${server.box.address}:5432 - accepting connections\n1\n`);
  expect(await server.sh(`psql '${url}\n' -c 'select 1'`)).toContain('FATAL:  database "shop\n" does not exist');
});
