import type { Command } from '../command/command.ts';

/** How a command line ran. It decides how much of a recorded failure the output must repeat. */
export interface Run {
  /** The record covers exactly the time in which it ran. */
  readonly isTimed: boolean;
  readonly isRunning: boolean;
  readonly hasSucceeded: boolean;
}

/** What kubectl and the clients print about their progress, which is no error of their own. */
const PROGRESS =
  /^(?:command terminated|pod \S+ (?:deleted|terminated)|Connecting to|Defaulted container|Waiting for|If you don't see|All commands and output|warning: couldn't attach|PING |\*? +Trying |\s+(?:% Total|Dload|\d+ +\d+ )).*|\^C/gm;

export const isSilent = ({ output }: Command): boolean => output.replaceAll(PROGRESS, '').trim() === '';

/** As a whole name, so that `web` is not found in `web-2` or `web.shop`. */
export const hasName = (text: string, name: string): boolean => text.split(/[^\w.-]+/).includes(name);

const SCRIPT = /\.(?:sh|ps1|py|m?js)$|^\.[/\\]|^(?:(?:ba|z)?sh|make|node|python3?)$/;

/** A script or a pipeline, whose words do not say which clients it starts. */
export const startsClients = ({ tool, name, args }: Command): boolean =>
  !tool && (SCRIPT.test(name) || (name === 'lab' && args[0]?.text === 'pipeline'));
