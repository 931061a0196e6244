// Random acts in the window. The seed fixes the draws, but what is on screen depends on timing, so `acts` is the record.
// Nothing reaches a shell or a real cluster, and the system's dialogs are answered at once.
import { expect, type ElectronApplication, type Locator, type Page } from '@playwright/test';
import type { Random } from '../../app/base/clock/index.ts';

/** Controls that would run a command, leave the app, use a real cluster, or start an exam, which bars other screens. */
const AVOIDED = [
  '^apply|^diff|dry run|^run\\b|^type |paste|catch up|shell|log ?in|challenge|write an? |self-test',
  'export|import|folder|print|save as|log file|reveal|download|install|update|browser|\\bquit\\b|open chapters',
  '\\bkind\\b|docker|podman|real cluster|choose a cluster|context',
  'exam',
].join('|');
const CONTROLS = 'button, a[href], summary, input:is([type=radio], [type=checkbox]), [role=button], [role^=menuitem]';
const KEYS = [
  ...['F1', 'Shift+F1', 'F3', 'F4', 'F6', 'Shift+F6', 'F7', 'Shift+F7', 'F8', 'F9', 'F10', 'Escape', 'Escape'],
  ...['1', '2', '3', ',', 'f', 'Shift+F', 'Shift+M', 'Shift+Y'].map((key) => `ControlOrMeta+${key}`),
];
const SIZES = [
  { width: 1366, height: 768 },
  { width: 1920, height: 1080 },
  { width: 1093, height: 560 },
  { width: 1000, height: 1100 },
];
const WORKSPACES = ['first-app', 'manifests', 'two-halves', 'path-of-apply', 'scheduler', 'new-default-class'];

/** A screen that the palette leads to. */
export interface Place {
  readonly command: string;
  readonly query: string;
  /** Matches while the screen is shown. Absent if the command may be refused. */
  readonly selector?: string;
}

const READER = 'section[aria-label="Reader"]';
const live = (condition: string): string => `main[data-live${condition}]:not(:has(${READER}))`;
const PLACES: readonly Place[] = [
  { command: 'home', query: 'Home', selector: `main:not([data-live]):has(header .brand)` },
  { command: 'read', query: 'Read the book', selector: READER },
  { command: 'today.what-if', query: 'What if', selector: `${live('="today"')} article[aria-label="Situation"]` },
  { command: 'today.round', query: 'Today’s round' },
  { command: 'playground.open', query: 'Playground', selector: live('^="playground"') },
  ...WORKSPACES.map((id) => ({ command: `open.${id}`, query: `open ${id}`, selector: live(`="${id}"`) })),
];

export class RestlessUser {
  readonly acts: string[] = [];
  readonly #page: Page;
  readonly #random: Random;

  constructor(page: Page, random: Random) {
    this.#page = page;
    this.#random = random;
  }

  /** Keeps every key from the shells, and every system dialog closed. */
  async confine(app: ElectronApplication): Promise<void> {
    await app.evaluate(({ dialog, shell, BrowserWindow }) => {
      dialog.showOpenDialog = () => Promise.resolve({ canceled: true, filePaths: [] });
      dialog.showSaveDialog = () => Promise.resolve({ canceled: true, filePath: '' });
      shell.openExternal = () => Promise.resolve();
      shell.openPath = () => Promise.resolve('');
      shell.showItemInFolder = () => {};
      BrowserWindow.getAllWindows()[0]!.webContents.print = () => {};
    });
    await this.#page.evaluate(() => {
      // The app's shortcuts listen earlier.
      const keepFromShell = (event: Event): void => {
        if (!(event.target as Element).closest('.xterm')) return;
        event.stopImmediatePropagation();
        event.preventDefault();
      };
      for (const type of ['keydown', 'keypress', 'paste']) addEventListener(type, keepFromShell, true);
    });
  }

  pick<T>(list: readonly T[]): T {
    return list[this.#random.int(list.length)]!;
  }

  /** Does something small on the present screen. */
  async fidget(): Promise<void> {
    const act = this.pick(['click', 'click', 'click', 'click', 'click', 'key', 'key', 'scroll', 'resize'] as const);
    const { keyboard, mouse } = this.#page;
    if (act === 'click') return this.#click();
    if (act === 'key') return keyboard.press(this.#noted(act, this.pick(KEYS)));
    if (act === 'resize') return this.#page.setViewportSize(this.#noted(act, this.pick(SIZES)));
    await mouse.move(200, 350);
    await mouse.wheel(0, this.#noted(act, this.pick([-600, 500, 900, 2000])));
  }

  /** Chooses a screen, and does not wait for it. */
  async choose(): Promise<Place> {
    const place = this.pick(PLACES);
    this.#noted('choose', place.command);
    const palette = this.#page.getByRole('dialog', { name: 'Command palette' });
    // A dialog or a menu may be open, or still opening, and takes the shortcut.
    await expect(async () => {
      if (await palette.isVisible()) return;
      const isCovered = (await this.#popups.count()) > 0;
      if (isCovered) await this.#page.keyboard.press('Escape');
      await this.#page.keyboard.press('ControlOrMeta+Shift+P');
      await expect(palette).toBeVisible({ timeout: 1_000 });
    }, 'the palette opens').toPass({ timeout: 60_000 });
    await palette.getByRole('combobox').fill(place.query);
    await palette.locator(`[role=option][data-value="${place.command}"]`).click({ timeout: 60_000 });
    return place;
  }

  get #popups(): Locator {
    return this.#page
      .locator('[role=dialog], [role=alertdialog], [role=menu], [role=listbox]')
      .filter({ visible: true });
  }

  async #click(): Promise<void> {
    const controls = await this.#page.locator(CONTROLS).evaluateAll(clickable, AVOIDED);
    // The title bar has many controls, and is always there.
    const belowTitleBar = controls.filter(({ y }) => y > 40);
    const choices = this.#random.int(5) > 0 && belowTitleBar.length > 0 ? belowTitleBar : controls;
    const control = choices[this.#random.int(2 ** 30) % choices.length];
    this.#noted('click', control?.name);
    if (control) await this.#page.mouse.click(control.x, control.y);
  }

  #noted<T>(act: string, detail: T): T {
    this.acts.push(`${act} ${JSON.stringify(detail)}`);
    return detail;
  }
}

/** Runs in the page. */
function clickable(elements: Element[], avoided: string): { x: number; y: number; name: string }[] {
  return elements.flatMap((element) => {
    const box = element.getBoundingClientRect();
    const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
    const label = (element as HTMLInputElement).labels?.[0];
    const top = document.elementFromPoint(x, y);
    const names = [element.ariaLabel, element.textContent, element.getAttribute('title'), label?.textContent];
    const known = names.flatMap((name) => name?.trim().replaceAll(/\s+/g, ' ') || []);
    const isShown = box.width > 0 && (element.contains(top) || label?.contains(top));
    const isBarred =
      element.matches(':disabled, [href^="http"], .xterm *') ||
      known.some((name) => new RegExp(avoided, 'i').test(name));
    return isShown && !isBarred ? { x, y, name: known[0]?.slice(0, 70) ?? '' } : [];
  });
}
