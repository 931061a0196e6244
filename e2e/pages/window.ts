import { expect, type Locator, type Page } from '@playwright/test';
import { skipTimeUntil } from './cluster-time.ts';

type PaneName = 'Map' | 'Terminal' | 'Editor';

/** The window as a person knows it: chapter, diagram, terminal. */
export class Window {
  readonly page: Page;
  readonly terminal: Terminal;
  #isInRealTime = false;

  constructor(page: Page) {
    this.page = page;
    this.terminal = new Terminal(page);
  }

  /** A start on a busy machine may take long; how long it takes is the benchmarks' business. */
  async isLive(): Promise<void> {
    await expect(this.page.getByRole('heading', { level: 1 })).toBeVisible({ timeout: 30_000 });
    await this.isOpen(/./);
    await this.terminal.isReady();
  }

  /** The cluster is complete and set up for the chapter: nothing of its start goes on. */
  async isCalm(): Promise<void> {
    const chooser = this.page.getByRole('button', { name: /^Choose a cluster: (?!.*starting)/ });
    // A challenge has no chooser.
    await expect(chooser.or(this.page.getByRole('article', { name: 'Challenge' }))).toBeVisible({ timeout: 60_000 });
    await expect(this.page.getByRole('status').filter({ hasText: 'getting its cluster ready' })).toHaveCount(0, {
      timeout: 60_000,
    });
  }

  /** Skips cluster time until an expectation holds. Only for a state that lasts: a passing one may be skipped too. */
  async settle(expectation: Promise<unknown>): Promise<void> {
    await (this.#isInRealTime ? expectation : skipTimeUntil(this.page, expectation));
  }

  /** As a learner has it: with animations, and without skipping time. */
  async useRealTime(): Promise<void> {
    this.#isInRealTime = true;
    await this.page.emulateMedia({ reducedMotion: 'no-preference' });
  }

  /** Picks a chapter or a playground on Home. */
  async choose(id: string): Promise<void> {
    await this.page.keyboard.press('ControlOrMeta+Shift+H');
    await this.page.locator(`[data-workspace="${id}"]`).click();
  }

  async isOpen(id: string | RegExp): Promise<void> {
    await expect(this.page.locator('main')).toHaveAttribute('data-live', id, { timeout: 60_000 });
  }

  /** Runs the first command that the palette finds, by keyboard. */
  async command(query: string): Promise<void> {
    await this.page.keyboard.press('ControlOrMeta+Shift+P');
    const palette = this.page.getByRole('dialog', { name: 'Command palette' });
    await palette.getByRole('combobox').fill(query);
    await expect(palette.getByRole('option', { selected: true })).toContainText(query);
    await this.page.keyboard.press('Enter');
  }

  async openChapter(id: string, title?: string): Promise<void> {
    await this.choose(id);
    await this.isOpen(id);
    await expect(this.page.getByRole('heading', { level: 1, name: title })).toBeVisible();
    await this.isCalm();
    await this.terminal.isReady();
  }

  /** Switched on by the learner, Components draws all of them. The map leads for this step, and the terminal gets the focus. Does nothing where there is no map. */
  async showAllComponents(): Promise<void> {
    if (await this.paneButton('Map').isVisible()) await this.paneButton('Map').dispatchEvent('click');
    const toggle = this.page.getByRole('button', { name: 'Components', exact: true });
    if (!(await toggle.isVisible())) return;
    if ((await toggle.getAttribute('aria-pressed')) === 'true') await toggle.dispatchEvent('click');
    await toggle.dispatchEvent('click');
  }

  /** Chooses from the open menu of actions, waits for the command on the prompt, and presses Enter. */
  async runAction(title: string): Promise<void> {
    const entry = this.page.getByRole('menuitem', { name: new RegExp(`^${title}`) });
    const command = await entry.locator('code').innerText();
    await this.terminal.isReady();
    await entry.press('Enter');
    await this.terminal.shows(`$ ${command}`);
    await this.page.keyboard.press('Enter');
  }

  /** The setting of that name, changed without a dialog, which would move the focus. */
  async showAllControls(): Promise<void> {
    await this.page.evaluate(() => {
      const { orrery } = globalThis as unknown as { orrery: { request(...message: unknown[]): Promise<unknown> } };
      return orrery.request('settings:set', { controls: 'all' });
    });
  }

  /** A button of the title bar's switch. */
  paneButton(name: PaneName): Locator {
    return this.page.getByRole('group', { name: 'Leading pane' }).getByRole('button', { name });
  }

  async lead(name: PaneName): Promise<void> {
    await this.paneButton(name).click();
  }

  async isLedBy(name: PaneName): Promise<void> {
    await expect(this.paneButton(name)).toHaveAttribute('aria-pressed', 'true');
  }

  /** Unfolds the editor's list of files, and returns it. */
  async listFiles(): Promise<Locator> {
    const list = this.page.getByRole('radiogroup', { name: 'Files' });
    const folded = this.page.getByRole('button', { name: /^Files: /, expanded: false });
    await expect(list.or(folded)).toBeVisible();
    if (await folded.isVisible()) await folded.click();
    return list;
  }

  /** A task by its number in the chapter. */
  step(number: number): Locator {
    return this.page.getByRole('region', { name: `Step ${number}`, exact: true });
  }

  /** A part, node or Pod of the diagram, by the beginning of what a screen reader says of it. */
  part(spoken: string): Locator {
    return this.page
      .getByRole('group', { name: /^Cluster diagram/ })
      .getByRole('button', { name: new RegExp(`^${spoken}`) })
      .first();
  }

  get status(): Locator {
    return this.page.getByRole('status', { name: 'State of the cluster' });
  }

  notice(title: string): Locator {
    return this.page.getByRole('region', { name: title });
  }
}

/** Runs in the page. */
function pressKeys(input: Element, text: string): void {
  for (const key of text) {
    input.dispatchEvent(new KeyboardEvent('keydown', { key }));
    input.dispatchEvent(new KeyboardEvent('keypress', { key, charCode: key.charCodeAt(0) }));
    input.dispatchEvent(new KeyboardEvent('keyup', { key }));
  }
}

/** The embedded terminal. Its rows are read, because what it tells a screen reader lags by a second. */
export class Terminal {
  readonly #page: Page;

