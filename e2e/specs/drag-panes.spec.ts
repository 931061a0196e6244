import { expect, test } from '../fixtures/app.ts';

// The fixture also fails on a logged "ResizeObserver loop" or Trusted Types error.
test('dragging a divider resizes its panes without an error, and the size comes back with its pane', async ({
  orrery,
}) => {
  const { window } = await orrery.start({}, 'playground');
  const { page } = window;
  for (const name of ['Width of the side pane', 'Height of the diagram']) {
    const divider = page.getByRole('separator', { name });
    const before = (await divider.boundingBox())!;
    const [x, y] = [before.x + before.width / 2, before.y + before.height / 2];
    await page.mouse.move(x, y);
    await page.mouse.down();
    await page.mouse.move(x + 300, y - 300, { steps: 3 });
    await page.mouse.up();
    await expect.poll(() => divider.boundingBox()).not.toEqual(before);
  }
  const mapHeight = async () => (await page.locator('#stage-view').boundingBox())!.height;
  const dragged = await mapHeight();
  await window.lead('Editor');
  await expect.poll(mapHeight).toBeLessThan(dragged);
  await window.lead('Map');
  await expect.poll(mapHeight).toBeCloseTo(dragged, 0);

  await test.step("a playground's introduction folds away, and comes back at its width", async () => {
    const mapLeft = async (): Promise<number> => (await page.locator('#stage-view').boundingBox())!.x;
    const unfolded = await mapLeft();
    await page.getByRole('button', { name: 'Hide the introduction' }).click();
    await expect.poll(mapLeft).toBeLessThan(40);
    await page.keyboard.press('Enter');
    await expect.poll(mapLeft).toBeCloseTo(unfolded, 0);
  });
});
