import { OUTPUT_LIMIT } from '../contracts/explain/command-output.ts';

export function shortenOutput(output: string): string {
  const half = OUTPUT_LIMIT / 2;
  return output.length <= OUTPUT_LIMIT ? output : `${output.slice(0, half - 1)}\n${output.slice(-half)}`;
}
