import { unixTime } from '../dates.ts';
import { CommandNotFound, ProcessExit, type Process, type Program } from '../../linux/processes/process.ts';
import { SIGNAL_NUMBERS, signalName, type Signal } from '../../linux/processes/signals.ts';
import { userName } from './accounts.ts';
import { isBusybox, quoted, toolName, chunksOf } from './input.ts';
import { durationOf } from './duration.ts';
import { noOptions, onlyOptions, tool, type Options } from './options.ts';
import { misused } from './usage.ts';
import { BoundedRegExp } from '../patterns/bounded-regexp.ts';
import { notSimulatedOption } from './real-flags.ts';
import { shownTime } from '../../linux/processes/login-time.ts';

/** Programs that start, list, wait for and end others. */
const all = (process: Process): Process[] =>
  [...process.world.pids.processes].sort(([a], [b]) => a - b).map(([, item]) => item);
const pidIn = (process: Process, item: Process): number => process.world.pids.pidOf(item);
const parentIn = (process: Process, item: Process): number => process.world.pids.parentPidOf(item);
/** By the viewer's own /etc/passwd. */
const owner = (viewer: Process, { world: { user } }: Process): string =>
  userName(viewer.world.files, user.uid) ?? String(user.uid);
const commandLine = ({ argv }: Process): string => argv.join(' ');
const clockTime = (milliseconds: number): string =>
  `${Math.floor(milliseconds / 60_000)}:${String(Math.floor(milliseconds / 1000) % 60).padStart(2, '0')}`;
const longTime = (milliseconds: number): string =>
  `00:${String(Math.floor(milliseconds / 60_000)).padStart(2, '0')}:${String(Math.floor(milliseconds / 1000) % 60).padStart(2, '0')}`;

/** `ps aux` is read as `ps -aux`. */
const ps: Program = (process) => {
  if (/^[a-z]/i.test(process.argv[1] ?? '')) process.argv = process.argv.with(1, `-${process.argv[1]!}`);
  return listProcesses(process);
};

const listProcesses = tool('aAexufo:p:C:', printProcesses, { pid: 'p', 'no-headers': 'no-headers' }, { harmless: 'w' });

function printProcesses(process: Process, { flags, values, rest }: Options): number {
  if (rest.length > 0) throw notSimulatedOption(process, rest[0]!);
  const [pids = [], names = [], fields = []] = ['p', 'C', 'o'].map((name) =>
    values(name).flatMap((list) => list.split(',')),
  );
  const isSelective = pids.length + names.length > 0;
  const listsAll =
    isBusybox(process) || ['a', 'A', 'e', 'x', 'u', 'f'].some((flag) => flags.has(flag)) || fields.length > 0;
  const shown = all(process).filter((item) =>
    isSelective
      ? pids.includes(String(pidIn(process, item))) || names.includes(item.name)
      : listsAll || item === process || item === process.parent,
  );
  const head = (text: string): void => void (flags.has('no-headers') || process.print(text));
  const status = shown.length > 0 ? 0 : 1;
  if (fields.length > 0) return custom(process, fields, shown, head) || status;
  if (isBusybox(process)) {
    head('PID   USER     TIME  COMMAND\n');
    for (const item of shown)
      process.print(
        `${String(pidIn(process, item)).padStart(5)} ${owner(process, item).padEnd(8).slice(0, 8)} ${clockTime(item.cpuMs).padStart(5)} ${commandLine(item)}\n`,
      );
    return 0;
  }
  if (flags.has('u')) {
    const total = process.world.machine.memoryBytes;
    head('USER         PID %CPU %MEM    VSZ   RSS TTY      STAT START   TIME COMMAND\n');
    for (const item of shown)
      process.print(
        `${owner(process, item).padEnd(8)} ${String(pidIn(process, item)).padStart(7)} ${(0).toFixed(1).padStart(4)} ${((item.memoryBytes / total) * 100).toFixed(1).padStart(4)} ${String(Math.floor(item.memoryBytes / 512)).padStart(6)} ${String(Math.floor(item.memoryBytes / 1024)).padStart(5)} ${(item.tty ? 'pts/0' : '?').padEnd(8)} ${(pidIn(process, item) === 1 ? 'Ss' : item === process ? 'R+' : item.isStopped ? 'T' : 'S').padEnd(4)} ${unixTime(shownTime(process, item.startedAt)).slice(0, 5)} ${clockTime(item.cpuMs).padStart(6)} ${commandLine(item)}\n`,
      );
    return status;
  }
  if (flags.has('f')) {
    head('UID          PID    PPID  C STIME TTY          TIME CMD\n');
    for (const item of shown)
      process.print(
        `${owner(process, item).padEnd(8)} ${String(pidIn(process, item)).padStart(7)} ${String(parentIn(process, item)).padStart(7)}  0 ${unixTime(shownTime(process, item.startedAt)).slice(0, 5)} ${(item.tty ? 'pts/0' : '?').padEnd(8)} ${longTime(item.cpuMs)} ${commandLine(item)}\n`,
      );
    return status;
  }
  head('    PID TTY          TIME CMD\n');
  for (const item of shown)
    process.print(
      `${String(pidIn(process, item)).padStart(7)} ${(item.tty ? 'pts/0' : '?').padEnd(8)} ${longTime(item.cpuMs)} ${(item.argv[0] ?? '').split('/').pop()}\n`,
    );
  return status;
}

