/** The part of a line that says why a component ended. A failure that it survived is no such reason. */
const REASONS = [
  /"command failed" err=(".*")$/m,
  /Err: connection error: desc = (".*")\nF\d{4} /m,
  /^(?!.*"(?:remote-peer-id"|rejected connection)).*"error":("(?:[^"\\]|\\.)*")/m,
  /"level":"panic".*"msg":("(?:[^"\\]|\\.)*")/m,
  /^Error: (.*)/m,
  /^F\d{4} .*?\] (.*)/m,
  /^((?:flag|invalid) .*)/m,
];
/** An API server that gives up on etcd says why in the line before its last. */
const LINES = 2;

/** @param lines of a container's log file, where each starts with its time, its stream and a mark */
export function exitReason(lines: readonly string[]): string | undefined {
  const text = lines
    .slice(-LINES)
    .map((line) => line.split(' ').slice(3).join(' '))
    .join('\n');
  const reason = REASONS.flatMap((pattern) => pattern.exec(text)?.[1] ?? [])[0];
  return reason?.replace(/^"(.*)"$/, (_, quoted: string) => quoted.replaceAll(/\\(["\\])/g, '$1'));
}
