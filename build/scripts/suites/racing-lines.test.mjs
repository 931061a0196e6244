import { expect, test } from 'vitest';
import { withoutRacingLines } from '../../../e2e/conformance/racing-lines.mjs';

const TIMED_OUT = 'error: timed out waiting for the condition on namespaces/held';
const DELETE = 'kubectl delete namespace held --timeout=3s';
const failedWatch = (error) =>
  `E0108 12:37:29.331381   25365 reflector.go:204] "Failed to watch" err="${error}" reflector="k8s.io/client-go/tools/watch/informerwatcher.go:162" type="*unstructured.Unstructured"`;
const SHORT_WATCH =
  'I0108 12:37:29.331381   25365 reflector.go:1159] "Warning: watch ended with error" err="very short watch: k8s.io/client-go/tools/watch/informerwatcher.go:162: Unexpected watch close - watch lasted less than a second and no items received"';

test.each([failedWatch('context deadline exceeded'), failedWatch('context canceled'), SHORT_WATCH])(
  'what kubectl logs as its own deadline closes the watch is left out: %s',
  (line) => {
    expect(withoutRacingLines(`${line}\n${TIMED_OUT}`, DELETE)).toBe(TIMED_OUT);
  },
);

test.each([
  ['the server refused the watch', `${failedWatch('namespaces is forbidden')}\n${TIMED_OUT}`],
  ['the watch broke, and the command did not time out', `${SHORT_WATCH}\nnamespace "held" deleted`],
  ['another line tells of a deadline', `Error from server: context deadline exceeded\n${TIMED_OUT}`],
])('the output stays whole when %s', (_, output) => {
  expect(withoutRacingLines(output, DELETE)).toBe(output);
});

test('only a wait for a deletion may lack its "condition met"', () => {
  expect(withoutRacingLines('pod/web condition met', 'kubectl wait --for=delete pod/web')).toBe('');
  expect(withoutRacingLines('pod/web condition met', 'kubectl wait --for=create pod/web')).toBe(
    'pod/web condition met',
  );
});
