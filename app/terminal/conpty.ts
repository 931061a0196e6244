// On Windows, shells run on the ConPTY that comes with node-pty. Older ones in Windows itself can send a mark ahead of
// the text before it, so a command's output would be read before it is complete.
import type { IPty } from '@lydell/node-pty';
import type { Spawn } from './session.ts';

const ATTRIBUTES_QUERY = '\x1b[c';
/** A VT100-level terminal with no extensions. */
const ATTRIBUTES = '\x1b[?61c';

export function onBundledConpty(spawn: Spawn): Spawn {
  return (file, args, options) => {
    try {
      return answeringFirstQuery(spawn(file, args, { ...options, useConptyDll: true }));
    } catch {
      // Its library could not be loaded. Any other fault happens again here.
      return spawn(file, args, options);
    }
  };
}

/**
 * This ConPTY asks for the terminal's attributes, and holds the shell back for three seconds unless it gets them. No
 * window may have joined yet, so the query is answered here. A window must not see it: a second answer would be typed.
 */
function answeringFirstQuery(pty: IPty): IPty {
  const onData = pty.onData;
  let isAnswered = false;
  const withoutQuery = (data: string): string => {
    if (isAnswered || !data.includes(ATTRIBUTES_QUERY)) return data;
    isAnswered = true;
    pty.write(ATTRIBUTES);
    return data.replace(ATTRIBUTES_QUERY, '');
  };
  const filtered: IPty['onData'] = (listener) => onData((data) => listener(withoutQuery(data)));
  return Object.defineProperty(pty, 'onData', { value: filtered });
}
