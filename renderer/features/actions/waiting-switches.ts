const SWITCH = /^(lab component (?:start|stop)) ([\w./ -]+)$/;

/**
 * What to type in place of a line. Switches that are clicked before Enter add up, and any other command replaces them.
 * @param line with its prompt
 */
export function withWaitingSwitches(line: string, command: string): string {
  const [, opening, name] = SWITCH.exec(command) ?? [];
  const start = line.indexOf('lab component ');
  if (!opening || !name || start < 0) return command;
  const waiting = line.slice(start).trimEnd().split('; ');
  if (!waiting.every((one) => SWITCH.test(one))) return command;
  const sameWay = waiting.findIndex((one) => one.startsWith(opening));
  if (sameWay < 0) return [...waiting, command].join('; ');
  if (!waiting[sameWay]!.split(' ').includes(name)) waiting[sameWay] += ` ${name}`;
  return waiting.join('; ');
}
