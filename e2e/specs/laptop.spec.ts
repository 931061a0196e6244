import type { ElectronApplication, Page } from '@playwright/test';
import { expect, test } from '../fixtures/app.ts';
import { hasPackages } from '../fixtures/desktop.ts';
import { Laptop } from '../fixtures/laptop.ts';
import { Learner } from '../pages/learner.ts';
import { Window } from '../pages/window.ts';

/** The X server's number of the key that is Y in America and Z in Germany. */
const KEY_RIGHT_OF_T = '29';

test.skip(!hasPackages('laptop'), 'needs the packages in e2e/fixtures/laptop-packages.json');

/** Runs in the page. */
function conditions() {
  const gl = document.createElement('canvas').getContext('webgl2');
  const info = gl?.getExtension('WEBGL_debug_renderer_info');
  return {
    driver: info && (gl?.getParameter(info.UNMASKED_RENDERER_WEBGL) as string),
    hasMotion: matchMedia('(prefers-reduced-motion: no-preference)').matches,
    language: navigator.language,
    scale: devicePixelRatio,
    screenPixels: [screen.width * devicePixelRatio, screen.height * devicePixelRatio],
  };
}

async function expectOrdinaryLaptop(app: ElectronApplication, page: Page, laptop: Laptop): Promise<void> {
  const { driver, language, ...others } = await page.evaluate(conditions);
  expect(driver).toContain('Mesa');
  expect(language).toMatch(/^de\b/);
  // The page learns the screen's size in whole points.
  const screenPixels = [1366, 768].map((pixels) => expect.closeTo(pixels, -1));
  expect(others).toEqual({ hasMotion: true, scale: 1.25, screenPixels });
  expect(await app.evaluate((electron) => electron.app.getGPUFeatureStatus().gpu_compositing)).toBe('enabled');
  // Outside Orrery, this laptop's shell speaks German.
  expect(laptop.run('bash', '-c', 'cd nope 2>&1 || true')).toContain('nicht gefunden');
}

test('the first steps of both first chapters, on an ordinary laptop @landing', async ({ orrery }, testInfo) => {
  await using laptop = new Laptop();
  await laptop.start();
  await using app = await laptop.launch(orrery.data);
  const window = new Window(await app.firstWindow());
  const { page, terminal } = window;
  const learner = new Learner(window);
  const prompt = page.locator('.pane:not(.hidden) .xterm-helper-textarea');
  const picture = (name: string) => page.screenshot({ path: testInfo.outputPath(`${name}.png`) });
  const hasFocus = () => expect.poll(() => app.evaluate((electron) => !!electron.BrowserWindow.getFocusedWindow()));

  async function run(line: string, output: string | RegExp): Promise<void> {
    await terminal.isReady();
    await expect(prompt).toBeFocused();
    laptop.type(line);
    laptop.press('Return');
    await terminal.shows(output);
  }

  await expect(page.getByRole('button', { name: 'Start learning' })).toBeFocused();
  await hasFocus().toBe(true);
  await expectOrdinaryLaptop(app, page, laptop);
  await picture('home');
  laptop.press('Return');
  await window.isLive();
  await window.isCalm();
  await expect(window.part('Node worker-1')).toBeVisible();
  await expect(learner.step('deploy').getByRole('button', { name: /kubectl create/ })).toBeInViewport({ ratio: 1 });
  await picture('first-app');

  await test.step('the keyboard and the dates are German, and the messages English', async () => {
    await prompt.focus();
    laptop.press(KEY_RIGHT_OF_T);
    await terminal.shows(/\$ z$/);
    laptop.press('BackSpace');
    await run('echo "grüße {@}" | tr e x; date -d 2027-01-06 +%A', /grüßx \{@\}\nMittwoch/);
    await run('kubeclt get pods', 'command not found');
    await expect(page.getByText('kubectl get pods', { exact: true }).last()).toBeInViewport();
    await picture('advice');
  });

  await test.step('the keys that the window names can be pressed', async () => {
    laptop.press('ctrl+shift+x');
    await expect(learner.step('deploy').locator(':scope:focus, :focus')).toBeVisible();
    laptop.press('ctrl+shift+x');
    await expect(prompt).toBeFocused();
    const scale = () => expect.poll(() => page.evaluate(() => devicePixelRatio));
    laptop.press('ctrl+plus');
    await scale().toBeGreaterThan(1.25);
    laptop.press('ctrl+minus');
    await scale().toBe(1.25);
  });

  await test.step('Your first app', async () => {
    await run('kubectl create deployment hello --image=nginx:1.27', 'deployment.apps/hello created');
    await expect(learner.step('expose')).toHaveAttribute('aria-current', 'step');
    await expect(window.part('Pod hello-')).toHaveAccessibleName(/Running/);
    await run('kubectl expose deployment hello --port=80', 'service/hello exposed');
    await expect(learner.step('open-page')).toHaveAttribute('aria-current', 'step');
    await picture('exposed');
  });

  await test.step('Switch a cluster on', async () => {
    await window.openChapter('switch-it-on');
    await expect(window.status).toHaveText('0 of 8 components on');
    await picture('all-off');
    await learner.press('It cannot connect');
    await page.locator('.map-switch[aria-label^="Start etcd"]').first().click();
    await terminal.shows(/\$ lab component start etcd$/);
    laptop.press('Return');
    await expect(window.status).toHaveText('1 of 8 components on');
    await run('lab component start kube-apiserver', 'kube-apiserver started');
    await run('kubectl get nodes', /worker-2 +Ready/);
    await expect(learner.step('apply')).toHaveAttribute('aria-current', 'step');
    await run('kubectl apply -f app.yaml', 'service/hello created');
    await run('kubectl get deployments', '0/2');
    await expect(learner.step('controllers')).toHaveAttribute('aria-current', 'step');
    await picture('applied');
  });
});
