// The files that learners keep beside their work, and that no message may name.
import { globSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import path from 'node:path';

const UNRELATED_FILE = 'scratch-notes.yaml';
const UNRELATED_MANIFEST = `apiVersion: apps/v1
kind: Deployment
metadata: { name: unrelated }
spec:
  selector: { matchLabels: { app: unrelated } }
  template:
    metadata: { labels: { app: unrelated } }
    spec:
      containers: [{ name: web, image: 'nginx:1.27' }]
`;
const COPY_AGE_MS = 60_000;

export interface ClutterFile {
  readonly name: string;
  readonly content: string | Buffer;
  readonly savedAt: Date;
}

/** An unrelated manifest, and an older copy of each YAML file as it is now. */
export function clutterFor(folder: string): ClutterFile[] {
  const copies = globSync('**/*.{yaml,yml}', { cwd: folder }).map((file) => ({
    name: `copy-of-${file.replaceAll(path.sep, '-')}`,
    content: readFileSync(path.join(folder, file)),
    savedAt: new Date(statSync(path.join(folder, file)).mtimeMs - COPY_AGE_MS),
  }));
  return [{ name: UNRELATED_FILE, content: UNRELATED_MANIFEST, savedAt: new Date() }, ...copies];
}

/** The clutter is there only meanwhile, because a solution may apply the whole folder. */
export async function amidClutter<T>(
  folder: string,
  clutter: readonly ClutterFile[],
  work: () => Promise<T>,
): Promise<T> {
  for (const { name, content, savedAt } of clutter) {
    writeFileSync(path.join(folder, name), content);
    utimesSync(path.join(folder, name), savedAt, savedAt);
  }
  try {
    return await work();
  } finally {
    for (const { name } of clutter) rmSync(path.join(folder, name));
  }
}
