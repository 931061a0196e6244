// On Windows, shells run on the ConPTY that comes with node-pty. Older ones in Windows itself can send a mark ahead of
// the text before it, so a command's output would be read before it is complete.
import { stripVTControlCharacters } from 'node:util';
import { guardPipes } from './conpty-pipes.ts';
import type { Pty, Spawn } from './session.ts';

const ATTRIBUTES_QUERY = '\x1b[c';
/** A VT100-level terminal with no extensions. */
const ATTRIBUTES = '\x1b[?61c';

export function onBundledConpty(spawnUnguarded: Spawn): Spawn {
  const spawn: Spawn = (...args) => guardPipes(spawnUnguarded(...args));
  return (file, args, options) => {
    try {
      const bundled = answeringFirstQuery(spawn(file, args, { ...options, useConptyDll: true }));
      return withFallback(bundled, (size) => spawn(file, args, { ...options, ...size }));
    } catch {
      // Its library could not be loaded. Any other fault happens again here.
      return spawn(file, args, options);
    }
  };
}

type Size = { cols: number; rows: number };

/** node-pty reports a failed connection to its ConPTY later, as an exit. A shell that showed no text is started once more. */
function withFallback(first: Pty, spawnFallback: (size: Size | undefined) => Pty): Pty {
  let current = first;
  let size: Size | undefined;
  let mayFallBack = true;
  let onData: Parameters<Pty['onData']>[0] = () => {};
  let onExit: Parameters<Pty['onExit']>[0] = () => {};
  first.onData((data) => {
    mayFallBack &&= stripVTControlCharacters(data).trim() === '';
    onData(data);
  });
  first.onExit((exit) => {
    if (current !== first) return;
    if (!mayFallBack) return onExit(exit);
    try {
      current = spawnFallback(size);
    } catch (error) {
      onData(`${String(error)}\r\n`);
      return onExit(exit);
    }
    current.onData(onData);
    current.onExit(onExit);
  });
  return {
    get pid() {
      return current.pid;
    },
    onData: (listener) => (onData = listener),
    onExit: (listener) => (onExit = listener),
    write: (data) => current.write(data),
    pause: () => current.pause(),
    resume: () => current.resume(),
    resize(cols, rows) {
      size = { cols, rows };
      current.resize(cols, rows);
    },
    kill() {
      mayFallBack = false;
      current.kill();
    },
  };
}

/**
 * This ConPTY asks for the terminal's attributes, and holds the shell back for three seconds unless it gets them. No
 * window may have joined yet, so the query is answered here. A window must not see it: a second answer would be typed.
 */
function answeringFirstQuery(pty: Pty): Pty {
  const onData = pty.onData;
  let isAnswered = false;
  const withoutQuery = (data: string): string => {
    if (isAnswered || !data.includes(ATTRIBUTES_QUERY)) return data;
    isAnswered = true;
    pty.write(ATTRIBUTES);
    return data.replace(ATTRIBUTES_QUERY, '');
  };
  const filtered: Pty['onData'] = (listener) => onData((data) => listener(withoutQuery(data)));
  return Object.defineProperty(pty, 'onData', { value: filtered });
}
