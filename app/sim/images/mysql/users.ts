import { reportNotSimulated } from '../../linux/processes/not-simulated.ts';
import type { Process } from '../../linux/processes/process.ts';
import { AccountStore, type Accounts } from '../sql/accounts.ts';
import { SqlError } from '../sql/error.ts';

export const DATA = '/var/lib/mysql';

const QUOTED = /'(?:''|\\.|[^'\\])*'|"(?:""|\\.|[^"\\])*"|`[^`]*`/.source;
const NAME = `${QUOTED}|[\\w.%-]+`;
const ACCOUNT = `(?:current_user(?:\\(\\))?|user\\(\\)|(?<user>${NAME})(?:@(?<host>${NAME}))?)`;
const PASSWORD_CHANGES = [
  `alter\\s+user\\s+(?<ifExists>if\\s+exists\\s+)?${ACCOUNT}\\s+identified\\s+(?:with\\s+(?:${NAME})\\s+)?by\\s+(?<password>${QUOTED})`,
  `set\\s+password(?:\\s+for\\s+${ACCOUNT})?\\s*=\\s*(?:password\\s*\\(\\s*)?(?<password>${QUOTED})\\s*\\)?`,
].map((pattern) => new RegExp(`^\\s*${pattern}\\s*;?\\s*$`, 'i'));

const CREATE_USER = new RegExp(
  `^\\s*create\\s+user\\s+(?<ifNew>if\\s+not\\s+exists\\s+)?${ACCOUNT}\\s+identified\\s+(?:with\\s+(?:${NAME})\\s+)?by\\s+(?<password>${QUOTED})\\s*;?\\s*$`,
  'i',
);
const GRANT = new RegExp(
  `^\\s*grant\\s+(?<privileges>[a-z, ]+?)\\s+on\\s+(?<database>\\*|\`[^\`%]*\`|\\w+)\\.\\*\\s+to\\s+${ACCOUNT}(?:\\s+with\\s+grant\\s+option)?\\s*;?\\s*$`,
  'i',
);

export const isMariaDb = ({ world }: Process): boolean => 'MARIADB_VERSION' in world.image.env;

/** An empty variable counts as unset. Only MariaDB reads `MARIADB_…`, and prefers it. */
export function variableOf(process: Process, name: string): string | undefined {
  const { env } = process;
  return (isMariaDb(process) && env[`MARIADB_${name}`]) || env[`MYSQL_${name}`] || undefined;
}

/** As in the real image, root has one account for the socket and one for the network, each with its own password. */
export function usersOf(process: Process): AccountStore {
  return new AccountStore(process.world.files, `${DATA}/users.json`, () => {
    const given = (name: string): string | undefined => variableOf(process, name);
    const [user, password] = [given('USER'), given('PASSWORD')];
    const own = user && password ? { [`${user}@%`]: password } : {};
    const root = given('ROOT_PASSWORD') ?? (isMariaDb(process) && given('ROOT_PASSWORD_HASH') ? null : '');
    const remoteRoot: Accounts['passwords'] = given('ROOT_HOST') === 'localhost' ? {} : { 'root@%': root };
    return { passwords: { ...own, 'root@localhost': root, ...remoteRoot } };
  });
}

export function mayUse(users: AccountStore, account: string, database: string): boolean {
  const granted = users.read().grants?.[account] ?? ['*'];
  return granted.includes('*') || granted.includes(database) || database === 'information_schema';
}

/** The account that a client logs in to. */
export function accountFor(users: AccountStore, user: string, isSocket: boolean): string {
  return isSocket && users.has(`${user}@localhost`) ? `${user}@localhost` : `${user}@%`;
}

function unquoted(text: string): string {
  const quote = /^['"`]/.exec(text)?.[0];
  if (!quote) return text;
  return text
    .slice(1, -1)
    .replace(/\\(.)/g, '$1')
    .replaceAll(quote + quote, quote);
}

type Parts = Readonly<Record<string, string | undefined>>;

const accountOf = ({ user = '', host = '%' }: Parts): string => `${unquoted(user)}@${unquoted(host)}`;

function createUser(users: AccountStore, parts: Parts): boolean {
  const account = accountOf(parts);
  if (!/.@(%|localhost)$/.test(account)) return false;
  if (users.has(account)) {
    if (parts['ifNew']) return true;
    throw new SqlError('account-exists', account);
  }
  users.setPassword(account, unquoted(parts['password'] ?? ''));
  users.setGrants(account, []);
  return true;
}

function grant(process: Process, parts: Parts): boolean {
  const users = usersOf(process);
  const account = accountOf(parts);
  if (!users.has(account)) return false;
  if (!/^all\b/i.test(parts['privileges'] ?? '')) {
    const remedy = 'The user has all privileges on that database.';
    process.error(`${reportNotSimulated(process, { kind: 'syntax', what: 'a GRANT of single privileges', remedy })}\n`);
  }
  const granted = users.read().grants?.[account];
  if (granted) users.setGrants(account, [...granted, unquoted(parts['database'] ?? '')]);
  return true;
}

/** Runs `CREATE USER` or `ALTER USER … IDENTIFIED BY`, `GRANT` on a database, `SET PASSWORD` or `FLUSH PRIVILEGES`. @returns false for any other statement @throws SqlError */
export function alterUser(process: Process, sql: string, currentAccount: string): boolean {
  if (/^\s*flush\s+privileges\s*;?\s*$/i.test(sql)) return true;
  const isAdministrator = currentAccount.startsWith('root@');
  const created = CREATE_USER.exec(sql)?.groups;
  if (created && !isAdministrator) throw new SqlError('denied', 'CREATE USER');
  if (created) return createUser(usersOf(process), created);
  const granted = GRANT.exec(sql)?.groups;
  if (granted) return isAdministrator && grant(process, granted);
  const parts = PASSWORD_CHANGES.map((pattern) => pattern.exec(sql)?.groups).find(Boolean);
  if (!parts) return false;
  const { user, password = '', ifExists } = parts;
  const account = user === undefined ? currentAccount : accountOf(parts);
  if (account !== currentAccount && !isAdministrator) throw new SqlError('denied', 'CREATE USER');
  const users = usersOf(process);
  if (users.has(account)) users.setPassword(account, unquoted(password));
  else if (!ifExists) throw new SqlError('no-account', account);
  return true;
}
