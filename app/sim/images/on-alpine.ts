import type { Image } from './image.ts';
import { ALPINE_FILES, debianFiles, DEBIAN_LINKS } from './userlands.ts';

/** `1.27-alpine`, `alpine`, `7-alpine3.22`: the same program on another system. */
export function isOnAlpine(image: Image, tag: string): boolean {
  return image.userland === 'debian' && /(^|-)alpine/.test(tag);
}

/** The image as its makers build it on Alpine: musl and busybox instead of Debian, with its own files and users. */
export function onAlpine(image: Image): Image {
  const debian = debianFiles();
  const own = Object.entries(image.files).filter(([path]) => !(path in debian));
  const { from, to } = image.idOnAlpine ?? {};
  const renumber = (id: number): number => (id === from ? to! : id);
  const renumberEntries = (text: string): string => text.replace(/(?<=:)\d+(?=:)/g, (id) => `${renumber(Number(id))}`);
  const owners = Object.entries(image.owners ?? {}).map(
    ([path, [uid, gid]]) => [path, [renumber(uid), renumber(gid)] as const] as const,
  );
  const users = ['/etc/passwd', '/etc/group'].map((path) => [
    path,
    ALPINE_FILES[path]! + renumberEntries((image.files[path] ?? '').slice(debian[path]!.length)),
  ]);
  const links = Object.entries(image.links ?? {}).filter(([path]) => !(path in DEBIAN_LINKS));
  return {
    ...image,
    userland: 'busybox',
    files: { ...ALPINE_FILES, ...(Object.fromEntries([...users, ...own]) as Record<string, string>) },
    owners: Object.fromEntries(owners),
    links: Object.fromEntries(links),
  };
}
