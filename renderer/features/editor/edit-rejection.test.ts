import { expect, test } from 'vitest';
import { editRejection } from './edit-rejection.ts';

const HEADER = '# Please edit the object below.\n#\n';
const REJECTED = '# pods "web" was not valid:\n';

test.each([
  ['kind: Pod\n', undefined],
  [`kind: Pod\n${REJECTED}`, undefined],
  [REJECTED, 'See the comments at the top.'],
  [`${REJECTED}# * spec: Forbidden\n# * name: Required\nkind: Pod\n# * mine\n`, 'spec: Forbidden; name: Required'],
  [
    `${REJECTED}# * <nil>: Invalid value: "The edited file failed validation": yaml: line 14: no key\n`,
    'Invalid YAML (no key). The bar below the file names the line.',
  ],
])('the reason in %j', (text, reason) => {
  expect(editRejection(HEADER + text)).toBe(reason);
});
