import { expect, it } from 'vitest';
import type { LoadedChapter } from '../../course/index.ts';
import { blocksOf } from '../../course/loader/text.ts';
import { loginsComeFirst } from './login-proof.ts';

function problemsOf(text: string, hints: string[] = []) {
  const loaded = { chapter: { steps: [{ id: 'fix', hints }] }, blocks: blocksOf(text) } as unknown as LoadedChapter;
  return [...loginsComeFirst(loaded)];
}

it.each([
  'Open `lab shell worker-1`, and run `ls`{on=worker-1}.',
  '```sh\nkubectl get nodes\nssh worker-1\n```\n\n```sh on=worker-1\nreboot\n```',
  'Log in with `lab shell NODE`.\n\nRun `ls`{on=worker-2}.',
  'Run `ssh worker-1`.\n\nRun `crictl ps`.',
  'Run `kubectl get pods`, and read about `crictl`.',
])('accepts %j', (text) => expect(problemsOf(text)).toEqual([]));

it.each([
  'Run `systemctl restart kubelet`.',
  'Run `ssh worker-1`.\n\nRun `systemctl restart kubelet`{on=worker-2}.',
  'Run `ssh worker-1`.\n\nRun `systemctl restart kubelet` in `lab shell worker-1`.',
  '```sh on=worker-1\nsystemctl restart kubelet\n```\n\nLog in with `ssh worker-1`.',
])('rejects %j', (text) => expect(problemsOf(text)).toEqual([expect.stringContaining('"systemctl restart kubelet"')]));

it('reads hints after their task', () => {
  expect(problemsOf(':::task{#fix}\nOpen `lab shell worker-1`.\n:::', ['Try `crictl ps`.'])).toEqual([]);
  expect(problemsOf(':::task{#fix}\nFix it.\n:::', ['Try `crictl ps`.', 'Use `lab shell NODE`.'])).toHaveLength(1);
});
