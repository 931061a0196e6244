// From the wrapper's real arguments to the cluster that the notice names.
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { takeReportedCommands } from './command-reports.ts';
import { otherClusterOf } from './other-cluster.ts';
import { toolWrapper } from './tool-wrapper.ts';

const home = realpathSync(mkdtempSync(path.join(tmpdir(), 'orrery-other-')));
afterAll(() => rmSync(home, { recursive: true }));

const lab = { kubeconfig: path.join(home, 'lab'), server: 'lab', folder: path.join(home, 'workspace') };
const sample = readFileSync(path.join(import.meta.dirname, '../../labs/048-a-real-cluster/files/team.kubeconfig'));
const files = {
  lab: `current-context: orrery
clusters: [{ name: orrery, cluster: { server: lab } }]
contexts: [{ name: orrery, context: { cluster: orrery } }, { name: jane, context: { cluster: orrery } }]`,
  sample,
  'workspace/team.kubeconfig': sample,
  'workspace/work': 'current-context: work\ncontexts: [{ name: work, context: { cluster: work } }]',
  'workspace/begun': 'clusters: [{ name: mine, cluster: { server: lab } }]\ncontexts: null',
  'workspace/unchosen': 'clusters: [{ name: work, cluster: { server: work } }]',
  'workspace/empty': '',
  kubectl: toolWrapper('kubectl', '/usr/bin/true'),
  helm: toolWrapper('helm', '/usr/bin/true'),
};
mkdirSync(lab.folder);
for (const [name, text] of Object.entries(files)) writeFileSync(path.join(home, name), text, { mode: 0o700 });

/** The wrappers start `true`, so nothing connects. */
function run(line: string): void {
  const env = { PATH: home, KUBECONFIG: lab.kubeconfig, ORRERY_REPORTS: home };
  expect(spawnSync('/bin/sh', ['-c', line], { cwd: lab.folder, env, encoding: 'utf8' }).stderr).toBe('');
}

describe.skipIf(process.platform === 'win32')('the wrapper', () => {
  test.each([
    ['kubectl get pods', undefined],
    ['kubectl apply --server-side -f -', undefined],
    ['kubectl exec web -- tool --server work --kubeconfig work', undefined],
    ['kubectl --context=jane get pods', undefined],
    ['kubectl --context=mistyped get pods', undefined],
    ['kubectl config set-context jane --cluster=mistyped', undefined],
    ['kubectl config view --minify --kubeconfig=team.kubeconfig', undefined],
    ['kubectl config set-credentials jane --kubeconfig begun', undefined],
    ['kubectl --kubeconfig work --server=lab get pods', undefined],
    ['KUBECONFIG=work kubectl --kubeconfig ../lab get pods', undefined],
    ['KUBECONFIG=missing:empty::../lab:work kubectl get pods', undefined],
    ['HELM_KUBECONTEXT=work KUBECONFIG=../lab:work kubectl get pods', undefined],
    ['helm template . -s templates/service.yaml', undefined],
    ['kubectl __complete config view --kubeconfig te', undefined],
    ['helm __completeNoDesc list --kubeconfig=te', undefined],
    ['kubectl __complete --kubeconfig work get po', 'work'],
    ['kubectl get pods --kubeconfig=work', 'work'],
    ['kubectl config view --kubeconfig ../sample', 'test'],
    ['kubectl config view --kubeconfig unchosen', 'unchosen'],
    ['kubectl get pods --kubeconfig missing', 'missing'],
    ['kubectl get pods --kubeconfig /dev/stdin', '/dev/stdin'],
    ['KUBECONFIG=../lab:work kubectl --context work get pods', 'work'],
    ['KUBECONFIG=../lab:work kubectl config use-context work', 'work'],
    ['KUBECONFIG=../lab:unchosen kubectl --cluster work get pods', 'work'],
    ['kubectl --server work get pods', 'work'],
    ['kubectl -s work get pods', 'work'],
    ['kubectl -swork get pods', 'work'],
    ['helm list --kube-apiserver=work', 'work'],
    ['HELM_KUBEAPISERVER=work helm list', 'work'],
  ])('reports that "%s" uses %s instead of the lab', (line, expected) => {
    run(line);
    expect(takeReportedCommands(home).map(({ destination }) => otherClusterOf(destination, lab))).toEqual([expected]);
  });

  test('writes no other argument to the disk', () => {
    run('kubectl create secret generic db --from-literal password=hunter2');
    const [name = ''] = readdirSync(home).filter((one) => one.startsWith('command-'));
    expect(readFileSync(path.join(home, name), 'utf8')).not.toContain('hunter2');
    expect(takeReportedCommands(home)).toHaveLength(1);
  });

  test('may be slow to finish its report', () => {
    writeFileSync(path.join(home, 'command-7'), 'nonce\0kubectl\0');
    expect(takeReportedCommands(home)).toEqual([]);
    writeFileSync(path.join(home, 'command-7'), '/\0work\0\0\0\0', { flag: 'a' });
    expect(takeReportedCommands(home)).toMatchObject([{ nonce: 'nonce', pid: 7, destination: { kubeconfig: 'work' } }]);
  });
});
