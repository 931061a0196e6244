// Loading this file ends the process if its Node.js cannot run Orrery. It needs no package and no recent syntax, and the
// README's commands preload it, because Ubuntu 22.04's Node.js 12 cannot even parse the other scripts.
const INSTALL = 'Install the LTS version from https://nodejs.org, open a new terminal and run this again.';

/**
 * @param {string} version such as 18.19.1
 * @param {string} platform
 * @param {string[]} folders those in which the set-up deletes files
 * @returns {string | undefined} what is wrong, and the cure
 */
function nodeProblem(version, platform, folders) {
  const [major = 0, minor = 0, patch = 0] = version.split('.').map(Number);
  const isSupported = (major === 20 && minor >= 19) || (major === 22 && minor >= 13) || major >= 24;
  if (!isSupported) return `Orrery needs Node.js 20.19+, 22.13+ or 24+, and this is ${version}.\n${INSTALL}`;
  // In these versions, rmSync crashes or does nothing on a path beyond ASCII.
  const hasBrokenRemove = platform === 'win32' && major === 24 && (minor < 13 || (minor === 13 && patch === 0));
  const affected = hasBrokenRemove && folders.find((folder) => /[^ -~]/.test(folder));
  if (!affected) return undefined;
  return `Node.js ${version} cannot delete files in ${affected}, whose name is not ASCII. 24.13.1 fixes that.\n${INSTALL}`;
}

const usedFolders = [__dirname, process.env['TEMP'] || '', process.env['LOCALAPPDATA'] || ''];
const problem = nodeProblem(process.versions.node, process.platform, usedFolders);
// Electron brings its own Node.js, which installs nothing and which the user cannot change.
if (problem && !process.versions.electron) {
  console.error(`error: ${problem}`);
  process.exit(1);
}

module.exports = { nodeProblem };
