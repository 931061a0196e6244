// What ingress-nginx's annotations make of the path of an Ingress.
import { goRegexp } from '../text/go-regexp.ts';
import type { Route } from './route-table.ts';

export const NGINX_PREFIX = 'nginx.ingress.kubernetes.io/';

export function ingressMatch(
  path: string,
  isExact: boolean,
  annotations: Readonly<Record<string, string>> = {},
): Pick<Route, 'match' | 'rewrite' | 'prefixLength'> {
  const target = annotations[`${NGINX_PREFIX}rewrite-target`];
  const pattern = nginxPattern(path);
  // A target equal to the path rewrites nothing, so `/` with the target `/` keeps deeper paths.
  const rewrite = target && target !== path ? { rewrite: { pattern, target } } : undefined;
  const isPattern = !isExact && (rewrite !== undefined || annotations[`${NGINX_PREFIX}use-regex`] === 'true');
  if (!isPattern) return { match: { path: { type: isExact ? 'Exact' : 'PathPrefix', value: path } }, ...rewrite };
  return { match: { path: { type: 'RegularExpression', value: pattern } }, prefixLength: path.length, ...rewrite };
}

/** ingress-nginx anchors a path only at its start, and ignores case. */
const nginxPattern = (path: string): string => `(?i)(?:${path}).*`;

/** The target replaces the whole path; `$1` to `$9` are the pattern's groups. */
export function rewrittenPath(pattern: string, target: string, path: string): string {
  const compiled = goRegexp(pattern);
  const matcher = typeof compiled === 'string' ? undefined : compiled.matcher(path);
  if (!matcher?.matches()) return path;
  const group = (index: number): string => (index <= matcher.groupCount() ? (matcher.group(index) ?? '') : '');
  const rewritten = target.replace(/\$(\d)/g, (_, index: string) => group(Number(index)));
  return rewritten.startsWith('/') ? rewritten : `/${rewritten}`;
}
