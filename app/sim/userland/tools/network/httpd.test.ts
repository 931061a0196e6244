import { expect, it } from 'vitest';
import { TestContainer } from '../../../container-runtime/engine/testing.ts';

it.each([
  ['httpd -p 127.0.0.1:8080; wget -qO- 127.0.0.1:8080', 'hello'],
  ['httpd -p 127.0.0.1:8080; wget -qO- $(hostname -i):8080', 'Connection refused'],
  ['httpd -p 0.0.0.0:8080; wget -qO- $(hostname -i):8080', 'hello'],
  ['httpd -p 192.0.2.1:8080', 'httpd: bind: Cannot assign requested address'],
  ['chmod 0 index.html; httpd -p 8080; wget -qO- 127.0.0.1:8080', '404 Not Found'],
])('%s', async (script, expected) => {
  const securityContext = { privileged: false, supplementalGroups: [], readonlyRootfs: false, runAsUser: 1000 };
  const box = new TestContainer('busybox:1.36', { securityContext });
  const { out } = await box.sh(`cd /tmp; echo hello >index.html; { ${script}; } >log 2>&1; cat log`);
  box.dispose();
  expect(out).toContain(expected);
});
