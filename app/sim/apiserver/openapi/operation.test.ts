import { expect, it } from 'vitest';
import { parametersOf } from './operation.ts';

it("leaves out the query parameters that a release's table lacks", () => {
  const table = { '': { labelSelector: { type: 'string', description: '' } } };
  const list = { method: 'get', action: 'list', operationId: 'listPods', description: '' };
  expect(parametersOf('/api/v1/pods', list, 'Pod', false, table)).toMatchObject([{ name: 'labelSelector' }]);
});
