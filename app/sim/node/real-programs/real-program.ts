import type { FileCopy, Login, RealProgramName, RunningProgram } from '../../../base/real-programs/protocol.ts';
import { CommandNotFound, type Process, type Program } from '../../linux/processes/process.ts';
import type { ApiAccess } from '../../machinery/network/api-endpoint.ts';
import { copyBack } from './file-copies.ts';
import { parseCommandLine } from './command-line.ts';
import { kubectlDiff } from './kubectl-diff.ts';
import { isDiff, planCompletion, planRun, type Place, type Plan } from './plan.ts';
import { CommandError, outsideLogin } from './refusal.ts';

const ERROR_PREFIX = { kubectl: 'error', helm: 'Error' };
const CONNECTION_LOST = 255;

/** kubectl or helm on a node. The terminal's side of the login runs the bundled program; this process stands for it. */
export function realProgram(program: RealProgramName, api: ApiAccess): Program {
  return async (process) => {
    const { login, terminal, world, cwd, env } = process;
    if (!login) throw outsideLogin(program);
    const [first, ...rest] = process.argv.slice(1);
    if (first === 'completion') return explainCompletion(process, program);
    const isOnTerminal = !process.background && process.stdin === terminal?.input && process.stdout === terminal.output;
    const chartRepository = program === 'helm' ? await login.chartRepository() : undefined;
    const place: Place = {
      chartRepository,
      files: world.files,
      cwd,
      env,
      endpoints: api.addresses,
      cluster: (endpoint) => api.realUrl(endpoint, login.server),
      isOnTerminal,
    };
    try {
      const typed = first === '__complete' ? undefined : parseCommandLine(program, process.argv.slice(1));
      if (typed && isDiff(typed)) return await kubectlDiff(process, typed);
      const plan =
        first === '__complete' ? planCompletion(program, rest, place) : planRun(program, process.argv.slice(1), place);
      return plan ? await run(process, login, plan) : 1;
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      process.error(`${ERROR_PREFIX[program]}: ${error.message}\n`);
      return 1;
    }
  };
}

/** The real script needs more of bash than the node's shell has. */
function explainCompletion(process: Process, program: RealProgramName): number {
  process.print(`# On a simulated node, Tab already completes ${program} commands.\n`);
  return 0;
}

async function run(process: Process, login: Login, plan: Plan): Promise<number> {
  const { command, request, route, outputFile } = plan;
  const output: Buffer[] = [];
  const running = login.run(request);
  void process.exited.then(() => running.send({ type: 'kill' }));
  for await (const event of running.events) {
    if (process.ended) break;
    switch (event.type) {
      case 'stdout':
      case 'stderr': {
        const bytes = Buffer.from(event.data, 'base64');
        const isMessage = event.type === 'stderr' || command === 'cluster-info';
        const shown = isMessage ? Buffer.from(route.reword(bytes.toString('latin1')), 'latin1') : bytes;
        if (event.type === 'stderr') process.stderr.write(shown);
        else if (outputFile === undefined) process.print(shown);
        else {
          process.retain(shown.length);
          output.push(shown);
        }
        await process[event.type].drained?.();
        running.send({ type: 'continue' });
        break;
      }
      case 'wants-input':
        void process.contain(forwardInput(process, running));
        break;
      case 'edit':
        running.send({ type: 'edited', ...(await edit(process, event.file)) });
        break;
      case 'exit': {
        const written = [...event.written];
        if (outputFile !== undefined && event.code === 0)
          written.push({ path: outputFile, data: Buffer.concat(output).toString('base64') });
        const problems = copyBack(process.world.files, written);
        if (problems.length > 0) throw new CommandError(problems.join('\n'));
        return event.code;
      }
    }
  }
  return CONNECTION_LOST;
}

/** One chunk: the terminal's side asks again when the program has taken it. */
async function forwardInput(process: Process, running: RunningProgram): Promise<void> {
  const chunk = await process.stdin.read();
  // The read outlived the program, so these keys are for the shell.
  if (process.ended && chunk) return process.stdin.unread?.(chunk);
  running.send({ type: 'stdin', data: chunk && Buffer.from(chunk).toString('base64') });
}

/** Opens kubectl's temporary file in the node's editor. */
async function edit(process: Process, file: FileCopy): Promise<{ data: string; code: number }> {
  const { world, env, cwd, stdin, stdout, stderr, tty } = process;
  copyBack(world.files, [file]);
  const editor = (env['KUBE_EDITOR'] || env['EDITOR'] || 'vi').trim().split(/\s+/);
  try {
    const code = await world.spawn([...editor, file.path], { env, cwd, stdin, stdout, stderr, tty, parent: process })
      .exited;
    return { code, data: Buffer.from(world.files.read(file.path)).toString('base64') };
  } catch (error) {
    throw error instanceof CommandNotFound
      ? new CommandError(`unable to launch the editor "${editor.join(' ')}"`)
      : error;
  } finally {
    // kubectl keeps the file when the change is refused. It then comes back with the other written files.
    if (world.files.isFile(file.path)) world.files.removeFile(file.path);
  }
}
