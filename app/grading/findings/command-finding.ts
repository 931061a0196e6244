import { code as quoted, type Sighting } from '../sightings/sighting.ts';
import type { Finding } from './values.ts';
import { shortened } from './values.ts';

/** What a check that runs a command tells the learner when it fails. */
export interface CommandCheck {
  readonly run: string;
  readonly expected?: string | undefined;
  /** A second command, which prints the state that the first one judged. */
  readonly found?: string | undefined;
}

/** A terminal also shows prompts and the typed line. That has this marker in two halves. */
const MARKER = '=found=';

/** @param print runs a script in the same place, and returns what the terminal showed, where that is known */
export async function commandFinding(
  { run, expected, found }: CommandCheck,
  { place, code }: { readonly place: string | undefined; readonly code: number },
  print: (script: string) => Promise<string | undefined>,
): Promise<Finding & { readonly seen: Sighting }> {
  const script = `m=found; echo "=$m="; (${found}) 2>&1 | head -n 12 | cut -c1-100; echo "=$m="`;
  const output = found === undefined ? undefined : (await print(script))?.split(MARKER).at(-2);
  const lines = output?.split('\n').flatMap((line) => line.trim() || []);
  return {
    expected: `${expected ?? `this command succeeds: ${shortened(run)}`}${place ? ` (${place})` : ''}`,
    observed: lines ? lines.join('; ') || 'nothing' : `the test failed with exit code ${code}`,
    seen: lines?.length ? { detail: `Found${place ? ` ${place}` : ''}: ${lines.map(quoted).join(', ')}.` } : {},
  };
}
