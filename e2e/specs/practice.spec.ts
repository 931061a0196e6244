import { expect, test } from '../fixtures/app.ts';
import { accessibilityProblems } from '../pages/accessibility.ts';

test(
  'find a task, earn part of its points, finish it with help and try it again',
  { tag: '@landing' },
  async ({ orrery }, info) => {
    const { app, window } = await orrery.startAtHome();
    const { page, terminal } = window;
    const look = async (name: string, selector: string): Promise<void> => {
      await page.screenshot({ path: info.outputPath(`${name}.png`), animations: 'disabled' });
      expect(await accessibilityProblems(page, selector)).toEqual([]);
    };
    await look('home', '.hero');
    await page.getByRole('button', { name: /All \d+ tasks/ }).click();
    const list = page.getByRole('dialog', { name: 'Practice tasks' });
    const row = list.locator('[data-workspace="service-no-answer"]');
    await list.getByRole('searchbox').fill('service');
    await look('list', '[role="dialog"]');
    await row.click();
    await window.isOpen('service-no-answer');

    const pane = page.getByRole('article', { name: 'Task' });
    const result = pane.getByRole('region', { name: 'Result' });
    const values = pane.locator('code[data-copy]');
    const drawn = await values.allTextContents();
    const [namespace, name, port, , nodePort] = drawn;
    await expect(pane.getByRole('list', { name: 'Checks' })).toBeHidden();
    await values.first().click();
    await expect(pane).toContainText(`Copied ${namespace}`);
    expect(await app.evaluate(({ clipboard }) => clipboard.readText())).toBe(namespace);

    await terminal.isReady();
    await terminal.type(
      `kubectl -n ${namespace} delete svc ${name} && kubectl -n ${namespace} create svc nodeport ${name} --tcp=${port}:80 --node-port=30001`,
    );
    await terminal.shows(`service/${name} created`);
    await pane.getByRole('button', { name: 'Check my work' }).click();
    await expect(result).toContainText('3 of 4 points');
    await pane.getByRole('button', { name: 'Hint', exact: true }).click();
    await expect(pane.getByRole('region', { name: 'Hints' })).toContainText('endpoints');
    await pane.getByRole('button', { name: 'Solution', exact: true }).click();
    await expect(pane.getByRole('region', { name: 'Solution' })).toContainText(`"nodePort":${nodePort}`);
    await look('task', 'article');
    await terminal.type(
      `kubectl -n ${namespace} patch svc ${name} -p '{"spec":{"ports":[{"port":${port},"nodePort":${nodePort}}]}}'`,
    );
    await terminal.shows(`service/${name} patched`);
    await window.command('Check my work');
    await expect(result).toContainText('4 of 4 points');
    await expect(result).toContainText('after seeing the solution is not mastery');

    await pane.getByRole('button', { name: 'Try again with new values' }).click();
    await page.getByRole('button', { name: 'Reset task' }).click();
    await expect(pane.getByRole('button', { name: 'Check my work' })).toBeEnabled();
    expect(await values.allTextContents()).not.toEqual(drawn);
    await terminal.isReady();
    await expect(page.getByRole('region', { name: 'Terminal', exact: true })).not.toContainText('patched');
    await look('again', 'article');

    await page.getByRole('button', { name: 'Home', exact: true }).click();
    await page.getByRole('button', { name: /All \d+ tasks/ }).click();
    await list.getByRole('button', { name: /networking faults: 0 of/ }).click();
    await expect(row).toContainText(/Solved with help\s*Returns in 1 day/);
    expect(orrery.loggedErrors()).toEqual([]);
  },
);
