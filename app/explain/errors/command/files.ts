import path from 'node:path';
import { closest } from '../../../base/text/similar.ts';
import type { Files } from '../surroundings.ts';

export const MANIFEST = /\.(ya?ml|json)$/;
const MAX_FOLDERS = 200;

const stem = (name: string): string => name.replace(/\.(ya?ml|json).*$/i, '').toLowerCase();

/** The same name with another extension, in a folder nearby, or misspelled. */
export function fileMeant(files: Files, typed: string): string | undefined {
  const { dir, base } = path.posix.parse(typed);
  const entries = files.list(dir);
  const withStem = (wanted: string | undefined) => entries.find((entry) => stem(entry) === wanted);
  const nearby = ['.', ...files.list('.').slice(0, MAX_FOLDERS), '..'].find((one) => files.exists(`${one}/${base}`));
  if (nearby && !withStem(stem(base))) return path.posix.join(nearby, base);
  const entry = withStem(stem(base)) ?? withStem(closest(stem(base), entries.map(stem))) ?? closest(base, entries);
  return entry && path.posix.join(dir, entry);
}

export function chartsIn(files: Files): string[] {
  if (files.exists('Chart.yaml')) return ['.'];
  return files.list('.').flatMap((name) => (files.exists(`${name}/Chart.yaml`) ? [`./${name}`] : []));
}