/** Name, head, width and, for numbers, on which side the room is. models busybox procps/ps.c: out_spec */
const BUSYBOX_COLUMNS: Readonly<Record<string, readonly [head: string, width: number, isNumber?: boolean]>> = {
  user: ['USER', 8],
  comm: ['COMMAND', 16],
  args: ['COMMAND', 0],
  pid: ['PID', 5, true],
  ppid: ['PPID', 5, true],
  etime: ['ELAPSED', 7],
  time: ['TIME', 5],
  tty: ['TT', 6],
  vsz: ['VSZ', 4, true],
  stat: ['STAT', 4],
  rss: ['RSS', 4, true],
};

/** The last column is as wide as what it says. */
function busyboxLine(names: readonly string[], cells: readonly string[], isHead = false): string {
  const padded = cells.map((cell, index) => {
    const [, width, isNumber] = BUSYBOX_COLUMNS[names[index]!]!;
    const own = isNumber && !isHead ? cell.padStart(width) : cell;
    return index === cells.length - 1 ? own : own.padEnd(width);
  });
  return `${padded.join(' ')}\n`;
}

function custom(
  process: Process,
  fields: readonly string[],
  shown: readonly Process[],
  head: (text: string) => void,
): number {
  const columns: Record<string, [string, (item: Process) => string]> = {
    pid: ['PID', (item) => String(pidIn(process, item))],
    ppid: ['PPID', (item) => String(parentIn(process, item))],
    user: ['USER', (item) => owner(process, item)],
    uid: ['UID', (item) => String(item.world.user.uid)],
    args: ['COMMAND', commandLine],
    cmd: ['CMD', commandLine],
    command: ['COMMAND', commandLine],
    comm: ['COMMAND', (item) => (item.argv[0] ?? '').split('/').pop()!],
    time: ['TIME', (item) => clockTime(item.cpuMs)],
    rss: ['RSS', (item) => String(Math.floor(item.memoryBytes / 1024))],
    vsz: ['VSZ', (item) => String(Math.floor(item.memoryBytes / 512))],
    stat: ['STAT', (item) => (item.isStopped ? 'T' : 'S')],
    tty: ['TTY', () => '?'],
    etime: ['ELAPSED', (item) => clockTime(item.world.clock.now() - item.startedAt)],
  };
  const names = fields.map((name) => name.replace(/=.*/, ''));
  // `-o pid=` has no heading.
  const hasHead = !fields.every((name) => name.endsWith('='));
  const unknown = names.find((name) => !columns[name] || (isBusybox(process) && !BUSYBOX_COLUMNS[name]));
  if (
    unknown !== undefined &&
    /^(%cpu|%mem|pcpu|pmem|group|gid|pgid|nice|ni|sid|l?start|etimes|state|label|[er]user)$/.test(unknown)
  )
    throw notSimulatedOption(process, `-o ${unknown}`);
  if (unknown !== undefined) {
    process.error(
      isBusybox(process)
        ? `ps: bad -o argument '${unknown}', supported arguments: user,group,comm,args,pid,ppid,pgid,etime,nice,rgroup,ruser,time,tty,vsz,sid,stat,rss\n`
        : `error: unknown user-defined format specifier "${unknown}"\n`,
    );
    return 1;
  }
  if (isBusybox(process)) {
    if (hasHead)
      head(
        busyboxLine(
          names,
          names.map((name) => BUSYBOX_COLUMNS[name]![0]),
          true,
        ),
      );
    for (const item of shown)
      process.print(
        busyboxLine(
          names,
          names.map((name) => (name === 'comm' ? item.name : columns[name]![1](item))),
        ),
      );
    return 0;
  }
  const rows = [
    names.map((name) => columns[name]![0]),
    ...shown.map((item) => names.map((name) => columns[name]![1](item))),
  ];
  const widths = names.map((_, index) => Math.max(...rows.map((row) => row[index]!.length)));
  for (const row of rows.slice(hasHead ? 0 : 1))
    (row === rows[0] ? head : (text: string) => process.print(text))(
      `${row.map((cell, index) => (index === row.length - 1 ? cell : /^\d/.test(rows[1]?.[index] ?? '') ? cell.padStart(Math.max(7, widths[index]!)) : cell.padEnd(widths[index]!))).join(' ')}\n`,
    );
  return 0;
}

