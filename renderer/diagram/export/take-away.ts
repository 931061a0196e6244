// The ways to take a picture away. They work in the app and in a plain browser.
import { asPng, asSvg } from './formats.ts';

/** Where pictures go. A picture is made only once it is clear that it is wanted. */
export interface PictureOutlet {
  copy(png: () => Promise<Blob>): Promise<void>;
  save(name: string, extension: 'png' | 'svg', content: () => Promise<Blob>): Promise<void>;
  /** Prints the page, and resolves once it may change again. */
  print(): Promise<void>;
}

const DOWNLOAD_MS = 60_000;

export const browserOutlet: PictureOutlet = {
  copy: (png) => navigator.clipboard.write([new ClipboardItem({ 'image/png': png() })]),
  async save(name, extension, content) {
    const href = URL.createObjectURL(await content());
    Object.assign(document.createElement('a'), { href, download: `${name}.${extension}` }).click();
    setTimeout(() => URL.revokeObjectURL(href), DOWNLOAD_MS);
  },
  print: () =>
    new Promise((resolve) => {
      addEventListener('afterprint', () => resolve(), { once: true });
      print();
    }),
};

/** @param name of the file, without its extension */
export function waysToTake(outlet: PictureOutlet, name: string, picture: () => Promise<SVGElement>) {
  const png = (): Promise<Blob> => picture().then(asPng);
  return {
    copy: { label: 'Copy picture', run: () => outlet.copy(png) },
    png: { label: 'Save as PNG', run: () => outlet.save(name, 'png', png) },
    svg: { label: 'Save as SVG', run: () => outlet.save(name, 'svg', () => picture().then(asSvg)) },
  };
}
