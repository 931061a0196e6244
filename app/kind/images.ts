import { createReadStream, existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type Docker from 'dockerode';
import { OrreryError } from '../base/errors/index.ts';
import type { Progress } from '../cluster/cluster.ts';
import { logDefect } from '../shared/defect.ts';

type Event = {
  readonly id?: string;
  readonly error?: string;
  readonly progressDetail?: { readonly current?: number; readonly total?: number };
};

interface ImageOptions {
  readonly bundle?: string | undefined;
  readonly progress: Progress;
  readonly signal: AbortSignal;
  /** Resolves to whether it succeeded. */
  readonly pullWithCommand?: (image: string, signal: AbortSignal) => Promise<boolean>;
}

/**
 * Sees to it that the engine has an image: it is there, or comes out of the offline bundle, or is pulled, with how many bytes
 * have come.
 *
 * @param bundle a folder of archives as `docker save` writes them; it need not exist
 * @throws `cancelled`, `no-image`
 */
export async function ensureImage(
  docker: Docker,
  image: string,
  { bundle, progress, signal, pullWithCommand }: ImageOptions,
): Promise<void> {
  if (await isThere(docker, image)) return;
  for (const archive of archivesFor(image, bundle)) {
    progress.report(`Unpacking ${path.basename(archive)}`);
    await follow(docker, await docker.loadImage(createReadStream(archive)), () => {}).catch(logDefect);
    if (await isThere(docker, image)) return;
  }
  const refuse = (error: Error): OrreryError =>
    signal.aborted
      ? new OrreryError('cancelled', `Pulling ${image} was cancelled.`)
      : new OrreryError('no-image', `The image ${image} could not be pulled: ${error.message}`, {
          remedy: 'Check your network and proxy settings. An offline bundle needs neither.',
          cause: error,
        });
  const layers = new Map<string, { current: number; total: number }>();
  const sum = (key: 'current' | 'total'): number => [...layers.values()].reduce((all, layer) => all + layer[key], 0);
  try {
    await follow(docker, await docker.pull(image, { abortSignal: signal }), ({ id, progressDetail }) => {
      if (!id || !progressDetail?.total) return;
      layers.set(id, { current: progressDetail.current ?? 0, total: progressDetail.total });
      progress.report(
        `Fetching ${image}: ${megabytes(sum('current'))} of ${megabytes(sum('total'))}`,
        sum('current') / sum('total'),
      );
    });
  } catch (error) {
    // The engine's API knows nothing of `docker login`; its command does.
    if (!signal.aborted && (await pullWithCommand?.(image, signal))) return;
    throw refuse(error as Error);
  }
}

/** The node image that an offline bundle was made for; undefined: there is no bundle. */
export function bundledNodeImage(folder: string | undefined): string | undefined {
  const { nodeImage } = listOf(folder);
  return typeof nodeImage === 'string' ? nodeImage : undefined;
}

/** What `npm run offline-bundle` notes beside its archive; nothing where there is no such list. */
function listOf(folder: string | undefined): {
  readonly nodeImage?: unknown;
  readonly images?: unknown;
  readonly archive?: unknown;
} {
  try {
    return (JSON.parse(readFileSync(path.join(folder ?? '', 'bundle.json'), 'utf8')) as object | null) ?? {};
  } catch {
    return {};
  }
}

const isThere = (docker: Docker, image: string): Promise<boolean> =>
  docker
    .getImage(image)
    .inspect()
    .then(
      () => true,
      () => false,
    );
const megabytes = (bytes: number): string => `${Math.round(bytes / 1e6)} MB`;

/** Unpacking takes half a minute: an archive whose list lacks the image is left alone. */
function archivesFor(image: string, folder: string | undefined): string[] {
  if (folder === undefined || !existsSync(folder)) return [];
  const { images, archive } = listOf(folder);
  const hasIt = (name: string): boolean => name !== archive || !Array.isArray(images) || images.includes(image);
  return readdirSync(folder)
    .filter((name) => /\.tar(\.gz)?$/.test(name) && hasIt(name))
    .sort()
    .map((name) => path.join(folder, name));
}

function follow(docker: Docker, stream: NodeJS.ReadableStream, onEvent: (event: Event) => void): Promise<void> {
  return new Promise((resolve, reject) => {
    docker.modem.followProgress(
      stream,
      (error) => (error ? reject(error) : resolve()),
      // A failure midway arrives as an event of a successful response.
      (event: Event) => (event.error ? reject(new Error(event.error)) : onEvent(event)),
    );
  });
}
