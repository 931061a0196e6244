import { diffChars } from 'diff';
import { asLimit, NotSimulatedError, reportNotSimulated } from '../../linux/processes/not-simulated.ts';
import type { Process } from '../../linux/processes/process.ts';
import { SqlError } from './error.ts';
import type { Refusal } from './refusals.ts';
import type { Dialect } from './schema.ts';
import type { Session } from './session.ts';
import { withoutComments, withoutQuoted } from './statements.ts';

const words = (text: string): readonly string[] => text.trim().split(/\s+/);

/** What a statement of PostgreSQL or MySQL can begin with. */
const VERBS = words(`
abort alter analyze begin call change check checkpoint checksum close cluster comment commit copy create deallocate declare
delete delimiter desc describe discard do drop end execute explain fetch flush grant handler import insert install kill
listen load lock merge move notify optimize prepare purge reassign refresh reindex release rename repair replace reset
revoke rollback savepoint security select set show shutdown source start stop table truncate uninstall unlisten unlock
update use vacuum values with xa`);
const CATALOGUE = /\b(pg_\w+|information_schema\.|performance_schema\.|mysql\.|sys\.|_seq\b)/i;

/**
 * Whether a statement failed only because the model knows a small part of SQL. It is the user's mistake only where that is
 * certain.
 */
export function isUnmodelled(sql: string, error: SqlError | Refusal, dialect: Dialect): boolean {
  if (!(error instanceof SqlError)) return false;
  const { kind, subject } = error;
  const code = withoutQuoted(withoutComments(sql, dialect), dialect).trim().toLowerCase();
  if (kind === 'no-table' || kind === 'no-database') return CATALOGUE.test(code);
  if (kind !== 'syntax') return false;
  const verb = /^\w+/.exec(code)?.[0];
  const isUnbalanced = code.includes("'") || code.split('(').length !== code.split(')').length;
  // An empty select list is valid in PostgreSQL.
  const endsEarly = subject === '' && !/select\s*;?$/.test(code);
  if (endsEarly || isUnbalanced || (verb !== undefined && !VERBS.includes(verb))) return false;
  // Anywhere else, a misspelled keyword may be an alias.
  const afterStar = /^select\s+\*\s+(\w+)/.exec(code)?.[1];
  return afterStar === undefined || afterStar === 'for' || !isMisspelling(afterStar, 'from');
}

function isMisspelling(word: string, keyword: string): boolean {
  const sameLetters = [...word].sort().join() === [...keyword].sort().join();
  return (
    word !== keyword && word.length > 2 && (sameLetters || diffChars(word, keyword, { maxEditLength: 1 }) !== undefined)
  );
}

/** @returns the message for the client or the log */
export function reportUnmodelled(process: Process, sql: string, dialect: Dialect, isSkipped = false): string {
  const text = withoutComments(sql, dialect).trim().replace(/\s+/g, ' ');
  // Only the first words: later ones may hold a password.
  const start = /^[^'"]{0,40}/.exec(text)![0].trim();
  return reportNotSimulated(process, {
    kind: 'syntax',
    what: `the SQL statement "${start}${start === text ? '' : ' ...'}"`,
    remedy: `${isSkipped ? 'It was skipped. ' : ''}The simulator runs only simple SQL and has not checked this statement.`,
  });
}

/** A limit ends the statement, never the server. Any other error is thrown on. @returns the message for the client or the log */
export function reportLimit(process: Process, error: unknown): string {
  const limit = asLimit(error);
  if (!(limit instanceof NotSimulatedError)) throw error;
  return reportNotSimulated(process, limit.notice);
}

export const warningsTo = (process: Process, warn: Session['warn']): Pick<Session, 'notice' | 'warn'> => ({
  notice: (what, remedy) => warn(reportNotSimulated(process, { kind: 'syntax', what, remedy })),
  warn,
});
