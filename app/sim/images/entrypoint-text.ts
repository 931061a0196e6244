import { CommandNotFound, type Process } from '../linux/processes/process.ts';

/** What people read in an image's entrypoint: its steps. They are done by a program of ours, which the file runs. */
export function entrypointText(...steps: readonly string[]): string {
  return `#!/bin/sh\n# What happens before the server runs. Orrery does these steps itself; this text tells them.\n${steps.map((step, index) => `#   ${index + 1}. ${step}\n`).join('')}#   ${steps.length + 1}. This process becomes the command that it was given.\nexec "$@"\n`;
}

/** Where most images have it. */
export const ENTRYPOINT = '/usr/local/bin/docker-entrypoint.sh';

/** An entrypoint ends by running its server, which a mount may hide. False: it is not found, and the shell has said so. */
export function findsServer(process: Process, script: string, server: string): boolean {
  try {
    process.world.find([server], process);
    return true;
  } catch (error) {
    if (!(error instanceof CommandNotFound)) throw error;
    process.error(`${script}: exec: ${server}: not found\n`);
    return false;
  }
}