const top: Program = async (process) => {
  const args = process.argv.slice(1).join(' ');
  const isBatch = /-\w*b/.test(args);
  const rounds = Number(/n\s*(\d+)/.exec(args)?.[1] ?? (isBatch || !process.tty ? (isBatch ? Infinity : 1) : Infinity));
  const delay = Number(/d\s*([\d.]+)/.exec(args)?.[1] ?? (isBusybox(process) ? 5 : 3));
  if (!isBusybox(process) && !process.tty && !isBatch) {
    process.error('top: failed tty get\n');
    return 1;
  }
  let before = new Map(all(process).map((item) => [pidIn(process, item), item.cpuMs]));
  let at = process.world.clock.now() - 1_000;
  const stop = new Promise<'q'>(
    (resolve) =>
      void process.contain(
        (async () => {
          if (!process.terminal || rounds !== Infinity) return;
          process.terminal.mode = 'raw';
          for await (const chunk of chunksOf(process, process.stdin))
            if (/[q\u0003]/.test(new TextDecoder().decode(chunk))) return resolve('q');
        })(),
      ),
  );
  for (let round = 0; round < rounds; round++) {
    const now = process.world.clock.now();
    const rates = new Map(
      all(process).map((item) => [
        pidIn(process, item),
        ((item.cpuMs - (before.get(pidIn(process, item)) ?? 0)) / Math.max(1, now - at)) * 100,
      ]),
    );
    if (!isBatch && process.tty) process.print('\u001b[H\u001b[J');
    const screen = topScreen(process, rates);
    // On a terminal there is room for so much.
    await process.write(
      !isBatch && process.terminal
        ? screen
            .split('\n')
            .slice(0, process.terminal.size.rows - 1)
            .map((line) => `${line.slice(0, process.terminal!.size.columns)}\n`)
            .join('')
        : screen,
    );
    before = new Map(all(process).map((item) => [pidIn(process, item), item.cpuMs]));
    at = now;
    if (round + 1 === rounds) return 0;
    if ((await Promise.race([process.sleep(delay * 1000).then(() => undefined), stop])) !== 'q') continue;
    if (process.terminal) process.terminal.mode = 'cooked';
    process.print('\n');
    return 0;
  }
  return 0;
};

