/** `kind` lets each server find its own words. */
export class SqlError extends Error {
  readonly kind:
    | 'syntax'
    | 'no-table'
    | 'no-column'
    | 'exists'
    | 'no-database'
    | 'database-exists'
    | 'no-account'
    | 'account-exists'
    | 'denied';
  readonly subject: string;
  constructor(kind: SqlError['kind'], subject: string) {
    super(subject);
    this.kind = kind;
    this.subject = subject;
  }
}
