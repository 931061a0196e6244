/** Why `kubectl edit` opened a file again. kubectl says it only in comments at the top. */
export function editRejection(text: string): string | undefined {
  const header = /^(#.*\n)*/.exec(text)![0];
  if (!/^# .* was not valid:/m.test(header)) return undefined;
  const reasons = [...header.matchAll(/^# \* (.*)/gm)].map(([, reason = '']) =>
    reason
      .replace(/^.*"The edited file failed validation": /, '')
      // kubectl counts lines without its comments, and its parser often names another mistake than the real one.
      .replace(/^yaml: line \d+: .*/, 'Invalid YAML. The bar below the file says what to change.')
      .replace(
        /^patch: Invalid value: .*/,
        'A field has the wrong name or type. The bar below the file says what to change.',
      )
      .replace(
        /^spec: Forbidden: pod updates may not change fields.*/,
        "Most of a Pod's spec is immutable. Cancel, and change the Pod template of its Deployment, or create the Pod again.",
      ),
  );
  return reasons.join('; ') || 'See the comments at the top.';
}
