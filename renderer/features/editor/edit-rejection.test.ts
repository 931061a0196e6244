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
    'Invalid YAML. The bar below the file says what to change.',
  ],
  [
    `${REJECTED}# * patch: Invalid value: "map[]": unrecognized type: string\n`,
    'A field has the wrong name or type. The bar below the file says what to change.',
  ],
])('the reason in %j', (text, reason) => {
  expect(editRejection(HEADER + text)).toBe(reason);
});
