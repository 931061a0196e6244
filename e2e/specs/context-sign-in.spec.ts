import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { parse, stringify } from 'yaml';
import { expect, test } from '../fixtures/app.ts';

const API_VERSION = 'client.authentication.k8s.io/v1';

test('a context asks for a sign-in until it is renewed, or the context is left', async ({ orrery }) => {
  test.skip(process.platform === 'win32', 'The credential command is a shell script.');
  const at = (name: string): string => path.join(orrery.data, name);
  const { window } = await orrery.start({ KUBECONFIG: at('user-kubeconfig') }, 'playground');
  const { page, terminal } = window;
  // The simulated cluster plays a foreign one. Its credentials are expired at once, so each request needs new ones.
  const own = parse(readFileSync(at('kubeconfig'), 'utf8')) as {
    clusters: [{ name: string }];
    users: [{ user: Record<string, string> }];
  };
  const { 'client-certificate-data': certificate = '', 'client-key-data': key = '' } = own.users[0].user;
  const status = {
    clientCertificateData: atob(certificate),
    clientKeyData: atob(key),
    expirationTimestamp: '2001-01-01T00:00:00Z',
  };
  writeFileSync(at('signed-in'), JSON.stringify({ apiVersion: API_VERSION, kind: 'ExecCredential', status }));
  const script = 'cat "$0" 2>/dev/null || { echo "Run cloud login." >&2; exit 1; }';
  const exec = { apiVersion: API_VERSION, command: 'sh', args: ['-c', script, at('signed-in')] };
  const contexts = [{ name: 'work', context: { cluster: own.clusters[0].name, user: 'work' } }];
  const users = [{ name: 'work', user: { exec } }];
  writeFileSync(at('user-kubeconfig'), stringify({ clusters: own.clusters, users, contexts }));
  await window.command('Choose a cluster');
  await page.getByRole('button', { name: 'Use work' }).click();
  await terminal.shows(/work playground-1 \$/);
  const notice = page.getByText('work asks you to sign in');

  renameSync(at('signed-in'), at('signed-out'));
  await terminal.type('kubectl version');
  await terminal.shows('Warning: Your sign-in to work has expired.');
  await expect(notice.first()).toBeVisible();

  renameSync(at('signed-out'), at('signed-in'));
  await terminal.type('kubectl version');
  await terminal.shows('Server Version');
  await expect(notice).toHaveCount(0);

  renameSync(at('signed-in'), at('signed-out'));
  await terminal.type('kubectl version');
  await expect(notice.first()).toBeVisible();
  await page.getByRole('button', { name: 'Back to the simulated cluster' }).click();
  await expect(notice).toHaveCount(0);
});
