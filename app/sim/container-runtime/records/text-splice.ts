/** Keeps so many characters at the start and at the end of a text, and has others between them. */
export type Splice = readonly [start: number, end: number, between: string];

export function spliceBetween(from: string, to: string): Splice {
  const shorter = Math.min(from.length, to.length);
  let start = 0;
  while (start < shorter && from.charCodeAt(start) === to.charCodeAt(start)) start++;
  let end = 0;
  while (start + end < shorter && from.charCodeAt(from.length - end - 1) === to.charCodeAt(to.length - end - 1)) end++;
  // A slice would keep the whole text in memory for as long as the history has the splice.
  return [start, end, structuredClone(to.slice(start, to.length - end))];
}

export function applySplice(text: string, [start, end, between]: Splice): string {
  return text.slice(0, start) + between + text.slice(text.length - end);
}
