import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { setDisposableTracker } from '../../../base/lifecycle/index.ts';
import { readFigure } from '../../../course/figures/figure-file.ts';
import { loadFigure } from '../../../course/figures/figures.ts';
import { formatRecording, recordingPath } from '../../../course/figures/recording.ts';
import { nodeResourcesFit } from '../../../sim/scheduler/plugins/node-resources-fit.ts';
import { staleness } from './figure-jobs.ts';
import { recordFigure } from './record.ts';

const ROOT = path.resolve(import.meta.dirname, '../../../..');
const TOOLS = { tools: path.join(ROOT, '.cache/tools'), labCommand: '', runtime: process.execPath };
const [NOTES, CHOICES] = [
  ...readFileSync(path.join(ROOT, 'docs/contributing/writing-figures.md'), 'utf8').matchAll(/```yaml\n(.*?)```/gs),
];
const withKubectl = test.skipIf(process.platform === 'win32' || !existsSync(path.join(TOOLS.tools, 'kubectl')));

function figureOf(source: string) {
  setDisposableTracker(undefined);
  const folder = mkdtempSync(path.join(tmpdir(), 'orrery-figure-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(path.join(folder, 'figures'));
  writeFileSync(path.join(folder, 'figures/one.yaml'), source);
  return readFigure(folder, 'one');
}

async function recorded(source: string) {
  const figure = figureOf(source);
  writeFileSync(recordingPath(figure), formatRecording(await recordFigure(figure, TOOLS)));
  expect(loadFigure(figure.folder, 'one').problems).toEqual([]);
  return figure;
}

withKubectl("the manual's output with notes is recorded the same way twice", async () => {
  expect(await staleness(await recorded(NOTES![1]!), TOOLS)).toEqual([]);
});

withKubectl("the manual's figure with choices fails once the scheduler ignores requests", async () => {
  const figure = await recorded(CHOICES![1]!);
  const changed = vi.spyOn(nodeResourcesFit, 'filter').mockReturnValue(undefined);
  onTestFinished(() => changed.mockRestore());
  expect(await staleness(figure, TOOLS)).toContainEqual(expect.stringMatching(/^-.*"phase": "Pending"/));
});

withKubectl('a manifest that is only shown is validated', async () => {
  const manifest = 'apiVersion: v1\nkind: Service\nmetadata: { name: a }\nspec: { selektor: {} }';
  const figure = figureOf(`title: A\nfiles:\n  a.yaml: ${JSON.stringify(manifest)}\ndraw: [{ text: { of: a.yaml } }]`);
  await expect(recordFigure(figure, TOOLS)).rejects.toThrow(/one.yaml:3: .*unknown field "spec.selektor"/s);
});

withKubectl('input for a container is refused, because its timing would not repeat', async () => {
  const run = ['kubectl run web --image=nginx:1.27', { wait: '15s' }, 'echo hello | kubectl exec -i web -- cat'];
  const figure = figureOf(
    `title: A\nfiles: { a.txt: a }\nrun: ${JSON.stringify(run)}\ndraw: [{ text: { of: a.txt } }]`,
  );
  await expect(recordFigure(figure, TOOLS)).rejects.toThrow(/one.yaml:3: .*sends input to a container/s);
});
