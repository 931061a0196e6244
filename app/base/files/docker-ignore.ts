import path from 'node:path';
import { RE2JS } from 're2js';
import { pathPattern } from './path-pattern.ts';

export interface IgnoreRules {
  /** @param relative to the build context, with forward slashes */
  includes(relative: string): boolean;
  /** A line begins with `!`, so an ignored folder may still hold an included file. */
  readonly hasExceptions: boolean;
}

/**
 * The rules of a `.dockerignore` file. The last one that matches decides.
 * `@balena/dockerignore` matches with backtracking, so a pattern such as `*a*a*a*a*b` could stall the cluster.
 */
export function parseDockerIgnore(text: string): IgnoreRules {
  const lines = text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '' && !line.startsWith('#'));
  const rules = lines.map((line) => {
    const relative = path.posix.resolve('/', line.replace(/^!/, '')).slice(1);
    return { pattern: RE2JS.compile(`${pathPattern(relative)}(?:/.*)?`), includes: line.startsWith('!') };
  });
  return {
    includes: (relative) => rules.findLast(({ pattern }) => pattern.matches(relative))?.includes ?? true,
    hasExceptions: rules.some(({ includes }) => includes),
  };
}
