import { expect, it } from 'vitest';
import { resourceDefinitions } from '../../resources/index.ts';
import type { ExtensionGroup } from '../aggregator/aggregator.ts';
import { Discovery } from './discovery.ts';

it('encodes the aggregated document again only when a resource or an APIService has changed', () => {
  const served = { revision: 1, definitions: resourceDefinitions };
  let groups: ExtensionGroup[] = [];
  const discovery = new Discovery(served, { groups: () => groups }, () => '');
  const first = discovery.aggregated('apis');
  expect(discovery.aggregated('api').text).not.toContain('"cronjobs"');
  expect(discovery.aggregated('apis')).toBe(first);
  expect(first.text).toContain('"cronjobs"');

  served.definitions = resourceDefinitions.filter(({ plural }) => plural !== 'cronjobs');
  served.revision++;
  expect(discovery.aggregated('apis').text).not.toContain('"cronjobs"');
  expect(discovery.aggregated('apis').etag).not.toBe(first.etag);

  const metrics = { group: 'metrics.k8s.io', version: 'v1beta1', priority: 100 };
  groups = [{ ...metrics, resources: undefined }];
  expect(discovery.aggregated('apis').text).toContain('"Stale"');
  groups = [{ ...metrics, resources: [] }];
  expect(discovery.aggregated('apis').text).not.toContain('"Stale"');
});
