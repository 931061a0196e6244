import type { Commands } from './command.ts';
import { hashes } from './hashes.ts';
import { keys } from './keys.ts';
import { lists } from './lists.ts';
import { sets } from './sets.ts';
import { sortedSets } from './sorted-sets.ts';
import { strings } from './strings.ts';

/** What works on data, by its name in lower case. What concerns the server or a connection is in server-commands.ts and session.ts. */
export const commands: Commands = { ...keys, ...strings, ...lists, ...hashes, ...sets, ...sortedSets };
