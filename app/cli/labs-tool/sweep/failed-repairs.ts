// Edits to the right object or file that cure nothing. Each is made from the name of what is broken.
import type { Line } from './faults.ts';

/** @param object as kubectl names it: `service shop` */
export const labelled = (object: string): Line => `kubectl label ${object} tried=once`;

/** Adds an empty line, which every format allows. @param restart a command that may fail, as the unit that it starts still does */
export const resaved = (node: string, file: string, restart = ''): Line => ({
  node,
  run: `sed -i '1s/^/\\n/' ${file} || exit 1; ${restart ? `${restart}; ` : ''}true`,
});

/** The kubelet replaces a static Pod whose manifest has another label, which it would not do for a comment. */
export const relabelled = (node: string, manifest: string): Line => ({
  node,
  run: `sed -i 's/^  labels:$/&\\n    tried: once/' ${manifest} && grep -q tried ${manifest}`,
});