function topScreen(process: Process, rates: ReadonlyMap<number, number>): string {
  const { machine, clock } = process.world;
  const kilobytes = Math.floor(machine.memoryBytes / 1024);
  const [used, free] = [Math.floor(kilobytes * 0.48), Math.floor(kilobytes * 0.52)];
  const items = all(process).sort(
    (a, b) => (rates.get(b.pid) ?? 0) - (rates.get(a.pid) ?? 0) || pidIn(process, a) - pidIn(process, b),
  );
  if (isBusybox(process)) {
    const percent = (item: Process): string =>
      String(Math.round((rates.get(pidIn(process, item)) ?? 0) / machine.cpus)).padStart(3);
    return `Mem: ${used}K used, ${free}K free, 2164K shrd, ${Math.floor(kilobytes * 0.02)}K buff, ${Math.floor(kilobytes * 0.28)}K cached\nCPU:   2% usr   1% sys   0% nic  96% idle   0% io   0% irq   0% sirq\nLoad average: 0.15 0.22 0.18 1/412 ${process.pid}\n  PID  PPID USER     STAT   VSZ %VSZ CPU %CPU COMMAND\n${items.map((item) => `${String(pidIn(process, item)).padStart(5)} ${String(parentIn(process, item)).padStart(5)} ${owner(process, item).padEnd(8)} ${(item === process ? 'R' : 'S').padEnd(4)} ${String(Math.floor(item.memoryBytes / 512)).padStart(5)}   0%   0 ${percent(item)}% ${commandLine(item)}\n`).join('')}`;
  }
  const uptime = clock.now() - machine.bootedAt;
  return `top - ${unixTime(shownTime(process))} up ${Math.floor(uptime / 60_000)} min,  0 users,  load average: 0.15, 0.22, 0.18\nTasks: ${String(items.length).padStart(3)} total,   1 running, ${String(items.length - 1).padStart(3)} sleeping,   0 stopped,   0 zombie\n%Cpu(s):  2.0 us,  1.0 sy,  0.0 ni, 97.0 id,  0.0 wa,  0.0 hi,  0.0 si,  0.0 st \nMiB Mem : ${(kilobytes / 1024).toFixed(1).padStart(8)} total, ${(free / 1024).toFixed(1).padStart(8)} free, ${(used / 1024).toFixed(1).padStart(8)} used, ${((kilobytes * 0.3) / 1024).toFixed(1).padStart(8)} buff/cache     \nMiB Swap:      0.0 total,      0.0 free,      0.0 used. ${((kilobytes * 0.81) / 1024).toFixed(1).padStart(8)} avail Mem \n\n    PID USER      PR  NI    VIRT    RES    SHR S  %CPU  %MEM     TIME+ COMMAND\n${items.map((item) => `${String(pidIn(process, item)).padStart(7)} ${owner(process, item).padEnd(8)}  20   0 ${String(Math.floor(item.memoryBytes / 512)).padStart(7)} ${String(Math.floor(item.memoryBytes / 1024)).padStart(6)} ${String(Math.floor(item.memoryBytes / 2048)).padStart(6)} ${item === process ? 'R' : 'S'} ${(rates.get(pidIn(process, item)) ?? 0).toFixed(1).padStart(5)} ${((item.memoryBytes / machine.memoryBytes) * 100).toFixed(1).padStart(5)} ${`${clockTime(item.cpuMs)}.${String(Math.floor((item.cpuMs % 1000) / 10)).padStart(2, '0')}`.padStart(9)} ${item.name}\n`).join('')}`;
}

const matching = (process: Process, name: string, full: boolean): Process[] =>
  all(process).filter((item) => item !== process && new BoundedRegExp(name).test(full ? commandLine(item) : item.name));

function listed(process: Process, names: readonly string[], exact: boolean, full = false): Process[] {
  return names.flatMap((name) =>
    exact ? all(process).filter((item) => item.name === name) : matching(process, name, full),
  );
}

const pidof: Program = (process) => {
  const found = listed(
    process,
    process.argv.slice(1).filter((arg) => !arg.startsWith('-')),
    true,
  );
  if (found.length === 0) return 1;
  process.print(
    `${found
      .map((item) => pidIn(process, item))
      .reverse()
      .slice(0, process.argv.includes('-s') ? 1 : undefined)
      .join(' ')}\n`,
  );
  return 0;
};

