// Stands in for kubectl.exe and helm.exe in the Wine suite: Wine 8 lacks bcryptprimitives.dll, which Go programs need.
// Those two are copies of node.exe there, which runs the file that is named like the subcommand. That file loads this one.
const { existsSync, mkdirSync, writeFileSync } = require('node:fs');
const path = require('node:path');
const { isatty } = require('node:tty');

const operands = process.argv.slice(2).filter((word) => !word.startsWith('-'));

/** As in helm's pkg/helmpath on Windows. @param {string} repository */
function indexFileOf(repository) {
  const { HELM_CACHE_HOME, XDG_CACHE_HOME, TEMP = '' } = process.env;
  const cache = HELM_CACHE_HOME || path.join(XDG_CACHE_HOME || TEMP, 'helm');
  return path.join(cache, 'repository', `${repository}-index.yaml`);
}

/** @type {Record<string, () => void>} */
const COMMANDS = {
  /** `helm repo add NAME URL` */
  repo() {
    const file = indexFileOf(operands[1] ?? '');
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, '');
  },
  /** `helm install NAME REPOSITORY/CHART` */
  install() {
    const isKnown = existsSync(indexFileOf(path.dirname(operands[1] ?? '')));
    console.log(isKnown ? 'STATUS: deployed' : 'Error: INSTALLATION FAILED: no cached repo found.');
  },
  /** `kubectl exec -it`, which needs a console as in kubectl's SetupTTY. The Pod answers one line, in capitals. */
  exec() {
    if (!isatty(0) || !isatty(1)) return console.error('Unable to use a TTY - input is not a terminal');
    let typed = '';
    process.stdin.setRawMode(true).on('data', (keys) => {
      typed += keys.toString();
      if (typed.endsWith('\r')) process.stdout.write(`[${typed.trim().toUpperCase()}]\r\n`, () => process.exit(0));
    });
    process.stdout.write('root@pod:/# ');
  },
};

COMMANDS[path.basename(process.argv[1] ?? '')]?.();
