import { release } from 'node:os';

/** The kernel of macOS 13, the oldest on which Electron starts. */
const OLDEST_DARWIN = 22;

/** @param {string} platform @param {string} kernel @returns {string | undefined} */
export function macosProblem(platform = process.platform, kernel = release()) {
  if (platform !== 'darwin' || Number.parseInt(kernel) >= OLDEST_DARWIN) return undefined;
  return "Orrery's window needs macOS 13 or later. Update macOS, or read the course in a browser with npm run book.";
}
