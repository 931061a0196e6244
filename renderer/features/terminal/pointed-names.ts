import type { IDisposable, ILink, Terminal } from '@xterm/xterm';

/** `web`, `pod/web` or `deployment.apps/web`, without a sentence's full stop. */
const NAME = /[a-z\d](?:[\w./-]*[a-z\d])?/gi;

export function nameAt(line: string, offset: number): string | undefined {
  return [...line.matchAll(NAME)].find(({ index, 0: name }) => index <= offset && offset <= index + name.length)?.[0];
}

/** Reports the word under the pointer, so that the map can light the object of that name. */
export function followPointedNames(terminal: Terminal, onpoint: (name: string | undefined) => void): IDisposable {
  return terminal.registerLinkProvider({
    provideLinks(y, provide) {
      const line = terminal.buffer.active.getLine(y - 1)?.translateToString(true) ?? '';
      const linkOf = ({ index, 0: text }: RegExpExecArray): ILink => ({
        text,
        range: { start: { x: index + 1, y }, end: { x: index + text.length, y } },
        decorations: { underline: false, pointerCursor: false },
        // A click belongs to selecting text.
        activate: () => {},
        hover: () => onpoint(text),
        leave: () => onpoint(undefined),
      });
      provide([...line.matchAll(NAME)].map(linkOf));
    },
  });
}
