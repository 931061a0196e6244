import type { Process } from '../../linux/processes/process.ts';
import { AccountStore } from '../sql/accounts.ts';
import { SqlError } from '../sql/error.ts';
import { Reader } from '../sql/lexer.ts';

export const DATA = '/var/lib/postgresql/data';

export function rolesOf({ env, world }: Process): AccountStore {
  return new AccountStore(world.files, `${env['PGDATA'] ?? DATA}/roles.json`, () => ({
    passwords: { [env['POSTGRES_USER'] || 'postgres']: env['POSTGRES_PASSWORD'] || null },
    trustsAll: env['POSTGRES_HOST_AUTH_METHOD'] === 'trust',
  }));
}

/** The superuser that the data directory was created with, and its only role. */
export const ownerOf = (process: Process): string => Object.keys(rolesOf(process).read().passwords)[0]!;

/** Runs `ALTER USER name WITH PASSWORD 'text'`. @returns false for any other statement @throws SqlError */
export function alterRole(process: Process, sql: string, currentUser: string): boolean {
  if (!/^\s*alter\s+(user|role)\b/i.test(sql)) return false;
  const reader = new Reader(sql, 'postgres');
  if (!reader.has('alter', 'user')) reader.expect('alter', 'role');
  const isCurrent = ['current_user', 'current_role', 'session_user'].some((word) => reader.has(word));
  const role = isCurrent ? currentUser : reader.name();
  for (const word of ['with', 'login', 'encrypted']) reader.has(word);
  reader.expect('password');
  const isNull = reader.has('null');
  if (!isNull && reader.next.type !== 'text') reader.fail();
  const password = isNull ? '' : reader.take().text;
  reader.has(';');
  if (reader.next.type !== 'end') reader.fail();
  const roles = rolesOf(process);
  if (!roles.has(role)) throw new SqlError('no-account', role);
  roles.setPassword(role, password || null);
  return true;
}
