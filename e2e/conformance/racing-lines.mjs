// Lines that kubectl prints or leaves out by the timing of its own threads, whichever cluster answers.

/** What client-go's reflector meets when kubectl's deadline closes the watch before the program has exited. */
const CLOSED_BY_DEADLINE = /context deadline exceeded|context canceled|very short watch/;
const REFLECTOR_LOG = /^[IEW]\d{4} \S+\s+\d+ reflector\.go:\d+\]/;

/**
 * @param {string} output what a command printed
 * @param {string} command
 * @returns {string}
 */
export function withoutRacingLines(output, command) {
  // Whether `wait --for=delete` prints a line depends on whether the object was still there when kubectl started.
  const awaitsDeletion = command.includes('--for=delete');
  // A watch that breaks in a command that did not time out is the cluster's doing.
  const hasTimedOut = output.includes('timed out waiting for the condition');
  /** @param {string} line */
  const isRacing = (line) =>
    (awaitsDeletion && line.endsWith(' condition met')) ||
    (hasTimedOut && REFLECTOR_LOG.test(line) && CLOSED_BY_DEADLINE.test(line));
  return output
    .split('\n')
    .filter((line) => !isRacing(line))
    .join('\n');
}
