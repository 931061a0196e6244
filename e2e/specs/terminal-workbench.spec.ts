import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from '../fixtures/production.ts';

test(
  'neither the cluster in .bashrc nor the clipboard is reached by accident',
  { tag: '@landing' },
  async ({ orrery, production }) => {
    const { app, window } = await orrery.start();
    const { page, terminal } = window;
    await terminal.type('kubectl create configmap here && helm list && k delete configmap here');
    await terminal.shows('configmap "here" deleted');
    expect(production).toEqual([]);

    const notice = page.getByText('kubectl used “prod” instead of the lab cluster');
    await terminal.type('kubectl config current-context --kubeconfig ~/prod');
    await expect(notice).toBeVisible();
    await terminal.shows(/\nprod\n.*\$$/);

    await terminal.type('export KUBECONFIG=~/prod; kubectl get --raw /who');
    await terminal.shows(/this is production\nkubeconfig:prod .*\$$/);
    await expect(page.getByRole('alert').filter({ hasText: 'may reach another cluster' })).toBeVisible();
    await page.getByRole('button', { name: 'Use the lab cluster' }).click();
    await terminal.shows(/\narchitecture \$$/);
    await expect(notice).toBeHidden();

    await terminal.type('k config set-context other --cluster=other; k config use-context other');
    await expect(page.getByText('This terminal uses the context other')).toBeVisible();
    await page.getByRole('button', { name: 'Use the lab cluster' }).click();
    await expect(page.getByText('This terminal uses')).toBeHidden();

    const clipboardText = () => app.evaluate(({ clipboard }) => clipboard.readText());
    await app.evaluate(({ clipboard }) => clipboard.writeText('secret'));
    await terminal.type(String.raw`printf '\e]52;c;?\a\e]52;c;aGk=\a'; read -t 1 -n 1 reply; echo "reply=[$reply]"`);
    await terminal.shows('reply=[]');
    expect(await clipboardText()).toBe('secret');
    await page.getByRole('button', { name: 'Allow copy' }).click();
    await expect.poll(clipboardText).toBe('hi');
  },
);

