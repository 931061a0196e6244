/** Like `trim`, but keeps a non-breaking or full-width space, which a shell reads as part of a word. */
export const trimBlanks = (line: string): string => line.replaceAll(/^[ \t\r\n]+|(?<![ \t\r\n])[ \t\r\n]+$/g, '');
