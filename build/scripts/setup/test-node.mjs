/** What runs the unit tests, the hosts under test and the proofs. The pinned Electron contains the same major version. */
export const testNode = process.env['ORRERY_NODE'] || process.execPath;
