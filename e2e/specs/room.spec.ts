import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from '../fixtures/app.ts';
import { accessibilityProblems } from '../pages/accessibility.ts';
import { Layout } from '../pages/layout.ts';
import { Learner } from '../pages/learner.ts';
import type { Window } from '../pages/window.ts';

const LAPTOP = { width: 1366, height: 768 };
const BAND_HEIGHT = 52;

/** Runs in the page, on a file whose first line is not empty. */
function measureEditor(scroller: Element): { columns: number; lines: number } {
  const line = scroller.querySelector('.cm-line')!;
  const text = document.createRange();
  text.selectNodeContents(line);
  const { left, width } = text.getBoundingClientRect();
  const room = scroller.getBoundingClientRect().left + scroller.clientWidth - left;
  return { columns: (room / width) * line.textContent.length, lines: scroller.clientHeight / line.clientHeight };
}

function measure({ page, terminal }: Window) {
  return {
    mapHeight: async () => Math.round((await page.locator('#stage-picture').boundingBox())!.height),
    rows: () => terminal.screen.locator(':scope > div').count(),
    editor: () => page.locator('.cm-scroller').evaluate(measureEditor),
  };
}

test('the pane that leads has its room, and nothing but the learner resizes the map', async ({ orrery }) => {
  const { app, window } = await orrery.start({}, 'playground');
  const { page, terminal } = window;
  const { mapHeight, rows, editor } = measure(window);
  const showMap = page.getByRole('button', { name: 'Show map' });
  await page.setViewportSize(LAPTOP);
  await terminal.type('kubectl run web --image=nginx:1.27 --port=80 --expose; kubectl get pod web -o yaml > web.yaml');
  const pod = window.part('Pod web,.*Running');
  await expect(pod).toBeVisible();
  const leadingHeight = await mapHeight();

  await test.step('the map has 380 px beside 13 rows, also after a click, a pause and a notice', async () => {
    expect(leadingHeight).toBeGreaterThanOrEqual(380);
    await expect.poll(rows).toBe(13);
    const before = await page.locator('#stage-picture').boundingBox();
    await pod.click();
    await expect(page.getByRole('complementary', { name: /^Inspector/ })).toBeVisible();
    await page.getByRole('button', { name: 'Pause time' }).click();
    await expect(window.status).toContainText('Time is paused');
    expect(await page.locator('#stage-picture').boundingBox()).toEqual(before);
    await page.getByRole('button', { name: 'Resume time' }).click();
    await terminal.type('kubectl run typo --image=ngnix');
    await expect(window.notice('Unknown image')).toBeVisible();
    await expect.poll(mapHeight).toBe(leadingHeight);
    await window.notice('Unknown image').getByRole('button', { name: 'Dismiss' }).click();
    // This also ends the advice about the typo, which takes two rows.
    await terminal.type('kubectl delete pod typo');
  });

  await test.step('the terminal has 32 rows under the band', async () => {
    await page.keyboard.press('F7');
    await expect.poll(rows).toBeGreaterThanOrEqual(32);
    expect(await mapHeight()).toBe(BAND_HEIGHT);
    await expect(page.locator('#stage-view').getByLabel(/^Pod web,.*Running/)).toBeInViewport();
  });

  await test.step('the editor has 100 columns and 22 lines, between the band and 6 rows', async () => {
    await page.keyboard.press('F7');
    await expect(page.getByRole('textbox', { name: 'Text of web.yaml' })).toBeFocused();
    const { columns, lines } = await editor();
    expect(columns).toBeGreaterThanOrEqual(100);
    expect(lines).toBeGreaterThanOrEqual(22);
    await expect.poll(rows).toBeLessThan(13);
    expect(await rows()).toBeGreaterThanOrEqual(6);
    expect(await mapHeight()).toBe(BAND_HEIGHT);
    expect(await accessibilityProblems(page, undefined, '.xterm, .cm-scroller')).toEqual([]);
  });

  await test.step('a large window folds nothing, and a small one cuts nothing off', async () => {
    await page.setViewportSize({ width: 1920, height: 1080 });
    await expect.poll(mapHeight).toBeGreaterThan(300);
    await expect(page.getByRole('radiogroup', { name: 'Files' })).toBeVisible();
    expect((await editor()).lines).toBeGreaterThanOrEqual(22);
    await page.setViewportSize({ width: 1280, height: 640 });
    await showMap.click();
    await expect.poll(mapHeight).toBeGreaterThan(300);
    await expect.poll(rows).toBeGreaterThanOrEqual(10);
    expect(await new Layout(app, page).problems('.viewport')).toEqual([]);
  });

  await test.step('visitors that a command starts are shown', async () => {
    await terminal.type('lab traffic start service/web');
    await expect(page.getByRole('switch', { name: 'Visitors' })).toBeChecked();
  });
});

