// Gives generated statements to a simulated server through its client, and brings answers into a comparable form.
import { createHash } from 'node:crypto';
import { TestContainer } from '../../../container-runtime/engine/testing.ts';
import { NEW_ROUND, type Generated } from './statements.ts';

export const IMAGES = { postgres: 'postgres:18', mysql: 'mysql:9', mariadb: 'mariadb:10.11' };
export type ServerName = keyof typeof IMAGES;

/** What the tests replay. */
export const RECORDED = { seed: 1, count: 1_200 };
/** Stands in a recording for a statement that the simulator refused, and that the real server therefore never got. */
export const REFUSED = '-';

const VARIABLES = {
  POSTGRES_PASSWORD: 'x',
  POSTGRES_DB: 'shop',
  MYSQL_ALLOW_EMPTY_PASSWORD: '1',
  MYSQL_DATABASE: 'shop',
};

/** Of an error, only its first line counts. Notices are left out. */
export function comparable(printed: string, { sql, isOrdered }: Generated): string {
  const error = /ERROR.*/.exec(printed)?.[0].replace(/ at line \d+/, '');
  // Of several duplicates in a table, a server may name any.
  if (error?.includes('Duplicate entry') && sql.startsWith('alter')) return error.replace(/'.*' for/, 'for');
  // The rows that an UPDATE counts depend on the index that it uses.
  if (error && sql.startsWith('update')) return error.replace(/ at row \d+/, '').replace(/(Invalid JSON text).*/, '$1');
  if (error) return error.replace(/(error in your SQL syntax|Invalid JSON text).*/, '$1');
  const [titles = '', ...rows] = printed.split('\n').filter((line) => !/^(psql:\S+ )?(NOTICE|DETAIL):/.test(line));
  return [titles, ...(isOrdered ? rows : rows.sort())].join('\n');
}

export const digest = (answer: string): string => createHash('sha256').update(answer).digest('hex').slice(0, 6);

export async function simulatedAnswers(name: ServerName, statements: readonly Generated[]): Promise<string[]> {
  const isPostgres = name === 'postgres';
  const box = new TestContainer(IMAGES[name], {
    command: ['docker-entrypoint.sh', { postgres: 'postgres', mysql: 'mysqld', mariadb: 'mariadbd' }[name]],
    env: Object.entries(VARIABLES).map(([variable, value]) => ({ name: variable, value })),
  });
  const client = isPostgres ? ['psql', '-U', 'postgres', '-A', 'shop', '-c'] : ['mysql', 'shop', '-e'];
  const answers: string[] = [];
  let hasDiverged = false;
  try {
    await box.exec(['sleep', '6'], { advanceMs: 7_000 });
    for (const statement of statements) {
      const { out, err, code } = await box.exec([...client, `${statement.sql};`]);
      const isLimit = err.includes('is not simulated');
      if (statement.sql === NEW_ROUND) hasDiverged = false;
      // A statement that ran only in part leaves tables that a real server would not have.
      hasDiverged ||= isLimit && code === 0;
      answers.push(isLimit || hasDiverged ? REFUSED : comparable(out + err, statement));
    }
    return answers;
  } finally {
    box.dispose();
  }
}
