import { expect, test } from 'vitest';
import { createTestApiServer } from '../testing.ts';

const APPLY = 'application/apply-patch+yaml';

test.each([
  ['rbac.authorization.k8s.io/v1', 'ClusterRole', '/apis/rbac.authorization.k8s.io/v1/clusterroles'],
  ['v1', 'Namespace', '/api/v1/namespaces'],
])('every write of a %s %s drops the namespace that it names', async (apiVersion, kind, collection) => {
  const api = await createTestApiServer();
  try {
    for (const [method, name, contentType] of [
      ['POST', 'a', 'application/json'],
      ['PUT', 'a', 'application/json'],
      ['PATCH', 'a', 'application/merge-patch+json'],
      ['PATCH', 'a', APPLY],
      ['PATCH', 'new', APPLY],
    ] as const) {
      const { body } = await api.admin.send({
        method,
        path: method === 'POST' ? collection : `${collection}/${name}`,
        query: { fieldManager: 'test' },
        body: { apiVersion, kind, metadata: { name, namespace: 'shop' } },
        contentType,
        cause: [],
      });
      expect(body).toHaveProperty('metadata.name', name);
      expect(body).not.toHaveProperty('metadata.namespace');
    }
  } finally {
    api.dispose();
  }
});
