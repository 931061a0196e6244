import type { WebContents, WebContentsPrintOptions } from 'electron';
import { OrreryError } from '../../base/errors/index.ts';

type Printable = Pick<WebContents, 'print'>;

/** Electron has no codes for its reasons. */
const NO_PRINTER = /no printers available|failed to enumerate printers/i;

/** The system's dialog ignores the orientation that the page's styles ask for. */
export async function printInLandscape(contents: Printable): Promise<void> {
  let failure = await failureOfPrinting(contents, { landscape: true });
  // With any option, Electron first looks for a printer. Without one it opens the dialog, which can write a PDF.
  if (failure !== undefined && NO_PRINTER.test(failure)) failure = await failureOfPrinting(contents, {});
  if (failure !== undefined) throw new OrreryError('not-printed', `${failure}.`);
}

function failureOfPrinting(contents: Printable, options: WebContentsPrintOptions): Promise<string | undefined> {
  return new Promise((resolve) => {
    contents.print(options, (isPrinted, reason) => resolve(isPrinted || /cancel/i.test(reason) ? undefined : reason));
  });
}
