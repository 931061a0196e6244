/** How much of a command's output is read: errors are at its start or its end. */
export const OUTPUT_LIMIT = 8_000;

/** A line in the output of a running command that the learner typed, and the terminal only echoed. */
export const TYPED_COMMAND = /^(?:(?:kubectl|k|lab|helm) \S.*|clear|cls|ls|exit|quit|stop|q)\s*$/;
