import { NotSimulatedError } from '../../linux/processes/not-simulated.ts';

/** `kind` lets each server find its own words. */
export class SqlError extends Error {
  readonly kind:
    'syntax' | 'no-table' | 'exists' | 'no-database' | 'database-exists' | 'no-account' | 'account-exists' | 'denied';
  readonly subject: string;
  constructor(kind: SqlError['kind'], subject: string) {
    super(subject);
    this.kind = kind;
    this.subject = subject;
  }
}

/** For whatever the model cannot answer as the real server does. @param what the subject of "... is not simulated" */
export function notSimulated(what: string, remedy = 'The simulator runs only simple SQL.'): never {
  throw new NotSimulatedError('syntax', what, remedy);
}
