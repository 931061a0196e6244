// Loading this file ends the process if its Node.js cannot run Orrery. It needs no package and no recent syntax, and the
// README's commands preload it, because Ubuntu 22.04's Node.js 12 cannot even parse the other scripts.
const OLDEST_MAJOR = 26;
const INSTALL = 'Install the LTS version from https://nodejs.org, open a new terminal and run this again.';

/**
 * @param {string} version such as 18.19.1
 * @returns {string | undefined} what is wrong, and the cure
 */
function nodeProblem(version) {
  if (Number.parseInt(version, 10) >= OLDEST_MAJOR) return undefined;
  return `Orrery needs Node.js ${OLDEST_MAJOR} or later, and this is ${version}.\n${INSTALL}`;
}

const problem = nodeProblem(process.versions.node);
// Electron brings its own Node.js, which installs nothing and which the user cannot change.
if (problem && !process.versions.electron) {
  console.error(`error: ${problem}`);
  process.exit(1);
}

module.exports = { nodeProblem };
