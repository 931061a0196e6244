import path from 'node:path';

interface FigurePlace {
  readonly id: string;
  /** The id and the folder of its chapter. */
  readonly chapter: string;
  readonly folder: string;
}

/** A name is the id of a figure or of its chapter, or a path to either as a shell completes it. */
export function isNamed(name: string, { id, chapter, folder }: FigurePlace): boolean {
  if (name === id || name === chapter) return true;
  const given = path.posix
    .normalize(name.replaceAll('\\', '/'))
    .replace(/^(\.\.\/)+/, '')
    .replace(/(\/|\/chapter\.md|\.(yaml|json)?)$/, '');
  const home = folder.replaceAll('\\', '/');
  const paths = [home, `${home}/figures`, `${home}/figures/${id}`, `${home}/${id}`, `${chapter}/${id}`];
  // Every chapter has a folder of that name.
  return given !== 'figures' && paths.some((one) => `/${one}`.endsWith(`/${given}`));
}
