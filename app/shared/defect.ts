/** The code with which a defect of a host reaches the window. */
export const DEFECT_CODE = 'defect';

/** An error that the language raised about Orrery's own code. Its message is for the log, and helps no learner. */
export function isDefect(error: unknown): boolean {
  const isNative = error instanceof TypeError || error instanceof ReferenceError || error instanceof RangeError;
  return isNative || (error as { code?: unknown } | undefined)?.code === DEFECT_CODE;
}
