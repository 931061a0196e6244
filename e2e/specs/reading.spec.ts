import { expect, test } from '../fixtures/app.ts';
import { accessibilityProblems } from '../pages/accessibility.ts';

test('the way to the current step is offered only above it, also after a jump', async ({ orrery }) => {
  const { page } = (await orrery.start({}, 'outages-that-spread')).window;
  const pin = page.getByRole('button', { name: 'Read on to step 1' });
  const text = page.locator('article .scroller');
  await page.setViewportSize({ width: 1280, height: 640 });
  await expect(pin).toBeVisible();
  await text.evaluate((scroller) => (scroller.scrollTop = scroller.scrollHeight));
  await expect(pin).toBeHidden();
  await text.evaluate((scroller) => (scroller.scrollTop = 0));
  await expect(pin).toBeVisible();
});

test('a chain of causes, long output, a wide table and an error can be read', async ({ orrery }) => {
  const { window } = await orrery.start({}, 'first-app');
  const { page, terminal } = window;
  const bar = page.getByRole('region', { name: 'Replay' });
  const reader = page.getByRole('dialog', { name: 'Output of the last command' });
  await page.setViewportSize({ width: 1366, height: 768 });

  await test.step('the chain is slowed until the next command, and its conclusion stays', async () => {
    await terminal.type('kubectl create deployment hello --image=nginx:1.27');
    await expect(bar).toContainText('Slowed down', { timeout: 30_000 });
    await terminal.type('kubectl get nodes -o wide');
    await expect(bar).not.toContainText('Slowed down', { timeout: 5_000 });
    await expect(bar).toContainText('1 of 1 Pods ready', { timeout: 30_000 });
  });

  await test.step('a table is not wrapped, and typing returns to the prompt', async () => {
    await page.getByRole('button', { name: 'Read without wrapping' }).click();
    await expect(reader.locator('pre')).toHaveText(/^NAME .* CONTAINER-RUNTIME\n/);
    const lesson = (await page.locator('article').boundingBox())!;
    expect((await reader.boundingBox())!.x).toBeGreaterThanOrEqual(lesson.x + lesson.width);
    expect(await accessibilityProblems(page)).toEqual([]);
    await page.keyboard.type('echo worker-2\n');
    await terminal.shows('\nworker-2\n');
    await expect(reader).toBeHidden();
  });

  await test.step('a name lights its object', async () => {
    const { x, y } = (await terminal.screen.getByText('worker-2', { exact: true }).last().boundingBox())!;
    await page.mouse.move(x + 20, y + 8, { steps: 3 });
    await expect(window.part('Node worker-2')).toHaveClass(/highlighted/);
  });

  await test.step('help leaves the rows to the error', async () => {
    await terminal.type('seq 1001 1011; kubectl get podz');
    await expect(page.getByRole('status', { name: 'Help with the last command' })).toContainText('Did you mean');
    await terminal.shows(/1001\n[^]*podz/);
  });

  await test.step('one key shows the first line', async () => {
    await window.lead('Terminal');
    await terminal.type('seq 200');
    await terminal.shows('\n200\n');
    await expect(terminal.screen).toBeInViewport({ ratio: 1 });
    await page.keyboard.press('F3');
    await expect(reader.locator('pre')).toHaveText(/^1\n2\n/);
  });
});
