import { expect, it, onTestFinished } from 'vitest';
import { TestContainer } from '../../container-runtime/engine/testing.ts';

async function outputOf(image: string, script: string): Promise<string> {
  const box = new TestContainer(image);
  onTestFinished(() => box.dispose());
  return (await box.sh(script, { advanceMs: 60_000 })).out;
}

/** `start` runs the server with variables, after stopping the one before. `login` prints the passwords that work. */
const functions = (server: string, client: string): string => `
  start() { [ -z "$pid" ] || { kill $pid; sleep 1; }; { export "$@"; exec ${server}; } >/dev/null 2>&1 & pid=$!; sleep 6; }
  login() { for p in old new; do ${client} >/dev/null 2>&1 && printf $p; done; echo; }`;

it.each([
  ['postgres:16', 'docker-entrypoint.sh postgres', 'POSTGRES_PASSWORD'],
  [
    'bitnami/postgresql',
    '/opt/bitnami/scripts/postgresql/entrypoint.sh /opt/bitnami/scripts/postgresql/run.sh',
    'POSTGRESQL_PASSWORD',
  ],
])('%s keeps its first password until ALTER USER', async (image, server, variable) => {
  const script = `${functions(server, `PGPASSWORD=$p psql -h $(hostname -i) -U postgres -c 'select 1'`)}
    start ${variable}=old; login
    start ${variable}=new; login
    psql -U postgres -c "ALTER USER nobody PASSWORD 'new'" 2>&1
    psql -U postgres -c "ALTER USER postgres WITH PASSWORD 'new';"; login
    start ${variable}=old; login`;
  expect(await outputOf(image, script)).toBe('old\nold\nERROR:  role "nobody" does not exist\nALTER ROLE\nnew\nnew\n');
});

it.each([
  ['mysql:8', 'mysqld'],
  ['mariadb:11', 'mariadbd'],
])('%s keeps the first password of each account until SQL changes it', async (image, server) => {
  const script = `${functions(`docker-entrypoint.sh ${server}`, 'mysql $as -p$p -e "select 1"')}
    start MYSQL_ROOT_PASSWORD=old MYSQL_USER=app MYSQL_PASSWORD=old
    start MYSQL_ROOT_PASSWORD=new MYSQL_USER=app MYSQL_PASSWORD=new
    all() { for as in -uroot '-uroot -h127.0.0.1' -uapp; do login; done | xargs; }; all
    MYSQL_PWD=old mysql -uapp -e "ALTER USER root IDENTIFIED BY 'new'" 2>&1 | cut -c1-10
    MYSQL_PWD=old mysql -e "ALTER USER app@localhost IDENTIFIED BY 'new'" 2>&1 | cut -c1-10
    mysql -pold -e "ALTER USER 'root'@'%' IDENTIFIED BY 'new'; FLUSH PRIVILEGES"; all
    mysql -uapp -pold -e "SET PASSWORD = 'new'"; mysqladmin -pold password new; all`;
  expect(await outputOf(image, script)).toBe('old old old\nERROR 1227\nERROR 1396\nold new old\nnew new new\n');
});

it('takes the password from the variables once for data that has no accounts yet', async () => {
  const script = `${functions('docker-entrypoint.sh postgres', `PGPASSWORD=$p psql -h $(hostname -i) -U postgres -c 'select 1'`)}
    start POSTGRES_PASSWORD=old; rm $PGDATA/roles.json
    start POSTGRES_PASSWORD=new; start POSTGRES_PASSWORD=old; login`;
  expect(await outputOf('postgres:16', script)).toBe('new\n');
});
