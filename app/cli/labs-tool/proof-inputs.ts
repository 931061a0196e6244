import { readdirSync } from 'node:fs';
import path from 'node:path';

/** A task's file, and whatever stands beside it that is not another task. */
export function taskInputs(file: string): string[] {
  const folder = path.dirname(file);
  const others = readdirSync(folder).filter((name) => !name.endsWith('.md'));
  return [file, ...others.sort().map((name) => path.join(folder, name))];
}