const step = (id: string, fields: string): string =>
  `  - { id: ${id}, ${fields} checks: [{ id: ${id}, answer: { question: Ready?, correct: [ready] } }] }`;
const LESSON = `---
apiVersion: lab/v1alpha1
kind: Chapter
id: lesson
title: Panes
minutes: 5
difficulty: beginner
steps:
${step('find', 'holdsBack: [map], subject: [Node],')}
${step('narrow', 'needs: [find], holdsBack: [band],')}
${step('write', 'needs: [narrow], overlays: [resources],')}
${step('search', 'needs: [write], holdsBack: [map], subject: [kubelet],')}
---
${['find', 'narrow', 'write', 'search'].map((id) => `:::task{#${id}}\nSee \`note.yaml\`.\n:::\n`).join('\n')}`;

test('only the learner’s own acts move a pane', { tag: '@landing' }, async ({ orrery }) => {
  const folder = path.join(orrery.data, 'class');
  mkdirSync(folder);
  writeFileSync(path.join(folder, 'chapter.md'), LESSON);
  const { app, window } = await orrery.startAtHome();
  const { page } = window;
  const learner = new Learner(window);
  const overlay = (name: string) => page.getByRole('button', { name, exact: true, pressed: true });
  await page.setViewportSize(LAPTOP);
  await app.evaluate(({ dialog }, chosen) => {
    dialog.showOpenDialog = () => Promise.resolve({ canceled: false, filePaths: [chosen] });
  }, folder);
  await learner.press('Open chapters');
  await window.openChapter('lesson');
  await window.isLedBy('Terminal');

  const view = page.locator('#stage-view');
  const { mapHeight } = measure(window);

  await test.step('a search folds the map, also in a tall window and through a change', async () => {
    await page.setViewportSize({ width: 1920, height: 1080 });
    await learner.run('kubectl create configmap note -o yaml | tee note.yaml', 'ConfigMap');
    await expect(view).toContainText('The map might give it away');
    await expect(view).toContainText('worker-1');
    await expect.poll(mapHeight).toBe(BAND_HEIGHT);
    await page.setViewportSize(LAPTOP);
  });

  await test.step('the map returns when the last step of the search is answered', async () => {
    await learner.answer('find', 'ready');
    await expect(view).not.toContainText('worker-1');
    await window.isLedBy('Terminal');
    await learner.answer('narrow', 'ready');
    await window.isLedBy('Map');
  });

  await test.step('a step offers its file, and the editor stays until something changes', async () => {
    await learner.reach('write');
    await expect(overlay('Resources')).toBeVisible();
    await learner.press('Open note.yaml');
    await learner.run('kubectl delete configmap note --dry-run=server', 'dry run');
    await window.isLedBy('Editor');
    await learner.run('kubectl delete configmap note', 'deleted');
    await window.isLedBy('Map');
  });

  await test.step('Show all and a full-screen program take the room, and a pin keeps it', async () => {
    await learner.run('seq 100', '100\n');
    await window.isLedBy('Map');
    await learner.press(/^Show all · \d+ lines hidden/);
    await window.isLedBy('Terminal');
    await page.keyboard.press('ControlOrMeta+F');
    await page.getByRole('textbox', { name: 'Find' }).pressSequentially('97');
    await expect(page.getByRole('search', { name: 'This output' })).toContainText('1 of 1');
    await page.keyboard.press('Escape');
    await window.isLedBy('Terminal');
    await page.keyboard.press('Escape');
    await window.isLedBy('Map');
    await window.lead('Terminal');
    await learner.press(/^Pin/);
    await learner.run('lab network cut worker-1', 'heal');
    await window.isLedBy('Terminal');
    await learner.press(/^Unpin/);
    await learner.run('lab network heal', 'no cuts');
    await window.isLedBy('Map');
    await window.terminal.type('tput smcup; read; tput rmcup');
    await window.isLedBy('Terminal');
    await page.keyboard.press('Enter');
    await window.lead('Map');
  });

  await test.step('the next search waits for its button, and the inspector leaves it in sight', async () => {
    await learner.answer('write', 'ready');
    await learner.step('search').getByText('Your turn').click();
    await window.part('Node worker-1').press('Enter');
    await expect(page.getByRole('complementary', { name: /^Inspector/ })).toBeVisible();
    await expect(learner.step('search')).toBeInViewport();
    await window.isLedBy('Map');
    await learner.press('Start this step');
    await window.isLedBy('Terminal');
    await learner.press('Show map');
    await window.isLedBy('Map');
    // The started step's subject has taken over.
    await expect(overlay('Components')).toBeVisible();
  });
});
