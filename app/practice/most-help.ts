import { HELP_LEVELS, type Help } from '../contracts/practice/view.ts';

export const mostHelp = (a: Help, b: Help): Help => (HELP_LEVELS.indexOf(a) > HELP_LEVELS.indexOf(b) ? a : b);
