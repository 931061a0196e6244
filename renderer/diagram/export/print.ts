import { asImage } from './formats.ts';
import type { PictureOutlet } from './take-away.ts';
import './print.css';

/** Prints the picture alone, as large as one sheet allows. */
export async function printPicture(picture: SVGElement, outlet: PictureOutlet): Promise<void> {
  const image = await asImage(picture);
  image.id = 'printed-picture';
  document.getElementById(image.id)?.remove();
  document.body.append(image);
  await outlet.print().finally(() => image.remove());
}
