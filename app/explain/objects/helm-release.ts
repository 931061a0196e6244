// Helm keeps each revision of a release in a Secret, as gzipped JSON.
import { gunzipSync } from 'node:zlib';
import { parseAllDocuments } from 'yaml';
import { z } from 'zod';
import type { Secret, Stored } from '../../contracts/k8s/index.ts';
import { groupBy } from '../../shared/diagram/group-by.ts';
import type { ObjectSource } from './object-source.ts';

const MAX_RELEASE_BYTES = 16 * 1024 * 1024;

const hookSchema = z.object({
  kind: z.string(),
  name: z.string(),
  events: z.array(z.string()).default([]),
  last_run: z.object({ phase: z.string().optional() }).optional(),
});
const releaseSchema = z.object({
  name: z.string(),
  version: z.number(),
  info: z.object({ status: z.string(), description: z.string().default('') }),
  manifest: z.string().default(''),
  hooks: z.array(hookSchema).default([]),
});

export type HelmHook = z.infer<typeof hookSchema>;
export type HelmRelease = z.infer<typeof releaseSchema>;

const releases = new WeakMap<object, HelmRelease | undefined>();
const contents = new WeakMap<HelmRelease, ReadonlySet<string>>();

/** The Secrets of each release in a namespace, by its name, the newest revision first. */
export function releaseSecrets(objects: ObjectSource, namespace: string): Map<string, Stored<Secret>[]> {
  const revisionOf = ({ metadata }: Stored<Secret>): number => Number(metadata.labels?.['version']);
  const secrets = objects.list<Secret>('Secret', namespace).filter(({ type }) => type === 'helm.sh/release.v1');
  secrets.sort((a, b) => revisionOf(b) - revisionOf(a));
  return groupBy(secrets, ({ metadata }) => metadata.labels?.['name'] ?? '');
}

/** Undefined if it is damaged, and on a real cluster, whose Secrets are watched without their data. */
export function releaseIn(secret: Stored<Secret> | undefined): HelmRelease | undefined {
  if (secret && !releases.has(secret)) releases.set(secret, decode(secret.data?.['release'] ?? ''));
  return secret && releases.get(secret);
}

function decode(data: string): HelmRelease | undefined {
  try {
    const zipped = Buffer.from(Buffer.from(data, 'base64').toString(), 'base64');
    return releaseSchema.parse(JSON.parse(gunzipSync(zipped, { maxOutputLength: MAX_RELEASE_BYTES }).toString()));
  } catch {
    return undefined;
  }
}

/** Whether an object is among the release's ordinary ones, which are not hooks. */
export function isInManifest(release: HelmRelease, { kind, name }: { kind: string; name: string }): boolean {
  if (!contents.has(release)) {
    const documents = parseAllDocuments(release.manifest);
    contents.set(
      release,
      new Set(documents.map((one) => [one.get('kind'), one.getIn(['metadata', 'name'])].join('/'))),
    );
  }
  return contents.get(release)!.has(`${kind}/${name}`);
}
