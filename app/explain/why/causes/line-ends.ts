import { about, type LogRule } from '../finding.ts';
import { mountAt, pathsIn } from './mounts.ts';

/** A carriage return inside a word that a program quotes. One that ends a line or redraws it is harmless. */
export const showStrayReturns = (log: string): string => log.replace(/\r(?=['":])|(?<=option -)\r/g, '^M');

/** A log line shows that a program took the CR of a Windows line end for text. */
export const windowsLineEnds: LogRule = (pod, container, line, context) => {
  const showsReturn = /\^M|\$'[^']*\\r'/.test(line);
  if (!showsReturn && !/syntax error/i.test(line)) return undefined;
  const { command = [], args = [] } = container;
  const script = pathsIn([line, ...(showsReturn ? [...command, ...args] : [])].join(' '))
    .map((path) => mountAt(path, pod, container, context))
    .find((mounted) => mounted?.files?.text?.includes('\r\n'));
  if (!script && !showsReturn) return undefined;
  const file = script ? `${script.path} in ${script.source}` : `A script or setting of container ${container.name}`;
  return about(pod, `${file} has Windows line ends (CRLF), and Linux takes the CR for text. Save it with LF.`);
};
