// Generates the manual's tables from their sources. With -u, it writes them into the pages.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { builtInChapters } from '../../app/course/loader/testing.ts';
import { SECTIONS } from '../../app/lab-server/command.ts';
import { COMMANDS } from '../../app/lab-server/commands.ts';
import { whySimulatorOnly } from '../../app/practice/real-cluster/simulator-needs.ts';
import { TaskLibrary } from '../../app/practice/tasks/library.ts';

const ROOT = path.join(import.meta.dirname, '../..');
const LABS = path.join(ROOT, 'labs');
const REGENERATE = 'A generated table differs from its source. Run: npm run unit -- checks/manual -u';
const chapters = builtInChapters().map(({ chapter }) => chapter);

/** @param {string[]} headings @param {string[][]} rows @returns {string} */
const table = (headings, rows) =>
  [headings, headings.map(() => '---'), ...rows]
    .map((cells) => `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`)
    .join('\n');

/** @param {readonly string[]} usage @returns {string[][]} */
function usageRows(usage) {
  // An option is indented by two spaces, and is left to `lab help`. A line that is indented further continues the one above.
  return usage
    .join('\n')
    .split(/\n(?! {3})/)
    .filter((entry) => !entry.startsWith(' '))
    .map((entry) => {
      const [synopsis = '', ...sentences] = entry.trim().split(/\s{2,}/);
      return [`\`${synopsis}\``, `${sentences.join('. ')}.`];
    });
}

/** @returns {string} */
function labCommands() {
  const sections = Object.entries(SECTIONS).map(([name, heading]) => {
    const commands = Object.values(COMMANDS).filter(({ section }) => section === name);
    const rows = commands.flatMap(({ usage }) => usageRows(usage));
    return `### ${heading}\n\n${table(['Command', 'Effect'], rows)}`;
  });
  return sections.join('\n\n');
}

/** @returns {string} */
function chaptersOnKind() {
  const onKind = chapters.filter(({ backends }) => backends.includes('kind'));
  const rows = chapters.flatMap((chapter) => {
    if (!onKind.includes(chapter)) return [[chapter.title, 'all', chapter.whySimulatorOnly ?? '']];
    const parts = { step: chapter.steps, incident: chapter.drills.flatMap(({ pool }) => pool) };
    return Object.entries(parts).flatMap(([noun, all]) => {
      const reasons = all.flatMap((one) => one.whySimulatorOnly ?? []);
      return [...new Set(reasons)].map((reason) => {
        const { length } = reasons.filter((one) => one === reason);
        return [chapter.title, `${length} ${noun}${length === 1 ? '' : 's'}`, reason];
      });
    });
  });
  const summary = `${onKind.length} chapters run on kind. This table lists what is left out.`;
  return `${summary}\n\n${table(['chapter', 'not on kind', 'why'], rows)}`;
}

/** @returns {string} */
function tasksOnKind() {
  const library = new TaskLibrary(LABS);
  const needs = library.summaries.map(({ id }) => whySimulatorOnly(library.find(id)));
  const reasons = needs.filter((why) => why !== undefined);
  // Rounded, so that a new task seldom changes the page.
  const count = Math.round((needs.length - reasons.length) / 10) * 10;
  const list = [...new Set(reasons)].sort().map((why) => `- ${why}`);
  return `About ${count} tasks also run on kind. Each of the others has one of these reasons:\n\n${list.join('\n')}`;
}

/** @param {string} page in docs/reference @param {Record<string, string>} blocks by the name in their comment */
async function expectGenerated(page, blocks) {
  const file = path.join(ROOT, 'docs/reference', page);
  let text = readFileSync(file, 'utf8');
  for (const [name, block] of Object.entries(blocks)) {
    const start = `<!-- generated: ${name} -->`;
    const place = new RegExp(`${start}.*?<!-- end -->`, 's');
    expect(text).toMatch(place);
    text = text.replace(place, () => `${start}\n\n${block}\n\n<!-- end -->`);
  }
  await expect(text, REGENERATE).toMatchFileSnapshot(file);
}

test('the tables of lab are those of its help', async () => {
  await expectGenerated('lab-command.md', { 'lab-commands': labCommands() });
});

test('the README gives the number of chapters', () => {
  expect(readFileSync(path.join(ROOT, 'README.md'), 'utf8')).toContain(`of ${chapters.length} chapters`);
});

test('what runs on kind follows from the chapters and tasks', async () => {
  await expectGenerated('clusters.md', { 'chapters-on-kind': chaptersOnKind(), 'tasks-on-kind': tasksOnKind() });
});
