#!/usr/bin/env node
// npm run contact-sheet -- CHAPTER… [--size 1366x768] [--theme light|dark] [--steps N] [--window] [--out FOLDER]
//
// Plays chapters in the real window, and writes sheets of four steps: the drawn view at every step's start and after its
// solution. CHAPTER is an id or a number. The single pictures are in a folder beside the sheets.
// --steps N     only the first N steps
// --window      the whole window, with the chapter and the terminal
// --out FOLDER  default: .cache/contact-sheets
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { readArguments } from './arguments.mjs';
import { bootstrap, ensureApp, ensureRuntime } from './bootstrap.mjs';
import { writeSheets } from './contact-sheet/sheet.mjs';
import { withDisplay } from './display.mjs';
import { fail } from './fail.mjs';
import { cache, root } from './paths.mjs';

const text = { type: 'string' };
const { values, positionals } = readArguments(import.meta.url, {
  options: { size: text, theme: text, steps: text, out: text, window: { type: 'boolean' } },
  most: Infinity,
});

/** @param {{ size?: string, theme?: string, steps?: string, out?: string, window?: boolean, help?: boolean }} options */
async function playChapters({ size = '1366x768', theme = 'light', steps = 'Infinity', out, window }) {
  const [, width, height] = /^(\d{3,4})x(\d{3,4})$/.exec(size)?.map(Number) ?? [];
  if (!width || !height) throw new Error('--size takes a width and a height, such as 1366x768.');
  if (theme !== 'light' && theme !== 'dark') throw new Error('--theme takes light or dark.');
  if (!(Number(steps) >= 1)) throw new Error('--steps takes a number from 1.');
  if (positionals.length === 0) throw new Error('Name a chapter, such as first-app or 1.');
  const folder = out ? path.resolve(process.env['INIT_CWD'] ?? '', out) : path.join(cache, 'contact-sheets');
  await bootstrap({ withTools: true });
  const { environment } = await ensureRuntime({ display: true });
  await ensureApp();
  Object.assign(process.env, environment);
  const { _electron } = await import('@playwright/test');
  const { findChapter, playChapter } = await import('./contact-sheet/play.mjs');
  const chapters = positionals.map(findChapter);

  await withDisplay(async (/** @type {Record<string, string>} */ env) => {
    const data = mkdtempSync(path.join(tmpdir(), 'orrery-sheet-'));
    writeFileSync(path.join(data, 'settings.json'), JSON.stringify({ theme }));
    const app = await _electron.launch({
      args: [root, ...(process.getuid?.() === 0 ? ['--no-sandbox'] : [])],
      env: { ...env, HOME: data, SHELL: '/bin/bash', ORRERY_DATA: data, ORRERY_WARM_UP: 'off' },
    });
    try {
      // Nobody could answer the question about a command that still runs.
      await app.evaluate(
        ({ dialog }) => void (dialog.showMessageBox = async () => ({ response: 1, checkboxChecked: false })),
      );
      const page = await app.firstWindow();
      await page.setViewportSize({ width, height });
      await page.emulateMedia({ reducedMotion: 'reduce' });
      page.on('console', (message) => message.type() === 'error' && console.error(`Window: ${message.text()}`));
      for (const chapter of chapters) {
        const rows = await playChapter(page, chapter, {
          data,
          steps: Number(steps),
          selector: window ? 'body' : '#stage-view',
        }).catch((/** @type {Error} */ error) => [{ title: chapter.id, pictures: [], problem: error.message }]);
        const sheets = await writeSheets(page, rows, path.join(folder, `${chapter.id}-${size}-${theme}`));
        console.log(sheets.join('\n'));
        for (const { title, problem } of rows.filter((row) => row.problem)) {
          console.error(`  ${title}: ${problem}`);
          process.exitCode = 1;
        }
      }
    } finally {
      await app.close();
      rmSync(data, { recursive: true, force: true, maxRetries: 5 });
    }
  });
}

await playChapters(values).catch(fail);