const pgrep: Program = (process) => {
  const args = process.argv.slice(1);
  const found = listed(
    process,
    args.filter((arg) => !arg.startsWith('-')),
    args.includes('-x'),
    args.some((arg) => /^-\w*f/.test(arg)),
  );
  const shown = args.includes('-o') ? found.slice(0, 1) : args.includes('-n') ? found.slice(-1) : found;
  const has = (letter: string): boolean => args.some((arg) => arg.startsWith('-') && arg.includes(letter));
  // busybox has the arguments only where it looks at them.
  const showsAll = has('a') && (has('f') || !isBusybox(process));
  if (has('c')) process.print(`${shown.length}\n`);
  for (const item of has('c') ? [] : shown)
    process.print(
      `${pidIn(process, item)}${showsAll ? ` ${commandLine(item)}` : has('l') || has('a') ? ` ${item.name}` : ''}\n`,
    );
  return found.length > 0 ? 0 : 1;
};

/** pkill and killall. */
function killer(exact: boolean): Program {
  return (process) => {
    const args = process.argv.slice(1);
    let signal: Signal = 'SIGTERM';
    const names: string[] = [];
    for (const [index, arg] of args.entries()) {
      const found =
        args[index - 1] === '-s' ? signalName(arg) : arg.startsWith('-') ? signalName(arg.slice(1)) : undefined;
      if (found) signal = found;
      else if (!arg.startsWith('-')) names.push(arg);
    }
    const found = listed(process, names, exact || args.includes('-x'), args.includes('-f'));
    for (const item of found) item.kill(signal, item.world.pids !== process.world.pids);
    if (found.length === 0 && exact)
      process.error(`${toolName(process)}: ${names[0]}: no process ${isBusybox(process) ? 'killed' : 'found'}\n`);
    return found.length > 0 ? 0 : 1;
  };
}

const kill: Program = (process) => {
  let signal: Signal = 'SIGTERM';
  let status = 0;
  const args = process.argv.slice(1);
  const listed = args[0] === '-l' && args[1] !== undefined ? signalName(args[1]) : undefined;
  if (listed)
    return (process.print(`${/^\d/.test(args[1]!) ? listed.replace('SIG', '') : SIGNAL_NUMBERS[listed]}\n`), 0);
  if (args[0] === '-l')
    return (
      process.print(
        `${Object.keys(SIGNAL_NUMBERS)
          .map((name) => name.replace('SIG', ''))
          .join('\n')}\n`,
      ),
      0
    );
  for (let i = 0; i < args.length; i++) {
    const arg = args[i]!;
    if (arg.startsWith('-') && i === 0) {
      const found = signalName(arg === '-s' ? args[++i]! : arg.slice(1));
      if (!found && arg !== '-0') {
        process.error(`kill: bad signal name '${arg.slice(1)}'\n`);
        return 1;
      }
      signal = found ?? 'SIGCONT';
      continue;
    }
    const target = process.world.pids.processes.get(Number(arg));
    if (target) target.kill(signal, target.world.pids !== process.world.pids);
    else {
      process.error(
        isBusybox(process) ? `kill: can't kill pid ${arg}: No such process\n` : `kill: (${arg}): No such process\n`,
      );
      status = 1;
    }
  }
  return status;
};

/** Runs the rest of the arguments as a program. Returns its status, or 127 and 126. */
export async function runRest(
  process: Process,
  words: readonly string[],
  extra: { env?: Record<string, string>; onStart?: (child: Process) => void } = {},
): Promise<number> {
  const { world, cwd, stdin, stdout, stderr, tty } = process;
  // What the caller did not take as its option is no command either.
  if (words[0]?.startsWith('-')) throw notSimulatedOption(process, words[0]);
  try {
    const child = world.spawn(words, {
      env: extra.env ?? process.env,
      cwd,
      stdin,
      stdout,
      stderr,
      parent: process,
      tty,
    });
    extra.onStart?.(child);
    return await child.exited;
  } catch (error) {
    return cannotRun(process, error);
  }
}

/** Says why a program cannot be run; 126 or 127. Throws what is no {@link CommandNotFound}. */
function cannotRun(process: Process, error: unknown): number {
  if (!(error instanceof CommandNotFound)) throw error;
  process.error(
    isBusybox(process)
      ? `${toolName(process)}: can't execute '${error.command}': ${error.isDenied ? 'Permission denied' : 'No such file or directory'}\n`
      : `${toolName(process)}: ${toolName(process) === 'nohup' || toolName(process) === 'timeout' ? 'failed to run command ' : ''}${quoted(process, error.command.replaceAll('\r', '\\r'))}: ${error.isDenied ? 'Permission denied' : 'No such file or directory'}\n`,
  );
  return error.isDenied ? 126 : 127;
}

