// The `lab` command of Orrery's terminals: sends its arguments to the cluster's process and prints the answer; `lab shell`
// joins this terminal to a machine of the cluster.
import { connect, type Socket } from 'node:net';
import { resolve } from 'node:path';
import { text as readAll } from 'node:stream/consumers';
import { toErrorData } from '../../base/errors/index.ts';
import { completeLab, namesAt } from './completion.ts';
import { diffCommand } from './diff.ts';
import { editCommand } from './edit.ts';
import { errorArguments } from './error-arguments.ts';
import { asksForHelp } from '../../lab-server/help-request.ts';
import type { LabAnswer } from '../../lab-server/lab-command.ts';
import { parseSshArguments } from '../../base/ssh/ssh-arguments.ts';
import { joinShell } from './join-shell.ts';
import { commandOf, runProgram } from './run.ts';
import { scpCommand, scpNamesNode } from './scp.ts';
import { namesNode } from './ssh.ts';
import { onWindowsCtrlC } from './windows-console.ts';

/** The usage comes with the commands' code, which most calls do not need. */
const loadUsage = () => import('../../lab-server/usage.ts');

const argv = process.argv.slice(2);
if (argv[0] === 'edit' && !asksForHelp(argv)) process.exit(await editCommand(argv.slice(1), process.env));
if (argv[0] === '__complete') {
  const { USAGE } = await loadUsage();
  const words = await completeLab(argv[1] ?? '', USAGE, namesAt(process.env['ORRERY_SOCKET']));
  await new Promise(() => process.stdout.write(words.map((word) => `${word}\n`).join(''), () => process.exit(0)));
}
if (argv[0] === '__diff') {
  const { code, output } = diffCommand(argv.slice(1));
  await new Promise(() => (code === 2 ? process.stderr : process.stdout).write(output, () => process.exit(code)));
}
// These serve the terminal's ssh and scp wrappers.
if (argv[0] === '__scp-names-node')
  process.exit((await scpNamesNode(argv.slice(1), process.env['ORRERY_SOCKET'])) ? 0 : 1);
if (argv[0] === '__scp') process.exit(await scpCommand(argv.slice(1), process.env['ORRERY_SOCKET']));
if (argv[0] === '__names-node') process.exit((await namesNode(argv.slice(1), process.env['ORRERY_SOCKET'])) ? 0 : 1);
const ssh = argv[0] === '__ssh' ? parseSshArguments(argv.slice(1)) : undefined;
if (ssh?.unsupported) {
  const message = `ssh ${ssh.unsupported} is not simulated for the cluster's nodes. Use: ssh NODE [COMMAND]\n`;
  await new Promise(() => process.stderr.write(message, () => process.exit(255)));
}
if (ssh) {
  // Without a command, piped input is the script to run.
  const command = ssh.command ?? (process.stdin.isTTY ? undefined : `${await readAll(process.stdin)}\n`);
  argv.splice(0, argv.length, 'shell', ssh.host, ...(command ? ['-c', command] : []));
}
// Files are meant from here, not from where the cluster's process is.
if (argv[0] === 'snapshot' && (argv[1] === 'export' || argv[1] === 'open') && argv[2] !== undefined)
  argv[2] = resolve(argv[2]);
if (argv[0] === 'image' && argv[1] === 'build') argv.splice(2, 0, `--cwd=${process.cwd()}`);
if (argv[0] === 'error') argv.splice(0, argv.length, ...(await errorArguments(argv)));
const program = argv[0] === 'run' && !asksForHelp(argv) ? commandOf(argv.slice(1)) : undefined;
if (typeof program === 'string')
  await new Promise(() => process.stderr.write(`lab: ${program}\n`, () => process.exit(2)));
const address = process.env['ORRERY_SOCKET'] || (await socketFromKubeconfig());
if (argv[0] === 'pipeline' && !asksForHelp(argv)) {
  const { runPipeline } = await import('./pipeline/run-pipeline.ts');
  process.exit(await runPipeline(argv.slice(1), connectToCluster));
}
if (Array.isArray(program)) runProgram(connectToCluster, program);
else ask(connectToCluster());

function connectToCluster(): Socket {
  return connect(address)
    .setEncoding('utf8')
    .on('error', () => {
      process.stderr.write('lab: the cluster does not answer. Is Orrery running?\n');
      process.exit(1);
    });
}

function ask(socket: Socket): void {
  socket.write(`${JSON.stringify(argv)}\n`);
  if (argv[0] !== 'shell') return printAnswer(socket);
  joinShell(socket, {
    isCommand: argv.includes('-c'),
    dropsCarriageReturns: ssh !== undefined && !process.stdout.isTTY,
  });
}

/** Outside the app's terminals, KUBECONFIG names the cluster. */
async function socketFromKubeconfig(): Promise<string> {
  if (asksForHelp(argv)) {
    const { helpFor } = await loadUsage();
    return new Promise(() => process.stdout.write(helpFor(argv), () => process.exit(0)));
  }
  try {
    const { findClusterSocket } = await import('../../lab-server/find-cluster.ts');
    return await findClusterSocket(process.env['KUBECONFIG']);
  } catch (error) {
    const { message, remedy = '' } = toErrorData(error);
    return new Promise(() => process.stderr.write(`lab: ${message}\n${remedy}\n`, () => process.exit(1)));
  }
}

function printAnswer(from: Socket): void {
  let text = '';
  let hasProgress = false;
  const showProgress = (line: string): void => {
    // Only in a long command: reading keys would swallow what is typed ahead of the next prompt.
    if (!hasProgress) onWindowsCtrlC(() => process.exit(130));
    hasProgress = true;
    if (process.stderr.isTTY) process.stderr.write(`\r\x1b[K${line}`);
  };
  from.on('data', (chunk: string) => {
    text += chunk;
    while (text.startsWith('{"progress":') && text.includes('\n')) {
      const end = text.indexOf('\n');
      showProgress((JSON.parse(text.slice(0, end)) as { progress: string }).progress);
      text = text.slice(end + 1);
    }
  });
  from.on('end', () => {
    if (hasProgress) showProgress('');
    if (text === '')
      return void process.stderr.write('lab: the cluster closed before it answered.\n', () => process.exit(1));
    const { code, output, notices } = JSON.parse(text) as LabAnswer;
    if (notices) process.stderr.write(notices);
    (code === 0 ? process.stdout : process.stderr).write(withStatusLast(output), () => process.exit(code));
  });
}

/** In a terminal, a page pushes its HTTP status off the screen. A pipe gets the answer as it is. */
function withStatusLast(output: string): string {
  const [status, ...page] = output.trimEnd().split('\n');
  const isPage = argv[0] === 'http' && !argv.includes('--trace') && status?.startsWith('HTTP ') && page.length > 4;
  return isPage && process.stdout.isTTY ? `${page.join('\n')}\n\n${status}\n` : output;
}
