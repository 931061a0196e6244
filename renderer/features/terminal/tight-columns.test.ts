import { expect, test } from 'vitest';
import { withTightColumns } from './tight-columns.ts';

test('columns move together and stay aligned', () => {
  const table = ['ID        CREATED          POD', 'a1b2      1 day ago        web', 'c3'];
  expect(withTightColumns(table.join('\n')).split('\n')).toEqual([
    'ID    CREATED    POD',
    'a1b2  1 day ago  web',
    'c3',
  ]);
});
