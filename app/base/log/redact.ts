export const REDACTED = '[redacted]';

/** Every repetition before a required part is bounded, so that no log line takes more than linear time. */
const SECRETS: readonly (readonly [pattern: RegExp, replacement: string])[] = [
  [/-----BEGIN [A-Z ]{0,20}PRIVATE KEY-----[\s\S]*?(-----END [A-Z ]{0,20}PRIVATE KEY-----|$)/g, REDACTED],
  [/\beyJ[\w.-]{20,}/g, REDACTED],
  [/\b(Bearer|Basic) [\w.~+/=-]+/g, `$1 ${REDACTED}`],
  [/(:\/\/)[^\s/@]{1,300}@/g, `$1${REDACTED}@`],
  [/("(?:data|stringData)": ?)\{[^}]*\}?/g, `$1${REDACTED}`],
  [
    /((?:token|password|passwd|secret|key-data|(?:api|access)[-_]?key)["']? ?[:=] ?)("[^"]*"?|'[^']*'?|\S+)/gi,
    `$1${REDACTED}`,
  ],
  // The lines of a key that reach the log one at a time, and other long base64.
  [/[A-Za-z0-9+/]{60,}={0,2}/g, REDACTED],
];

/** Removes credentials and Secret values, so that the log can be pasted into a bug report. */
export function redact(text: string): string {
  return SECRETS.reduce((result, [pattern, replacement]) => result.replace(pattern, replacement), text);
}