test('terminals are marked, searched and split, and come back after quitting', async ({ orrery }) => {
  let { page, terminal } = (await orrery.start()).window;
  const screenOf = (name: string) => page.getByRole('region', { name, exact: true }).locator('.xterm-rows');
  await terminal.type('echo needle; false');
  await expect(page.getByTitle('Exit status 1')).toBeVisible();
  await page.keyboard.press('ControlOrMeta+Shift+F');
  await page.keyboard.type('needle');
  await expect(page.getByText('2 of 2')).toBeVisible();
  await page.keyboard.press('Escape');
  await terminal.isReady();

  await page.keyboard.press('ControlOrMeta+Shift+D');
  await expect(screenOf('Terminal 2')).toContainText('$');
  await page.keyboard.type('echo $((6 * 7))\n');
  await expect(screenOf('Terminal 2')).toContainText('42');

  await orrery.stop();
  ({ page, terminal } = (await orrery.start()).window);
  await expect(screenOf('Terminal')).toContainText('$');
  await expect(screenOf('Terminal 2')).toContainText('$');
  await expect(screenOf('Terminal')).not.toContainText('needle');
  await page.getByRole('region', { name: 'Terminal 2' }).hover();
  await page.mouse.down({ button: 'right' });
  // A release over an item leaves the menu open.
  await page.getByRole('menuitem', { name: 'Select all' }).hover();
  await page.mouse.up({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Close terminal' }).click();
  await expect(screenOf('Terminal 2')).toHaveCount(0);
  await terminal.isReady();
});

test('a printed token comes back with its workspace, and is in no file after quitting', async ({ orrery }) => {
  const { window } = await orrery.start({}, 'playground');
  const { terminal } = window;
  // Only the output holds the whole word: the kubeconfig has no server and is deleted, and the history has two halves.
  const token = 'madeup4242';
  await terminal.type('kubectl config set-credentials me --token=madeup$((4200 + 42)) --kubeconfig ~/work');
  await terminal.shows('User "me" set.');
  await terminal.type('KUBECONFIG="$KUBECONFIG:$HOME/work" kubectl config view --flatten | grep madeup; cat ~/work');
  await terminal.shows(token);
  await terminal.type('rm ~/work; kubectl create configmap after');
  await terminal.shows('configmap/after created');

  await window.choose('first-app');
  await window.isOpen('first-app');
  await window.choose('playground-1');
  await terminal.shows(new RegExp(`${token}[^]*Earlier output restored`));
  await orrery.stop();
  const files = readdirSync(orrery.data, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  const contents = files.map(({ parentPath, name }) => ({ name, bytes: readFileSync(path.join(parentPath, name)) }));
  const filesWith = (text: string) => contents.filter(({ bytes }) => bytes.includes(text)).map(({ name }) => name);
  expect(filesWith('madeup$((')).toContain('history.bash');
  expect(filesWith(token)).toEqual([]);
});

test('a full-screen program is not ended without a question', async ({ orrery }) => {
  const { window } = await orrery.start({}, 'playground');
  const { page, terminal } = window;
  const question = page.getByRole('dialog', { name: 'End the program in Terminal?' });
  await terminal.type(String.raw`printf '\e[?1049hdraft%s' ed; read`);
  await terminal.shows('drafted');
  await page.keyboard.press('ControlOrMeta+Shift+W');
  await question.getByRole('button', { name: 'Cancel' }).click();
  await window.command('Reset playground');
  await page.getByRole('button', { name: 'Reset playground' }).dblclick();
  await question.getByRole('button', { name: 'Cancel' }).click();
  await window.choose('first-app');
  await question.getByRole('button', { name: 'Cancel' }).click();
  await window.choose('playground-1');
  await terminal.shows('drafted');
  await window.choose('first-app');
  await question.getByRole('button', { name: 'End the program' }).click();
  await window.isOpen('first-app');
});

test('the keyboard moves between the terminal, the editor and its files', async ({ orrery }) => {
  const { window } = await orrery.start({}, 'playground');
  const { page, terminal } = window;
  const prompt = page.locator('.xterm-helper-textarea');
  const codeOf = (name: string) => page.getByRole('textbox', { name: `Text of ${name}` });
  await terminal.type('k create cm a --dry-run=client -o yaml | tee first.yaml >second.yaml; lab edit first.yaml');
  await expect(codeOf('first.yaml')).toBeFocused();
  await page.keyboard.press('Control+`');
  await expect(prompt).toBeFocused();
  await page.keyboard.press('Shift+F6');
  await expect(codeOf('first.yaml')).toBeFocused();
  await page.keyboard.press('F10');
  await expect(prompt).toBeFocused();
  await page.keyboard.press('F10');
  await expect(codeOf('first.yaml')).toBeFocused();
  await page.keyboard.press('ControlOrMeta+P');
  await page.keyboard.type('sec');
  await expect(page.getByRole('dialog').getByRole('option', { selected: true })).toHaveText('second.yaml');
  await page.keyboard.press('Enter');
  await expect(codeOf('second.yaml')).toBeFocused();
  await window.command('first.yaml');
  await expect(codeOf('first.yaml')).toBeFocused();
  await page.getByRole('button', { name: /^Diff/ }).click();
  // Diff shows all panes when it starts, and its output is longer than the terminal is high.
  await terminal.shows('+kind: ConfigMap');
  await page.keyboard.press('F10');
  await expect(page.getByTitle('Exit status 1: there are differences')).toBeVisible();
  await page.keyboard.press('F10');

  await page.keyboard.press('F8');
  await page.getByRole('button', { name: 'Show all panes' }).click();
  await page.getByRole('button', { name: /^Workspace: / }).click();
  await page.getByRole('menuitem', { name: 'Reset playground…' }).click();
  await page.getByRole('button', { name: 'Reset playground' }).click();
  await expect(window.notice('The playground was reset')).toBeVisible();
  await expect(prompt).toBeFocused();

  await page.keyboard.press('F10');
  await expect(page.getByRole('button', { name: 'Show all panes' })).toBeVisible();
  await page.keyboard.press('ControlOrMeta+Shift+P');
  await page.getByRole('dialog').getByRole('combobox').fill('open first-app');
  await page.locator('[role=option][data-value="open.first-app"]').click();
  await window.isOpen('first-app');
  await expect(page.getByRole('article', { name: 'Chapter' })).toBeVisible();
  expect(orrery.loggedErrors()).toEqual([]);
});
