import { expect, test } from '../fixtures/app.ts';
import { accessibilityProblems } from '../pages/accessibility.ts';
import { Learner } from '../pages/learner.ts';

const SLOW = { timeout: 60_000 };
const DENY =
  '{"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"deny"},"spec":{"podSelector":{}}}';

test(
  'visitors show a rollout, a request and a NetworkPolicy, and Objects agrees',
  { tag: '@landing' },
  async ({ orrery }, info) => {
    const { window } = await orrery.start({}, 'roll-out');
    const { page, terminal } = window;
    await page.setViewportSize({ width: 1366, height: 768 });
    const view = page.locator('#stage-view');
    const press = (name: string | RegExp): Promise<void> => page.getByRole('button', { name, exact: true }).click();
    async function shows(name: string, text: string | RegExp): Promise<void> {
      await expect(view).toContainText(text, SLOW);
      await page.screenshot({ path: info.outputPath(`${name}.png`) });
      expect.soft(await accessibilityProblems(page, '#stage-view')).toEqual([]);
    }

    // The chapter's first step asks for visitors.
    await window.lead('Map');
    const overlay = page.getByRole('button', { name: 'Traffic', exact: true });
    if ((await overlay.getAttribute('aria-pressed')) === 'false') await overlay.click();
    await expect(view).toContainText('were answered, by 3 Pods', SLOW);
    // The rollout is held half way, so that both versions answer for as long as the test looks.
    const holdFor = (seconds: number): string => `k patch deploy web -p '{"spec":{"minReadySeconds":${seconds}}}'`;
    await terminal.type(`${holdFor(500)}; k set image deploy/web nginx=nginx:1.27`);
    await shows('rollout', /\d+ by nginx:1\.26, \d+ by nginx:1\.27/);

    await terminal.type(`${holdFor(0)}; k rollout status deploy/web; k create ingress web --rule='/*=web:80'`);
    await window.settle(terminal.shows('web created', SLOW.timeout));
    await press(/^Options: Visitors/);
    await page.getByRole('combobox', { name: /^Target/ }).click();
    await page.getByRole('option', { name: 'Ingress web' }).click(SLOW);
    await press(/^Options: Visitors/);
    await shows('ingress', /Load balancer.*All of the last \d\d requests were answered/s);

    await page
      .getByRole('group', { name: /^Cluster diagram/ })
      .getByRole('button', { name: /^Ingress web/ })
      .first()
      .press('Enter');
    await page.getByRole('tab', { name: 'Request' }).click();
    await expect(page.getByRole('combobox', { name: 'Send from' })).toHaveValue('internet');
    await press('Send');
    await shows('request', /Your request takes this path to Pod web-/);
    await page
      .getByRole('group', { name: /^Cluster diagram/ })
      .getByRole('button', { name: /^Ingress web/ })
      .first()
      .press('Enter');

    await press('Dark theme');
    await terminal.type(`echo '${DENY}' | k apply -f -`);
    await shows('blocked', /Lets nothing in.*A NetworkPolicy blocks connections to Pod web-/s);
    await press('Why?');
    await expect(page.getByRole('dialog', { name: 'Why the request failed' })).toContainText(
      'NetworkPolicy deny selects',
    );
    await page.screenshot({ path: info.outputPath('why.png') });
    await page.keyboard.press('Escape');

    await page.getByRole('switch', { name: 'Visitors' }).press('Space');
    await page.setViewportSize({ width: 1920, height: 1080 });
    await shows('off', 'Visitors are off.');

    await page.getByRole('tab', { name: 'Objects' }).click();
    await shows(
      'objects',
      /3 Pods · isolated for ingress.*Ingress web cannot serve \/|Ingress web cannot serve \/.*3 Pods · isolated for ingress/s,
    );
    await press('Light theme');
    await page.setViewportSize({ width: 1366, height: 768 });
    await terminal.type(
      'k run solo --image=nginx:1.27 -l team=ops,env=test; k create ns staging; k get pods -l team=ops',
    );
    await shows('selector', 'team=ops matches 1 object');
    await expect(view.locator('.lit')).toHaveText(['team=ops']);
    await view.getByRole('button', { name: /^Service web,/ }).click();
    await shows('selected', 'app=web matches 3 Pods');

    await page.getByRole('tab', { name: 'Cluster' }).click();
    await expect(window.part('Service rules on worker-1')).toBeVisible();
    await terminal.type('k delete ingress,service --all');
    await shows('deleted', 'Nothing to visit');
    expect(orrery.loggedErrors()).toEqual([]);
  },
);

test('Objects keeps the subject of the step in view', async ({ orrery }, info) => {
  const { window } = await orrery.start({}, 'doors-and-walls');
  const { page, terminal } = window;
  const learner = new Learner(window);
  const view = page.locator('#stage-view');
  const picture = (name: string) => page.screenshot({ path: info.outputPath(`${name}.png`) });
  // A card that folds scrolls itself into view, which would undo a scroll to the next one.
  async function skip(step: string): Promise<void> {
    await learner.press('Skip', learner.step(step));
    await expect(learner.step(step)).toContainText('Skipped');
  }
  await page.setViewportSize({ width: 1366, height: 768 });
  for (const step of ['ingress', 'host-and-tls', 'test-https']) await skip(step);

  await learner.reach('not-resolved');
  await page.getByRole('tab', { name: 'Objects' }).click();
  await terminal.type('k apply -f route.yaml');
  await expect(view.getByRole('button', { name: /^HTTPRoute web/ })).toBeInViewport({ ratio: 1, ...SLOW });
  await picture('objects');
  await skip('not-resolved');
  await learner.reach('right-port');
  await learner.press('Open route.yaml');
  await expect(learner.code).toHaveAccessibleName('Text of route.yaml', SLOW);
});

test('the learner’s own request is drawn once they have said where it stops', async ({ orrery }, info) => {
  const { window } = await orrery.start({}, 'network-policies');
  await window.useRealTime();
  const { page, terminal } = window;
  const learner = new Learner(window);
  const view = page.locator('#stage-view');
  const picture = (name: string) => page.screenshot({ path: info.outputPath(`${name}.png`) });
  const request = 'k exec -n shop client -- wget -qO- -T 3 web.shop';
  await page.setViewportSize({ width: 1366, height: 768 });

  await learner.step('deny').scrollIntoViewIfNeeded();
  await terminal.type(`k apply -f deny.yaml; sleep 2; ${request}`);
  await terminal.shows('bad address', SLOW.timeout);
  await expect(view).toContainText('Your request failed.');
  await expect(view).not.toContainText('blocks its DNS lookup');
  await picture('held-back');
  await learner.press('finding the address', learner.step('deny'));
  await expect(view).toContainText('could not look up web.shop. A NetworkPolicy blocks its DNS lookup.');
  await picture('stopped-at-dns');

  await learner.step('dns').scrollIntoViewIfNeeded();
  await terminal.type(`k apply -f dns.yaml; sleep 2; ${request}`);
  await terminal.shows('timed out', SLOW.timeout);
  await learner.press('connecting to web', learner.step('dns'));
  await learner.isAt('matrix');
  await window.lead('Map');
  await expect(view).toContainText('looked up web.shop, but its request failed', SLOW);
  await picture('through-the-opening');
  expect(await accessibilityProblems(page, '#stage-view')).toEqual([]);
  await learner.press('Show visitors');
  await expect(page.getByRole('switch', { name: 'Visitors' })).toBeChecked();
});