const timeout = tool(
  'k:s:',
  async (process, { value, rest: [limit, ...words] }) => {
    if (limit === undefined || words.length === 0) {
      misused(process, 'missing operand');
      return isBusybox(process) ? 1 : 125;
    }
    const milliseconds = durationOf(limit) * 1000;
    if (isBusybox(process))
      return becomeUntil(process, words, milliseconds, {
        signal: signalName(value('s') ?? 'TERM') ?? 'SIGTERM',
        ...(value('k') === undefined ? {} : { killAfterMs: durationOf(value('k')!) * 1000 }),
      });
    const { progress } = process;
    const hasTimedOut = (): boolean => progress.state() === 'timed-out';
    const code = await runRest(process, words, {
      onStart: (child) => {
        if (hasTimedOut()) return;
        const timer = process.world.clock.schedule(progress.restOf(milliseconds), () => {
          progress.save('timed-out');
          child.kill(signalName(value('s') ?? 'TERM') ?? 'SIGTERM');
          if (value('k') !== undefined) child.progress.setAlarm(durationOf(value('k')!) * 1000, 'SIGKILL');
        });
        void child.exited.then(() => timer.dispose());
      },
    });
    // What cannot be told to end takes its watcher along.
    if (hasTimedOut() && signalName(value('s') ?? 'TERM') === 'SIGKILL') process.kill('SIGKILL');
    return hasTimedOut() ? 124 : code;
  },
  {},
  { stopAtFirst: true },
);

/** It is the program itself that is watched, by a grandchild: as a container's first process it need not heed the signal. models busybox coreutils/timeout.c */
async function becomeUntil(
  process: Process,
  words: readonly string[],
  milliseconds: number,
  { signal, killAfterMs }: { signal: Signal; killAfterMs?: number },
): Promise<number> {
  process.progress.setAlarm(milliseconds, signal);
  if (killAfterMs !== undefined) process.progress.setAlarm(milliseconds + killAfterMs, 'SIGKILL');
  try {
    return await process.become(words, process);
  } catch (error) {
    return cannotRun(process, error);
  }
}

const time: Program = async (process) => {
  const { startedAt } = process;
  const code = await runRest(
    process,
    process.argv.slice(1).filter((arg, index) => !(index === 0 && arg === '-p')),
  );
  const milliseconds = process.world.clock.now() - startedAt;
  process.error(
    `real\t${Math.floor(milliseconds / 60_000)}m ${((milliseconds % 60_000) / 1000).toFixed(2)}s\nuser\t0m 0.00s\nsys\t0m 0.00s\n`,
  );
  return code;
};

const nohup: Program = async (process) => {
  if (process.argv.length < 2) return (misused(process, 'missing operand'), isBusybox(process) ? 1 : 125);
  process.ignoreSignal('SIGHUP');
  return runRest(process, process.argv.slice(1), { onStart: (child) => child.ignoreSignal('SIGHUP') });
};

const watch = tool(
  'n:t',
  async (process, { flags, value, rest: args }) => {
    const seconds = Math.max(0.1, Number(value('n') ?? 2));
    if (Number.isNaN(seconds)) return misused(process, `failed to parse argument: '${value('n')}'`);
    if (args.length === 0) return misused(process, 'no command');
    const pause = async (): Promise<void> => {
      await process.sleep(process.progress.restOf(seconds * 1000));
      process.progress.deadline = undefined;
    };
    if (process.progress.deadline) await pause();
    for (;;) {
      if (process.tty) process.print('\u001b[H\u001b[J');
      if (!flags.has('t'))
        process.print(
          `Every ${seconds.toFixed(1)}s: ${args.join(' ')}${' '.repeat(Math.max(1, 50 - args.join(' ').length))}${unixTime(shownTime(process))}\n\n`,
        );
      await runRest(process, ['sh', '-c', args.join(' ')]);
      await pause();
    }
  },
  { interval: 'n', 'no-title': 't' },
  { stopAtFirst: true },
);

