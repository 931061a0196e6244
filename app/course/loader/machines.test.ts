import { readdirSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { readInside } from '../../grading/files.ts';
import { chapterSections } from '../reference/documents.ts';
import { solutionOf } from '../run/solution.ts';
import { fillBlocks } from '../run/views.ts';
import { loadChapter } from './loader.ts';
import { unmarkedNodeBlocks, usesNodeTools } from './machines.ts';
import { blocksOf, inlineHtml } from './text.ts';

const labs = path.join(import.meta.dirname, '../../../labs');
const fence = (script: string, meta = ''): string => `\`\`\`sh${meta}\n${script}\n\`\`\``;

it.each([
  "sed -i '/swap/d' /etc/fstab",
  "echo 'a = 1' >/etc/sysctl.d/k8s.conf",
  'kubectl get pods\nsudo ls',
  'kubectl get nodes && /usr/bin/systemctl stop kubelet',
  'ETCDCTL_API=3 etcdctl member list',
  'watch -n 2 crictl ps',
  "sh -c 'swapoff -a'",
  'echo $(kubeadm token create)',
  'kubectl --kubeconfig=/etc/kubernetes/admin.conf get nodes',
  'ssh worker-1 cat a > /etc/hosts',
])('%s needs a node', (script) => expect(usesNodeTools(script)).toBe(true));

it.each([
  'kubectl get --raw /readyz',
  'kubectl exec etcd -- etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt get a',
  "kubectl exec web -- sh -c 'echo a > /etc/a; reboot'",
  "ssh worker-1 'systemctl restart kubelet; cat /etc/fstab'",
  'cp a.yaml b.yaml > /dev/null',
  'kubectl apply -f - <<EOF\nservice: web\npath: /var/log\nEOF',
])('%s does not', (script) => expect(usesNodeTools(script)).toBe(false));

it('gives each block a machine, and an unmarked one for a node never the local one', () => {
  const text = [fence('ls'), fence('ls', ' on=${NODE}'), fence('swapoff -a'), fence('cat /etc/hosts', ' on=local')];
  const blocks = fillBlocks(blocksOf(text.join('\n\n')), { NODE: 'worker-2' });
  expect(blocks).toMatchObject(['local', 'worker-2', 'any-node', 'local'].map((machine) => ({ machine })));
});

it('marks commands inside a task, a hint and a solution', () => {
  const [task] = blocksOf(`:::task{#a}\nRun \`ls\`{on=\${WORKER_1}}.\n\n${fence('pwd', ' on=worker-2')}\n:::`);
  expect(fillBlocks([task!], { WORKER_1: 'worker-1' })[0]).toMatchObject({
    html: '<p>Run <code data-machine="worker-1">ls</code>.</p>\n<pre><code class="language-sh" data-machine="worker-2">pwd\n</code></pre>',
  });
  expect(inlineHtml('`crictl ps`, not `kubelet` or `kubectl get pods`')).toBe(
    '<code data-machine="any-node">crictl ps</code>, not <code>kubelet</code> or <code>kubectl get pods</code>',
  );
  expect(solutionOf({ solve: ['lab why', { node: 'worker-1', run: 'reboot' }], checks: [] })).toEqual([
    { text: 'lab why', machine: 'local' },
    { text: 'reboot', machine: 'worker-1' },
  ]);
});

it('finds unmarked blocks wherever they stand', () => {
  const indented = fence('kubeadm reset').replaceAll(/^/gm, '    ');
  const source = [fence('swapoff -a', ' on=worker-1'), '```yaml\npath: /etc\n```', indented, fence('ls')].join('\n');
  expect(unmarkedNodeBlocks(source, 'a.md').map(({ line }) => line)).toEqual([7]);
});

it('finds none in our chapters, tasks and reference pages', () => {
  const files = readdirSync(labs, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.md'));
  expect(files.length).toBeGreaterThan(100);
  expect(files.flatMap((file) => unmarkedNodeBlocks(readInside(labs, file), file))).toEqual([]);
});

it("keeps a chapter's command on a node in the reference, where variables have no value", () => {
  const sections = JSON.stringify(chapterSections(loadChapter(path.join(labs, '010-kubelet-and-runtime'))));
  expect(sections).toContain('data-machine=\\"any-node\\">cat > FILE');
});
