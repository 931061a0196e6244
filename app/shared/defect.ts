// A defect is a mistake in Orrery's own code. Wherever an error is caught, a defect's stack goes to the log, and the
// learner reads `DEFECT_MESSAGE` in place of its message. Word a caught error with `reasonOf` (in a host, `toErrorData`
// or `plainReason`), and drop one with `logDefect`.

/** The code with which a defect of a host reaches the window. */
export const DEFECT_CODE = 'defect';
export const DEFECT_MESSAGE = 'This is a fault in Orrery. Help → Copy diagnostics has the details for a report.';

/** For an error that nobody caught, of which it is not known what it prevented. */
export const UNCAUGHT_NOTICE = {
  id: 'defect',
  severity: 'warning',
  title: 'Something went wrong',
  message: DEFECT_MESSAGE,
} as const;

/** What cannot happen unless Orrery's code is wrong. */
export class Defect extends Error {
  readonly code = DEFECT_CODE;
}

/** Node.js raises these as a `TypeError` too, but about what the learner typed. */
const BAD_INPUT = /^ERR_(PARSE_ARGS_|INVALID_(URL|CHAR|HTTP_TOKEN|PROTOCOL)|UNESCAPED_CHARACTERS)/;

/** A `Defect`, or an error that the language raised about Orrery's own code. Its message helps no learner. */
export function isDefect(error: unknown): boolean {
  const code = String((error as { code?: unknown } | undefined)?.code);
  const isNative = error instanceof TypeError || error instanceof ReferenceError || error instanceof RangeError;
  return (isNative && !BAD_INPUT.test(code)) || code === DEFECT_CODE;
}

// This folder is typed for no runtime in particular, and each has a console.
declare const console: { error(text: string): void };

/** The app's log gets the errors of the window's console. */
let writeToLog = (stack: string): void => console.error(stack);

/** For a process whose log is not its console. */
export function sendDefectsTo(write: (stack: string) => void): void {
  writeToLog = write;
}

/** Logs the stack if the error is a defect. Where a failure is expected and needs no words: `.catch(logDefect)`. */
export function logDefect(error: unknown): undefined {
  if (isDefect(error)) writeToLog((error as Error).stack ?? (error as Error).message);
}

/** Why something failed, for the learner. */
export function reasonOf(error: unknown): string {
  logDefect(error);
  return isDefect(error) ? DEFECT_MESSAGE : (error as Error).message;
}
