/** How much of a command's output is read: errors are at its start or its end. */
export const OUTPUT_LIMIT = 8_000;

export function shortenOutput(output: string): string {
  const half = OUTPUT_LIMIT / 2;
  return output.length <= OUTPUT_LIMIT ? output : `${output.slice(0, half - 1)}\n${output.slice(-half)}`;
}

/** A line in the output of a running command that the learner typed, and the terminal only echoed. */
export const TYPED_COMMAND = /^(?:(?:kubectl|k|lab|helm) \S.*|clear|cls|ls|exit|quit|stop|q)\s*$/;
