import type { FileSystem } from '../../linux/filesystem/filesystem.ts';

/** The path of the mount that covers a program of the image, or the interpreter of a script. */
export function mountHiding(
  program: string,
  image: FileSystem,
  searchPath: string,
  mountPaths: readonly string[],
): string | undefined {
  const candidates = program.includes('/') ? [program] : searchPath.split(':').map((folder) => `${folder}/${program}`);
  const file = candidates.find((path) => image.isFile(path));
  if (!file) return undefined;
  const interpreter = /^#![ \t]*(\/\S+)/.exec(Buffer.from(image.read(file).subarray(0, 256)).toString())?.[1];
  // /bin is a link to /usr/bin in Debian.
  const resolved = (path: string): string => (image.exists(path) ? image.realPath(path) : path.replace(/\/+$/, ''));
  const needed = [file, interpreter ?? []].flat().flatMap((path) => [path, resolved(path)]);
  return mountPaths.find((mount) => needed.some((path) => `${path}/`.startsWith(`${resolved(mount)}/`)));
}
