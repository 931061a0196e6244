import { describe, expect, test } from 'vitest';
import type { KubeObject } from '../../../contracts/k8s/index.ts';
import { objectOf, podOf, whyAbout } from '../testing.ts';

test.each([
  [{ name: 'http' }, {}, 'broken', 'is named http, and no port of its ready endpoints matches'],
  [{}, { name: 'http' }, 'broken', 'has no name, and no port'],
  [{ protocol: 'UDP' }, {}, 'broken', 'uses protocol UDP, but the port of its endpoints uses TCP'],
  [{ name: 'http' }, { name: 'http', port: 8080 }, 'healthy', 'leads to 192.0.2.1:8080. This check sent no request'],
])('a Service with the port %o and hand-made endpoints with %o is %s', async (own, theirs, verdict, words) => {
  const service = objectOf('Service', 'db', { spec: { clusterIP: '10.0.0.9', ports: [{ port: 80, ...own }] } });
  const fields = { ports: [{ port: 80, ...theirs }], endpoints: [{ addresses: ['192.0.2.1'] }] };
  const slice = objectOf('EndpointSlice', 'db', fields, { labels: { 'kubernetes.io/service-name': 'db' } });
  const diagnosis = await whyAbout([service, slice]);
  expect(diagnosis.summary).toContain(words);
  expect(diagnosis.verdict).toBe(verdict);
});

test('a Service without ports is not said to lead anywhere, or to work', async () => {
  const service = objectOf('Service', 'db', { spec: { clusterIP: 'None' } });
  const fields = { endpoints: [{ addresses: ['192.0.2.1'] }] };
  const slice = objectOf('EndpointSlice', 'db', fields, { labels: { 'kubernetes.io/service-name': 'db' } });
  expect((await whyAbout([service, slice])).summary).toMatch(/^Service db exists\. This check sent no request/);
});

test('a Service is not called healthy if its EndpointSlices cannot be listed', async () => {
  const service = objectOf('Service', 'web', { spec: { selector: { app: 'web' }, ports: [{ port: 80 }] } });
  const { summary } = await whyAbout([service, podOf('web')]);
  expect(summary).toMatch(/^Service web exists\. Orrery cannot list EndpointSlices/);
});

describe('an externalName', () => {
  const aliasOf = (externalName: string): KubeObject =>
    objectOf('Service', 'db', { spec: { type: 'ExternalName', externalName } });
  const WORDS = 'is the IP address 192.0.2.1';

  test('has a note only if it is an IP address', async () => {
    const { verdict, summary } = await whyAbout([aliasOf('192.0.2.1')]);
    expect(verdict).toBe('healthy');
    expect(summary).toContain(WORDS);
    expect((await whyAbout([aliasOf('192.0.2.1.example')])).summary).toContain('is a DNS alias');
  });

  test('that is an IP address is the cause of a failed look-up in a log', async () => {
    const { verdict, causes } = await whyAbout([podOf('client'), aliasOf('192.0.2.1')], {
      log: "wget: bad address 'db'",
    });
    expect(verdict).toBe('broken');
    expect(causes.at(-1)?.summary).toContain(WORDS);
  });
});
