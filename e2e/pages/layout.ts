import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, type ElectronApplication, type Page } from '@playwright/test';
import { findLayoutProblems } from './layout-problems.ts';

const SIZES = {
  '1080': { width: 1920, height: 1080, zoom: 1 },
  zoom: { width: 1280, height: 720, zoom: 1.5 },
  double: { width: 1366, height: 768, zoom: 2 },
  '720': { width: 1280, height: 720, zoom: 1 },
};
export type Size = keyof typeof SIZES;
export type Theme = 'light' | 'dark';

export interface InspectOptions {
  /** A selector for elements that may be cut off or covered, such as a canvas that pans. */
  readonly ignore?: string;
  /** Runs after each change of size, for example to scroll or hover again. */
  readonly prepare?: (size: Size) => Promise<unknown>;
}

/** Puts the window in every supported size and theme. The theme setting must be "system", its default. */
export class Layout {
  readonly #app: ElectronApplication;
  readonly #page: Page;
  readonly #pictures: string | undefined;

  /** @param pictures a folder for SCREEN-SIZE-THEME.png; without one, no pictures are taken */
  constructor(app: ElectronApplication, page: Page, pictures = process.env['ORRERY_SCREENSHOTS']) {
    this.#app = app;
    this.#page = page;
    this.#pictures = pictures;
  }

  /** The problems of the current screen in all sizes. Leaves the window at 1280x720 in the light theme. */
  async inspect(screen: string, { ignore, prepare }: InspectOptions = {}): Promise<string[]> {
    const problems: string[] = [];
    for (const size of ['1080', 'zoom', '720'] as const) {
      await this.resize(size);
      await prepare?.(size);
      // A theme changes only colors, so it matters only for pictures.
      const themes: Theme[] = this.#pictures ? ['dark', 'light'] : ['light'];
      for (const theme of themes) {
        await this.setTheme(theme);
        if (this.#pictures) await this.capture(path.join(this.#pictures, `${screen}-${size}-${theme}.png`));
      }
      problems.push(...(await this.problems(ignore)).map((problem) => `${screen} at ${size}: ${problem}`));
    }
    return problems;
  }

  /** Cut-off text, controls outside the window and covered controls, at the current size. */
  problems(ignore?: string): Promise<string[]> {
    return this.#page.evaluate(findLayoutProblems, ignore);
  }

  async resize(size: Size): Promise<void> {
    const { width, height, zoom } = SIZES[size];
    await this.#app.evaluate(({ BrowserWindow }, wanted) => {
      const window = BrowserWindow.getAllWindows()[0]!;
      window.setContentSize(wanted.width, wanted.height);
      window.webContents.setZoomFactor(wanted.zoom);
    }, SIZES[size]);
    // The display may be smaller than the window.
    await this.#page.setViewportSize({ width, height });
    await expect.poll(() => this.#page.evaluate(() => innerHeight), { intervals: [20] }).toBe(height / zoom);
    await this.#settle();
  }

  async setTheme(theme: Theme): Promise<void> {
    await this.#page.emulateMedia({ colorScheme: theme, reducedMotion: 'reduce' });
    await expect(this.#page.locator('html')).toHaveAttribute('data-theme', theme);
    await this.#settle();
  }

  /** Playwright's own screenshot crops a zoomed page. */
  async capture(file: string): Promise<void> {
    const png = await this.#app.evaluate(async ({ BrowserWindow }) => {
      const image = await BrowserWindow.getAllWindows()[0]!.webContents.capturePage();
      return image.toPNG().toString('base64');
    });
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, png, 'base64');
  }

  /** Resize observers take a frame, and what they change takes another. */
  async #settle(): Promise<void> {
    await this.#page.evaluate(async () => {
      await document.fonts.ready;
      for (let frame = 0; frame < 3; frame++) {
        const finite = document.getAnimations().filter(({ effect }) => effect?.getTiming().iterations !== Infinity);
        for (const animation of finite) animation.finish();
        await new Promise(requestAnimationFrame);
      }
    });
  }
}
