import { expect, test } from '../fixtures/app.ts';

test(
  'the cluster outlives the app, and goes back to before a mistake, and forward again',
  { tag: '@landing' },
  async ({ orrery }, testInfo) => {
    const first = await orrery.start();
    await first.window.terminal.type(
      'kubectl create deployment web --image=nginx:1.27 --replicas=2 && kubectl rollout status deployment/web',
    );
    await first.window.settle(first.window.terminal.shows('successfully rolled out'));
    await orrery.stop();

    const { window } = await orrery.start();
    const { page, terminal } = window;
    await expect(window.part('Pod web-.*, namespace default, Running')).toBeVisible();
    await terminal.type("kubectl get pods --no-headers | awk '{print $3, $4}'");
    await terminal.shows(/\nRunning 0\nRunning 0\n/);
    await terminal.type('clear; kubectl delete deployment web');
    await terminal.shows('deployment.apps "web" deleted');
    await terminal.type('lab history');
    await terminal.shows(/REVISION {2}WHAT\n[^]*deployments web[^]*You can go back as far as revision \d+/);

    await page.getByRole('button', { name: 'Go back in time' }).click();
    const card = page.getByRole('dialog', { name: 'Go back in time' });
    const moment = page.getByRole('slider', { name: 'Moment to go back to' });
    await expect(moment).toHaveAttribute('aria-valuetext', 'before clear; kubectl delete deployment web');
    await expect(card).toContainText('Deployment web is restored');
    await expect(window.part('Pod web-.*, namespace default, Running')).toBeVisible();
    await page.screenshot({ path: testInfo.outputPath('past-light.png') });
    await page.evaluate(() => document.documentElement.setAttribute('data-theme', 'dark'));
    await page.screenshot({ path: testInfo.outputPath('past-dark.png') });
    await card.getByRole('button', { name: 'Go back to here' }).click();
    await expect(card).toBeHidden();
    await expect(window.part('Pod web-.*, namespace default, Running')).toBeVisible();
    await terminal.type('clear; kubectl get deployment web -o name');
    await terminal.shows(/^deployment.apps\/web\n/);

    await page.getByRole('button', { name: 'Go back in time' }).press('Enter');
    await expect(moment).toHaveAttribute('aria-valuetext', 'before clear; kubectl delete deployment web');
    await moment.press('End');
    await expect(moment).toHaveAttribute('aria-valuetext', 'where you began going back');
    await expect(card).toContainText('Deployment web is removed');
    await expect(window.part('Pod web-.*, namespace default, Running')).toBeHidden();
    await page.screenshot({ path: testInfo.outputPath('past-forward.png') });
    await card.getByRole('button', { name: /^Return to revision/ }).press('Enter');
    await expect(card).toBeHidden();
    await terminal.type('clear; kubectl get deployment web');
    await terminal.shows('deployments.apps "web" not found');
  },
);