  constructor(page: Page) {
    this.#page = page;
  }

  get screen(): Locator {
    return this.#page.locator('.xterm-rows').filter({ visible: true });
  }

  async isReady(): Promise<void> {
    await this.shows(/\$\s*$/);
  }

  /** Types a line and presses Enter. */
  async type(line: string): Promise<void> {
    const input = this.#page.locator('.pane:not(.hidden) .xterm-helper-textarea');
    await input.focus();
    // All key events in one round trip. Unlike a paste, this reaches the program without brackets around it.
    if (/^[ -~]*$/.test(line)) await input.evaluate(pressKeys, line);
    else await this.#page.keyboard.type(line);
    await this.#page.keyboard.press('Enter');
  }

  /** Pastes into the terminal that has the focus. Much quicker than typing. */
  async paste(text: string): Promise<void> {
    await this.#page.locator('.xterm-helper-textarea:focus').evaluate((input, pasted) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', pasted);
      input.dispatchEvent(new ClipboardEvent('paste', { clipboardData }));
    }, text);
  }

  async shows(text: string | RegExp, timeout = 30_000): Promise<void> {
    await expect
      .poll(() => this.text(), { timeout, intervals: [50, 50, 100, 100, 250] })
      .toMatch(typeof text === 'string' ? new RegExp(text.replaceAll(/[.*+?^${}()|[\]\\]/g, '\\$&')) : text);
  }

  /** What is on the screen, a line a row, without the empty end. */
  async text(): Promise<string> {
    const rows = await this.screen.locator(':scope > div').allTextContents();
    return rows
      .map((row) => row.replaceAll(' ', ' ').trimEnd())
      .join('\n')
      .trimEnd();
  }
}
