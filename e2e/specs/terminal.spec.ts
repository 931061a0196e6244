import { statSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from '../fixtures/app.ts';

test('the shell is the learner’s own, with the bundled kubectl first and nobody else’s cluster', async ({ orrery }) => {
  const { window } = await orrery.start({ KUBECONFIG: path.join(orrery.data, 'other-kubeconfig') });
  const { terminal } = window;
  // Once: what a shell says while the window joins it must not be painted twice.
  expect(await terminal.text()).toBe('architecture $');
  await terminal.type('command -v kubectl; echo "config=$KUBECONFIG" "cache=$KUBECACHEDIR"; pwd');
  await terminal.shows(`${orrery.data}/shell/bin/kubectl`);
  await terminal.shows(`config=${orrery.data}/kubeconfig`);
  await terminal.shows(`cache=${orrery.data}/kube-cache`);
  await terminal.shows(`${orrery.data}/workspaces/two-halves`);
  expect(statSync(path.join(orrery.data, 'kubeconfig')).mode & 0o777).toBe(0o600);
  await terminal.type('k get nodes --no-headers | wc -l');
  await terminal.shows(/\n3\n/);

  await window.page.evaluate("Object.defineProperty(navigator, 'platform', { value: 'MacIntel' })");
  await terminal.type('echo reading; cat -v');
  await terminal.shows(/^reading$/m);
  await window.page.keyboard.press('Alt+ArrowLeft');
  await window.page.keyboard.press('Alt+ArrowRight');
  await terminal.shows('^[b^[f');
});

test('completion, Unicode, colours, 10,000 lines, resize', async ({ orrery }) => {
  const { window } = await orrery.start();
  const { terminal, page } = window;
  await page.locator('.xterm-helper-textarea').focus();
  await page.keyboard.type('kubectl get no');
  await page.keyboard.press('Tab');
  await terminal.shows(/kubectl get nodes/);
  await page.keyboard.press('Control+C');
  await terminal.shows(/\^C\n.*\$$/);
  await terminal.type("printf 'gr\\303\\274\\303\\237e \\360\\237\\252\\220 \\344\\275\\240\\345\\245\\275\\n'");
  await terminal.shows('grüße 🪐 你好');
  await terminal.type(String.raw`printf '\e[38;2;200;10;20mcrimson\e[0m\n'`);
  await terminal.shows(/^crimson$/m);
  await expect(terminal.screen.getByText(/^crimson$/)).toHaveCSS('color', 'rgb(200, 10, 20)');
  expect(orrery.loggedErrors()).toEqual([]);
  await terminal.type('seq 1 10000');
  await terminal.shows(/\n10000\n/);
  await terminal.type('tput cols');
  await page.setViewportSize({ width: 1100, height: 800 });
  let asked = 0;
  const columns = async (): Promise<number> => {
    // The last answer stays on the screen until `clear` has run, so each has its own number.
    const answer = new RegExp(`columns${++asked}=(\\d+);`);
    await terminal.type(`clear; echo "columns${asked}=$(tput cols);"`);
    await terminal.shows(answer);
    return Number(answer.exec(await terminal.text())![1]);
  };
  const narrow = await columns();
  await page.setViewportSize({ width: 1600, height: 900 });
  await expect.poll(columns).toBeGreaterThan(narrow);
});

test('a command of the text is copied, or typed without Enter; a flood does not block the window', async ({
  orrery,
}) => {
  const { app, window } = await orrery.start({}, 'path-of-apply');
  const { page, terminal } = window;
  await page.getByRole('button', { name: 'Copy', exact: true }).first().click();
  const copied = () => app.evaluate(({ clipboard }) => clipboard.readText());
  await expect.poll(copied).toMatch(/^(kubectl|lab) /);
  await page.locator('.xterm-helper-textarea').pressSequentially('half typed');
  await page.getByRole('button', { name: 'Type it into the terminal, without Enter' }).first().click();
  await terminal.shows(`$ ${await copied()}`);
  await page.keyboard.press('Enter');
  await expect(page.getByTitle('Exit status 0')).toBeVisible();
  await terminal.type('yes flood');
  await page.waitForTimeout(1_500);
  // The flood never ends by itself, so a window that it blocks fails here.
  await page.getByRole('button', { name: 'Show as a list' }).click();
  await expect(page.getByRole('region', { name: 'Control plane' })).toBeVisible();
  await page.locator('.xterm-helper-textarea').focus();
  await page.keyboard.press('Control+C');
  await terminal.shows(/\^C[\s\S]*\$$/);
});

test('a terminal opens on a machine and in a container of the cluster, beside one’s own shell', async ({ orrery }) => {
  const { window } = await orrery.start();
  const { page } = window;
  await window.part('Node worker-1').click();
  await page.getByRole('button', { name: 'Terminal on worker-1' }).click();
  await window.terminal.shows(/worker-1.*#\s*$/);
  // The shell may be there before the node's first Pods are.
  await window.terminal.type(
    'until crictl ps --name kindnet -q | grep -q .; do sleep 1; done; crictl ps --name kindnet -q | wc -l; hostname',
  );
  await window.terminal.shows(/\n1\nworker-1\n/);
  await page.screenshot({ path: 'test-results/node-terminal.png' });
  await page.getByRole('tab', { name: 'Terminal', exact: true }).click();
  await window.terminal.type('kubectl run web --image=nginx && kubectl wait pod/web --for=condition=Ready');
  await window.settle(window.terminal.shows('pod/web condition met'));
  await window.part('Pod web').click();
  await page.getByRole('button', { name: 'Terminal in web' }).click();
  await window.terminal.type('hostname; exit 3');
  await window.terminal.shows(/\nweb\n/);
  await expect(page.getByText('The shell ended (exit 3).')).toBeVisible();
  await page.getByRole('button', { name: 'Close terminal' }).click();
  await expect(page.getByRole('tab', { name: 'worker-1' })).toHaveAttribute('aria-selected', 'true');
  await page.getByRole('tab', { name: 'worker-1' }).focus();
  await page.keyboard.press('Delete');
  await expect(page.getByRole('tablist', { name: 'Terminals' }).getByRole('tab')).toHaveCount(0);
  await window.terminal.shows('pod/web condition met');
});

test('the window names no cluster while a shell without the guard has the prompt', async ({ orrery }) => {
  const { window } = await orrery.start();
  const { terminal, page } = window;
  const chooser = page.getByRole('button', { name: /^Choose a cluster/ });
  const banner = page.getByText('Orrery does not control this sh session');
  await terminal.type('sh');
  await expect(banner).toBeVisible();
  await expect(chooser).toHaveText('cluster uncertain');
  await page.getByRole('button', { name: 'Got it' }).click();
  await expect(banner).toBeHidden();
  await expect(chooser).toHaveText('cluster uncertain');
  await page.keyboard.type('exit\n');
  await expect(chooser).toHaveText('simulated cluster');
});
