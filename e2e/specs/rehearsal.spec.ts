import { expect, test } from '../fixtures/app.ts';
import { accessibilityProblems } from '../pages/accessibility.ts';

const SLOW = { timeout: 90_000 };

test(
  'a rehearsal shows its cause, replays it and stands beside the last one',
  { tag: '@landing' },
  async ({ orrery }, info) => {
    const { window } = await orrery.start({}, 'playground');
    const { page, terminal } = window;
    await page.setViewportSize({ width: 1366, height: 768 });
    const press = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();
    async function inspect(name: string, label: string): Promise<void> {
      await page.screenshot({ path: info.outputPath(`${name}.png`) });
      expect.soft(await accessibilityProblems(page, `[aria-label^="${label}"]`)).toEqual([]);
    }

    await terminal.type('lab image add shop:v1; k create deploy shop --image=shop:v1; k expose deploy shop --port=80');
    await window.notice('Not simulated').getByRole('button', { name: 'Dismiss' }).click(SLOW);
    await terminal.type('lab rehearse service/shop --only rollout,bad-release,drain');
    await terminal.shows('certifies nothing', SLOW.timeout);
    const panel = page.getByRole('region', { name: 'Rehearsal', exact: true });
    const rollout = panel.getByRole('listitem', { name: 'A new version' });
    await expect(rollout).toContainText('they have no readiness probe');
    await expect(panel).toContainText('The stand-in for shop:v1 starts in 5 s');
    await inspect('results', 'Rehearsal');

    await press('Watch: A node is drained');
    await expect(page.getByRole('region', { name: 'Replay of the rehearsal' })).toContainText('A request fails', SLOW);
    await press('Pause the replay');
    await inspect('watch', 'Replay of the rehearsal');
    await press('Back to results');
    await press('Close the rehearsal');

    await page.getByRole('button', { name: /^Pod shop/ }).press('Enter');
    await page.getByRole('combobox', { name: /^Start-up time/ }).click();
    await page.getByRole('option', { name: '15 s' }).click();
    await expect(page.getByText('It starts in 15 s')).toBeVisible();
    await page.screenshot({ path: info.outputPath('stand-in.png') });

    await press('Traffic');
    const visitorOptions = page.getByRole('button', { name: /^Options: Visitors/ });
    await visitorOptions.click();
    await press('Rehearse');
    await expect(rollout).toContainText(/down for 1\d s\s*before: down for \d s/, SLOW);
    await press('Cancel');
    await expect(panel).toContainText('not played');
    await inspect('again', 'Rehearsal');

    await terminal.type('k label deploy shop tier=web');
    await expect(panel).toBeHidden(SLOW);
    await terminal.type('lab stand-in shop:v1 --response 200ms');
    await page.getByRole('switch', { name: 'Visitors' }).click();
    await visitorOptions.click();
    await page.getByRole('combobox', { name: 'Requests a second: 4/s' }).click();
    await page.getByRole('option', { name: '10/s' }).click();
    await expect(page.getByText(/Median response time: 2\d\d ms/)).toBeVisible(SLOW);
    await page.screenshot({ path: info.outputPath('rate.png') });
  },
);
