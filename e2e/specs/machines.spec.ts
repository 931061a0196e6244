import { expect, test } from '../fixtures/app.ts';
import { accessibilityProblems } from '../pages/accessibility.ts';
import { Learner } from '../pages/learner.ts';

// No line of the chapter is ever entered here: only hostname and a typo run.
test("a node's command is typed only on that node", async ({ orrery }, info) => {
  const { window } = await orrery.start({}, 'build-a-cluster');
  const { page, terminal } = window;
  const learner = new Learner(window);
  const step = learner.step('prepare-the-kernel');
  const tabs = page.getByRole('tablist', { name: 'Terminals' }).getByRole('tab');
  const typeFirstBlock = () => step.getByRole('button', { name: 'Type it on control-plane' }).first().click();
  const dropsLineOn = async (machine: string): Promise<void> => {
    await terminal.shows(new RegExp(`root@${machine}:.*# echo 'net.ipv4`));
    await page.keyboard.press('Control+C');
    await terminal.shows(/#$/);
  };
  await page.setViewportSize({ width: 1366, height: 768 });

  await test.step('Copy says where it belongs', async () => {
    await step.getByRole('button', { name: 'Copy, to paste on control-plane' }).first().click();
    await expect(step).toContainText('Paste it only on control-plane');
  });

  await test.step('the button logs in first, and advice for the node is typed there', async () => {
    await typeFirstBlock();
    await terminal.shows("# echo 'net.ipv4");
    await page.screenshot({ path: info.outputPath('logged-in.png') });
    expect(await accessibilityProblems(page)).toEqual([]);
    await dropsLineOn('control-plane');
    await terminal.type('hostname');
    await terminal.shows(/\ncontrol-plane\n/);
    await terminal.type('crictk ps');
    await page.getByRole('button', { name: 'crictl ps', exact: true }).click();
    await terminal.shows(/root@control-plane:.*# crictl ps$/);
    await page.getByRole('button', { name: 'Close terminal' }).click();
    await expect(tabs).toHaveCount(0);
    expect(await terminal.text()).not.toMatch(/net\.ipv4|crictl/);
  });

  await test.step("the learner's own login is used, but not one on another node", async () => {
    await terminal.type('lab shell control-plane');
    await expect(tabs).toHaveText([/Terminal on\s*control-plane/]);
    await typeFirstBlock();
    await dropsLineOn('control-plane');
    await terminal.type('ssh worker-1');
    await expect(tabs).toHaveText([/worker-1/]);
    await typeFirstBlock();
    await expect(tabs).toHaveText([/worker-1/, /control-plane/]);
    await dropsLineOn('control-plane');
  });

  await test.step('no command is cut off', async () => {
    await page.emulateMedia({ colorScheme: 'dark' });
    await learner.step('create-the-control-plane').scrollIntoViewIfNeeded();
    await page.screenshot({ path: info.outputPath('dark.png') });
    const cutOff = await learner.chapter
      .locator('pre')
      .evaluateAll((blocks) => blocks.filter((one) => one.scrollWidth > one.clientWidth).map((one) => one.textContent));
    expect(cutOff).toEqual([]);
  });
});
