import { onTestFinished } from 'vitest';
import { TestContainer } from '../../container-runtime/engine/testing.ts';

const POSTGRES = {
  env: { POSTGRES_PASSWORD: 'x', POSTGRES_DB: 'shop', PGUSER: 'postgres' },
  server: 'postgres',
  client: 'psql -qtA shop',
  flag: '-c',
  dump: 'pg_dump shop',
  file: '/var/lib/postgresql/data/base.json',
};
const MYSQL = {
  env: { MYSQL_ROOT_PASSWORD: 'x', MYSQL_PWD: 'x', MYSQL_DATABASE: 'shop' },
  server: 'mysqld',
  client: 'mysql -N shop',
  flag: '-e',
  dump: 'mysqldump shop',
  file: '/var/lib/mysql/data.json',
};
const MARIADB = { ...MYSQL, server: 'mariadbd', dump: 'mariadb-dump shop' };

/** A container with a SQL server whose database is `shop`. For tests. */
export class TestServer {
  readonly box: TestContainer;
  readonly kind: typeof POSTGRES | typeof MYSQL;

  constructor(image: string) {
    this.kind = image.startsWith('postgres') ? POSTGRES : image.startsWith('mysql') ? MYSQL : MARIADB;
    this.box = new TestContainer(image, {
      env: Object.entries(this.kind.env).map(([name, value]) => ({ name, value })),
    });
    onTestFinished(() => this.box.dispose());
  }

  /** Kills the one before. */
  async start(): Promise<this> {
    const stop = '[ ! -f /tmp/pid ] || kill -9 $(cat /tmp/pid)';
    await this.sh(`${stop}; docker-entrypoint.sh ${this.kind.server} >/tmp/log 2>&1 & echo $! >/tmp/pid; sleep 6`);
    return this;
  }

  async sh(script: string, input?: string): Promise<string> {
    return (await this.box.sh(`exec 2>&1; ${script}`, { advanceMs: 60_000, ...(input ? { input } : {}) })).out;
  }

  /** What one client prints, errors included. */
  sql(text: string): Promise<string> {
    return this.sh(this.kind.client, text);
  }
}