/** env(1): shows the environment, or runs a program in a changed one. */
const env: Program = (process) => {
  const args = process.argv.slice(1);
  let variables = { ...process.env };
  while (args.length > 0) {
    if (args[0] === '-i' || args[0] === '-') variables = {};
    else if (args[0] === '-u') delete variables[args.splice(1, 1)[0]!];
    else if (args[0] === '--') {
      args.shift();
      break;
    } else if (args[0]!.startsWith('-')) throw notSimulatedOption(process, args[0]!);
    else if (!/^[A-Za-z_]\w*=/.test(args[0]!)) break;
    else variables[args[0]!.split('=')[0]!] = args[0]!.slice(args[0]!.indexOf('=') + 1);
    args.shift();
  }
  if (args.length > 0) return runRest(process, args, { env: variables });
  for (const [name, value] of Object.entries(variables)) process.print(`${name}=${value}\n`);
  return 0;
};

const printenv: Program = (process) => {
  const names = process.argv.slice(1);
  if (names.length === 0) return env(process);
  return names.reduce((status, name) => {
    if (process.env[name] === undefined) return 1;
    process.print(`${process.env[name]}\n`);
    return status;
  }, 0);
};

/** How kind each process is to others; its children are as kind. */
const niceness = new WeakMap<Process, number>();
const nicenessOf = (process: Process | undefined): number =>
  process === undefined ? 0 : (niceness.get(process) ?? nicenessOf(process.parent));

const nice: Program = (process) => {
  const [option, ...rest] = process.argv.slice(1);
  if (option === undefined) return (process.print(`${nicenessOf(process)}\n`), 0);
  const [, attached] = /^-(?:n)?(-?\d+)$/.exec(option) ?? [];
  const words = attached !== undefined ? rest : option === '-n' ? rest.slice(1) : [option, ...rest];
  const step = attached !== undefined ? Number(attached) : option === '-n' ? Number(rest[0]) : 10;
  niceness.set(process, Math.min(19, nicenessOf(process) + step));
  return runRest(process, words);
};

/** Runs its command under settings that make no difference to simulated programs. */
const passThrough = (harmless: string): Program =>
  tool('', (process, { rest }) => runRest(process, rest), {}, { stopAtFirst: true, harmless });

const sleep: Program = async (process) => {
  const args = process.argv.slice(1);
  if (args.length === 0) return misused(process, 'missing operand');
  const bad = args.find((arg) => Number.isNaN(durationOf(arg)));
  if (bad !== undefined) {
    process.error(
      isBusybox(process)
        ? `sleep: invalid number '${bad}'\n`
        : `sleep: invalid time interval '${bad}'\nTry 'sleep --help' for more information.\n`,
    );
    return 1;
  }
  const seconds = args.reduce((sum, arg) => sum + durationOf(arg), 0);
  if (!Number.isFinite(seconds) || seconds > 1e9) {
    await process.exited;
    throw new ProcessExit(137);
  }
  await process.sleep(process.progress.restOf(seconds * 1000));
  return 0;
};

export const processTools: Readonly<Record<string, Program>> = {
  timeout,
  nohup,
  env,
  printenv: noOptions(printenv),
  sleep,
  nice,
  setsid: passThrough('w'),
  stdbuf: passThrough('i:o:e:'),
  ionice: passThrough('c:n:t'),
};

/** What Debian has in the package procps, and busybox anyway. */
export const procps: Readonly<Record<string, Program>> = {
  kill,
  ps,
  top: onlyOptions(/^-[bc]*([nd][\d.]*)?$/, top),
  pidof: onlyOptions(/^-s$/, pidof),
  pgrep: onlyOptions(/^-([xon]|[aflc]+)$/, pgrep),
  pkill: onlyOptions(/^-([fx]|\d+|[A-Z]{3,}\d?)$/, killer(false)),
  killall: onlyOptions(/^-(s|\d+|[A-Z]{3,}\d?)$/, killer(true)),
  watch,
  time,
};
