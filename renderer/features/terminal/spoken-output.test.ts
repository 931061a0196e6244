import { expect, test } from 'vitest';
import { newOutput } from './spoken-output.ts';

const ENTERED = 'app $ kubectl get pods';

test.each([
  ['later output alone', 'one\n', 'one\ntwo\n', undefined, 'two'],
  ['all of it after the region was cleared', 'one\n', 'two\n', undefined, 'two'],
  ['nothing for a cleared region', 'one\n', '', undefined, ''],
  ['a command that a click has typed', '', 'kubectl get pods', undefined, 'kubectl get pods'],
  ['not the command that Enter draws again', '', 'kubectl get pods\nNo resources\n', ENTERED, 'No resources'],
  ['not a command that is drawn twice', '', 'kubectl get podskubectl get pods\nNone', ENTERED, 'None'],
  ['output after a typed command', '', '\nNo resources\napp $ ', ENTERED, 'No resources\napp $'],
  ['output that was on its way at Enter', '', 'web ready\n', ENTERED, 'web ready'],
])('it says %s', (_, before, now, entered, expected) => {
  expect(newOutput(before, now, entered)).toBe(expected);
});
