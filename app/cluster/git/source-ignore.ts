import ignore from 'ignore';

/**
 * Flux judges each file alone, and the last pattern that matches it or one of its folders wins. Unlike in Git, a file
 * can therefore come back from an excluded folder. models fluxcd/pkg/sourceignore/gitignore: Matcher
 */
export function ignoredBy(patterns: readonly string[]): (file: string) => boolean {
  const rules = patterns.map((pattern) => ({
    excludes: !pattern.startsWith('!'),
    filter: ignore({ ignorecase: false }).add(pattern.replace(/^!/, '')),
  }));
  return (file) => rules.findLast(({ filter }) => filter.ignores(file))?.excludes ?? false;
}
