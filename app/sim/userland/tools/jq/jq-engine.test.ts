import { expect, onTestFinished, test, vi } from 'vitest';
import { runJq } from './jq-engine.ts';

/** What the processor's clock reports for each run. */
function usingProcessorFor(ms: number): void {
  const usage = vi.spyOn(process, 'cpuUsage').mockReturnValue({ user: ms * 1_000, system: 0 });
  onTestFinished(() => usage.mockRestore());
}

test('a filter that a busy computer held up is given more time', async () => {
  usingProcessorFor(0);
  expect((await runJq('null', '[range(100000)] | length', [], 1)).stdout).toBe('100000');
});

test('a filter that has had its share of the processor meets the limit', async () => {
  usingProcessorFor(1_000);
  await expect(runJq('null', 'until(false; .)', [], 1)).rejects.toThrow(/this much time or memory/);
});
