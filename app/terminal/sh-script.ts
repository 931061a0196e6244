// Pieces of the sh scripts that stand in front of programs on the terminal's PATH.
import { GUARDED_VARIABLES } from './integration/guarded.ts';

export const script = (body: string): string => `#!/bin/sh\n${body}\n`;

/** Gives each guarded variable its wanted value. */
export const RESTORE_VARIABLES = `for name in ${GUARDED_VARIABLES.join(' ')}; do
    eval "wanted=\\\${ORRERY_KEEP_$name-}"
    if [ -n "$wanted" ]; then export "$name=$wanted"; else unset "$name"; fi
  done`;
