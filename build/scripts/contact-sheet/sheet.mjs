import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';

/** @typedef {{ title: string, pictures: Buffer[], problem?: string }} Row a step: at its start, and after its solution */

/** More would be too small to read on a screen. */
const STEPS_PER_SHEET = 4;

/** Runs in the page. @param {{ caption: string, sources: string[] }[]} rows @returns {Promise<string>} a PNG in base64 */
async function drawSheet(rows) {
  const GAP = 12;
  const CAPTION = 32;
  const { document } = /** @type {import('./play.mjs').PageGlobals} */ (globalThis);
  const images = rows.map(({ sources }) => sources.map((src) => Object.assign(document.createElement('img'), { src })));
  await Promise.all(images.flat().map((image) => image.decode()));
  const width = Math.max(0, ...images.flat().map((image) => image.width)) + GAP;
  const height = Math.max(0, ...images.flat().map((image) => image.height)) + CAPTION;
  const canvas = Object.assign(document.createElement('canvas'), {
    width: 2 * width + GAP,
    height: rows.length * height + GAP,
  });
  const context = canvas.getContext('2d');
  context.fillStyle = '#444';
  context.fillRect(0, 0, canvas.width, canvas.height);
  context.fillStyle = '#fff';
  context.font = '600 16px "Inter Variable"';
  for (const [row, { caption }] of rows.entries()) {
    const top = row * height + CAPTION;
    for (const [column, image] of images[row]?.entries() ?? []) {
      const left = GAP + column * width;
      context.fillText(column === 0 ? caption : 'After the solution', left, top - 8, width - GAP);
      context.drawImage(image, left, top);
    }
  }
  return canvas.toDataURL().split(',')[1];
}

/** @param {import('@playwright/test').Page} page @param {Row[]} rows @param {string} folder @returns {Promise<string[]>} the files */
export async function writeSheets(page, rows, folder) {
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  for (const [index, { pictures }] of rows.entries()) {
    for (const [column, picture] of pictures.entries())
      writeFileSync(path.join(folder, `${index + 1}-${column === 0 ? 'start' : 'solved'}.png`), picture);
  }
  const drawn = rows.map(({ title, problem, pictures }) => ({
    caption: problem ? `${title} (${problem})` : title,
    sources: pictures.map((picture) => `data:image/png;base64,${picture.toString('base64')}`),
  }));
  /** @type {string[]} */
  const files = [];
  for (let first = 0; first < drawn.length; first += STEPS_PER_SHEET) {
    const file = first === 0 ? `${folder}.png` : `${folder}-from-${first + 1}.png`;
    writeFileSync(file, await page.evaluate(drawSheet, drawn.slice(first, first + STEPS_PER_SHEET)), 'base64');
    files.push(file);
  }
  return files;
}
