import { Reader } from './lexer.ts';
import { RowStatement } from './row-statements.ts';
import { SchemaStatement } from './schema-statements.ts';
import { setSequence } from './sequences.ts';
import { done, type Session, type SqlResult } from './session.ts';
import { withoutComments } from './statements.ts';

/** Dumps have it in a comment that only MySQL runs, and set it back from a variable. */
const FOREIGN_KEY_CHECKS =
  /^(?:\/\*!\d*\s*)?set\s+(?:@old_foreign_key_checks\s*=\s*@@foreign_key_checks\s*,\s*)?(?:session\s+|@@(?:session\.)?)?foreign_key_checks\s*=\s*(0|1|on|off|@old_foreign_key_checks)\s*(?:\*\/)?\s*;?\s*$/i;

/**
 * One statement: tables, rows, conditions, groups, joins. What people type by hand, not all of SQL.
 * @throws SqlError, Refusal or NotSimulatedError, and has then changed nothing
 */
export function runSql(sql: string, session: Session): SqlResult {
  const { dialect, transaction } = session;
  if (session.alterAccount(sql)) return done('ALTER ROLE');
  const checks = dialect === 'postgres' ? undefined : FOREIGN_KEY_CHECKS.exec(sql.replace(/^(\s*--.*\n)*\s*/, ''))?.[1];
  if (checks !== undefined) {
    transaction.checksForeignKeys = !/^(0|off)$/i.test(checks);
    return done('SET');
  }
  const reader = new Reader(sql.trimEnd().replace(/;$/, ''), dialect);
  if (reader.hasConditionalComment) session.notice('SQL in a /*! comment', 'That part was skipped.');
  // Only comments, as at the end of a dump.
  if (reader.next.type === 'end') return done('');
  return transaction.run(
    session,
    (writer) =>
      (dialect === 'postgres' ? setSequence(withoutComments(sql, dialect), session, writer) : undefined) ??
      new RowStatement(reader, session, writer).run() ??
      new SchemaStatement(reader, session, writer).run(),
  );
}
