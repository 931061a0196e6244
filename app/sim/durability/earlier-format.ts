import { EARLIER_RELEASE, type EarlierReleaseRecord } from '../machinery/nodes/earlier-release.ts';
import { HardwareRecord, type Image } from './image.ts';

/** From this format on, a state says by itself whether an earlier release saved it. */
const FIRST_MARKING_FORMAT = 4;

/** Puts a file's old format into its state, so that it stays known through saving, rewinding, copying and exporting. */
export function markEarlierFormat(image: Image, format: number): Image {
  if (format >= FIRST_MARKING_FORMAT) return image;
  const value = new HardwareRecord({ format } satisfies EarlierReleaseRecord);
  const items = new Map(image.items).set(EARLIER_RELEASE, { value, createRevision: 0, modRevision: 0, version: 0 });
  return { ...image, items };
}
