import { expect, type Locator, type Page } from '@playwright/test';
import type { Window } from './window.ts';

const MAX_KEY_PRESSES = 80;
/** As in the window's `arrival.ts`. */
const FOLDING_MS = 500;

/** What a person does in a chapter, with a mouse. Steps are named by id, so chapters can be reworded and reordered. */
export class Learner {
  readonly window: Window;
  readonly page: Page;

  constructor(window: Window) {
    this.window = window;
    this.page = window.page;
    this.page.setDefaultTimeout(30_000);
  }

  get chapter(): Locator {
    return this.page.getByRole('article', { name: 'Chapter' });
  }

  get code(): Locator {
    return this.page.getByRole('textbox', { name: /^Text of/ });
  }

  step(id: string): Locator {
    return this.chapter.locator(`#step-${id}`);
  }

  async press(name: string | RegExp, within: Locator | Page = this.page): Promise<void> {
    await this.activate(within.getByRole('button', { name }));
  }

  /** Runs a command and waits for its output and the next prompt. */
  async run(command: string, output: string | RegExp): Promise<void> {
    const { terminal } = this.window;
    await terminal.isReady();
    await this.focusTerminal();
    await this.page.keyboard.press('Control+L');
    await terminal.shows(/^.*\$$/);
    await terminal.paste(command);
    await this.page.keyboard.press('Enter');
    await terminal.shows(output);
    await terminal.shows(/\n.*\$$/);
  }

  async answer(step: string, text: string): Promise<void> {
    await this.focus(this.step(step).getByRole('textbox'));
    await this.page.keyboard.press('ControlOrMeta+A');
    await this.page.keyboard.type(`${text}\n`);
  }

  async order(step: string, items: readonly string[]): Promise<void> {
    const list = this.step(step).getByRole('list', { name: 'Order' });
    for (const [index, name] of items.entries()) {
      await this.focus(list.getByRole('button', { name }));
      await this.page.keyboard.press(String(index + 1));
    }
    await this.press(/^Check the (order|matches)/, this.step(step));
  }

  async takeHint(step: string): Promise<void> {
    await this.press(/^Hint 1/, this.step(step));
    await expect(this.step(step).getByRole('list', { name: 'Hints' }).getByRole('listitem')).toHaveCount(1);
  }

  async openFile(name: string): Promise<void> {
    await this.window.lead('Editor');
    await this.window.listFiles();
    await this.page.getByRole('radio', { name }).click();
    await expect(this.code).toHaveAccessibleName(`Text of ${name}`);
  }

  /** Replaces the first line in the editor that contains `old`, keeping its indentation. */
  async replaceLine(old: string | RegExp, text: string): Promise<void> {
    await this.code.locator('.cm-line', { hasText: old }).first().click();
    await this.page.keyboard.press('End');
    await this.page.keyboard.press('Shift+Home');
    await this.page.keyboard.insertText(text);
  }

  async apply(output: string | RegExp): Promise<void> {
    await this.window.terminal.isReady();
    await this.press(/^Apply: /);
    await this.window.terminal.shows(output);
  }

  async isAt(step: string): Promise<void> {
    await this.window.settle(expect(this.step(step)).toHaveAttribute('aria-current', 'step'));
  }

  /** Scrolling counts as the reader's only once the finished card has folded, and the next one's place was noted. */
  async waitForFolding(): Promise<void> {
    await this.page.evaluate(async (ms) => {
      await new Promise((resolve) => setTimeout(resolve, ms));
      await new Promise(requestAnimationFrame);
      await new Promise(requestAnimationFrame);
    }, FOLDING_MS);
  }

  /** Goes on to a step whose set-up waits for that. */
  async reach(step: string): Promise<void> {
    await this.isAt(step);
    await this.step(step).getByText('Your turn').click();
    if (await this.step(step).getByText('Press this first').isVisible()) await this.press('Start this step');
    await expect(this.step(step).getByRole('button', { name: 'Start this step' })).toBeHidden();
  }

  /** Asks for a check, which leaves the step open and says why. */
  async isCorrected(step: string, feedback: string): Promise<void> {
    await this.press('Check now', this.step(step));
    await expect(this.step(step)).toContainText(feedback);
    await this.isAt(step);
  }

  async hasFinished(): Promise<void> {
    await this.window.settle(expect(this.chapter.getByText('Chapter complete')).toBeVisible());
  }

  activate(control: Locator): Promise<void> {
    return control.click();
  }

  protected focus(control: Locator): Promise<void> {
    return control.click();
  }

  protected focusTerminal(): Promise<void> {
    return this.page.locator('.xterm').click();
  }
}

/** Reaches every control with F6 and Tab. Nothing is clicked or focused by script. */
export class KeyboardLearner extends Learner {
  override async activate(control: Locator): Promise<void> {
    await this.focus(control);
    await this.page.keyboard.press('Enter');
  }

  protected override async focus(control: Locator): Promise<void> {
    await this.#pressUntilFocused(control, (target) => {
      const focused = document.activeElement!;
      if (focused === target) return undefined;
      // The terminal and the editor use Tab themselves.
      if (focused.closest('.xterm, .cm-editor, #stage-view')) return 'F6';
      return focused.compareDocumentPosition(target) & Node.DOCUMENT_POSITION_FOLLOWING ? 'Tab' : 'Shift+Tab';
    });
    await expect(control).toBeInViewport();
  }

  protected override focusTerminal(): Promise<void> {
    const input = this.page.locator('.xterm-helper-textarea');
    return this.#pressUntilFocused(input, (target) => (document.activeElement === target ? undefined : 'F6'));
  }

  async #pressUntilFocused(control: Locator, nextKey: (target: Element) => string | undefined): Promise<void> {
    for (let presses = 0; presses < MAX_KEY_PRESSES; presses++) {
      const key = await control.evaluate(nextKey);
      if (key === undefined) return;
      await this.page.keyboard.press(key);
    }
    throw new Error(`The keyboard does not reach ${String(control)}.`);
  }
}
