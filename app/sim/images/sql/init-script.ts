import type { Process } from '../../linux/processes/process.ts';
import { runSql } from './engine.ts';
import { SqlError } from './error.ts';
import { Refusal } from './refusals.ts';
import type { Session } from './session.ts';
import { statementsOf, withoutComments } from './statements.ts';
import { boundaryOf } from './transaction.ts';
import { isUnmodelled, reportLimit, reportUnmodelled } from './unmodelled.ts';

const SWITCH_DATABASE = /^(?:use|\\c|\\connect)\s+[`"]?([\w-]+)/i;
/** mysqldump writes tables in the order of their names, and so needs this comment to be run. */
const KEY_CHECKS_COMMENT = /\/\*!\d*\s*(set\s[^*]*foreign_key_checks[^*]*)\*\//gi;

/** Runs the SQL files of a new database server. What is not modelled is skipped with a notice, so the server still starts. */
export class InitScripts {
  readonly #process: Process;
  readonly #session: () => Session;
  /** After a skipped statement, any error may be a consequence of it. */
  #hasSkipped = false;

  /** @param session a new one for each file */
  constructor(process: Process, session: () => Session) {
    this.#process = process;
    this.#session = session;
  }

  /** @returns the mistake at which the file stopped */
  run(file: string): { readonly line: number; readonly error: SqlError | Refusal } | undefined {
    const session = { ...this.#session() };
    const { dialect } = session;
    // A command of psql ends with its line.
    const text = withoutComments(file.replace(KEY_CHECKS_COMMENT, '$1'), dialect).replace(/^[ \t]*\\[^\n;]*/gm, '$&;');
    const { whole, rest } = statementsOf(text, dialect);
    for (const sql of [...whole, rest.trim()].filter((part) => part !== '' && !boundaryOf(part, dialect))) {
      const database = SWITCH_DATABASE.exec(sql)?.[1];
      if (database !== undefined) {
        session.database = database;
        continue;
      }
      const error = this.#runStatement(sql, session);
      if (error) return { line: text.slice(0, text.indexOf(sql)).split('\n').length, error };
    }
    return undefined;
  }

  #runStatement(sql: string, session: Session): SqlError | Refusal | undefined {
    try {
      const result = runSql(sql, session);
      if (result.kind === 'done' && session.dialect === 'postgres') this.#process.print(`${result.tag}\n`);
    } catch (error) {
      const isAnswer = error instanceof SqlError || error instanceof Refusal;
      if (isAnswer && !this.#hasSkipped && !isUnmodelled(sql, error, session.dialect)) return error;
      this.#hasSkipped = true;
      this.#process.error(
        `${isAnswer ? reportUnmodelled(this.#process, sql, session.dialect, true) : reportLimit(this.#process, error)}\n`,
      );
    }
    return undefined;
  }
}
