/** `kubectl diff` exits with 1 when it has found differences, and with more when it has failed. */
export const hasFoundDifferences = (commandLine: string, exitCode: number | undefined): boolean =>
  exitCode === 1 && /(^|\$ |[;&] *)(kubectl|k) diff [^|;&]*$/.test(commandLine);
