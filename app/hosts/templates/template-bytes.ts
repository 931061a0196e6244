// A template crosses between processes in the frames of a saved cluster.
import { encodeBegin, encodeItems, readFrames, type Frame } from '../../sim/durability/frames.ts';
import type { Image } from '../../sim/durability/image.ts';

export function encodeTemplate(image: Image): Buffer {
  return Buffer.concat([encodeBegin(image, false), encodeItems([...image.items])]);
}

export function decodeTemplate(bytes: Buffer): Image {
  const frames: Frame[] = [];
  readFrames(bytes, (frame) => frames.push(frame));
  const [begin, content] = frames;
  if (begin?.type !== 'begin' || content?.type !== 'items') throw new Error('A cluster template is incomplete.');
  return { seq: begin.seq, at: begin.at, revision: begin.revision, items: new Map(content.items) };
}
