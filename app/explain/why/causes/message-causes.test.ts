import { expect, test } from 'vitest';
import { objectOf, whyAbout } from '../testing.ts';

test.each([
  ['secrets "login" not found', 'Secret login does not exist in namespace default.'],
  ['Widget.example.test "other" not found', 'Widget other does not exist'],
  ['no matches for kind "Widget" in version "example.test/v1beta1"', 'serves v1, and not example.test/v1beta1'],
  ['secret "present" not found', 'Its controller reports'],
  ['configmaps "unlisted" not found', 'Its controller reports'],
])("an operator's message %s leads to: %s", async (message, cause) => {
  const status = { conditions: [{ type: 'Ready', status: 'False', message }] };
  const spec = {
    group: 'example.test',
    names: { kind: 'Widget', plural: 'widgets' },
    versions: [{ name: 'v1', served: true }],
  };
  const { causes } = await whyAbout([
    objectOf('Widget', 'first', { apiVersion: 'example.test/v1', status }),
    objectOf('CustomResourceDefinition', 'widgets.example.test', { spec }),
    objectOf('Secret', 'present'),
  ]);
  expect(causes.at(-1)?.summary).toContain(cause);
});
