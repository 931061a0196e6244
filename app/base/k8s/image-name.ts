/** `docker.io/library/nginx` for `nginx:1.27`. */
export function repositoryOf(image: string): string {
  const name = image.replace(/@.*/, '').replace(/:[^/]*$/, '');
  const onHub = name.replace(/^(index\.)?docker\.io\//, '');
  if (onHub === name && /^(localhost|[^/]*[.:][^/]*)\//.test(name)) return name;
  return `docker.io/${onHub.includes('/') ? '' : 'library/'}${onHub}`;
}

/** One spelling for all the ways to write a name. A tag beside a digest has no effect, and is dropped. */
export function fullImageName(image: string): string {
  const version = /@.*/.exec(image) ?? /:[^/]*$/.exec(image);
  return repositoryOf(image) + (version?.[0] ?? ':latest');
}
