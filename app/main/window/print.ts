import type { WebContents } from 'electron';

/** The system's dialog ignores the orientation that the page's styles ask for. */
export function printInLandscape(contents: Pick<WebContents, 'print'>): Promise<void> {
  return new Promise((resolve, reject) => {
    contents.print({ landscape: true }, (isPrinted, reason) => {
      if (isPrinted || /cancel/i.test(reason)) resolve();
      else reject(new Error(`${reason}. Save the picture as PNG, and print that.`));
    });
  });
}
