import { baseOf, FileError, join } from '../../linux/filesystem/filesystem.ts';
import { normalize } from '../../linux/filesystem/path.ts';
import type { Process } from '../../linux/processes/process.ts';
import { openUnlessRepeated } from '../../linux/processes/repeated-start.ts';
import { agrees, guarded, lastOf, missing, there } from './file-operation.ts';
import { isBusybox, isDirectory, resolvePath, toolName } from './input.ts';
import { tool } from './options.ts';

/** Both as the user would write them. */
interface Pair {
  readonly from: string;
  readonly to: string;
}

interface CopyFlags {
  readonly recursive: boolean;
  readonly preserve: boolean;
  readonly noDereference: boolean;
  /** `-i` asks, and `-n` keeps what is there. */
  readonly onConflict?: string | undefined;
  readonly onlyNewer?: boolean;
  readonly isVerbose?: boolean;
}

function complain(process: Process, coreutils: string, busybox = coreutils): number {
  process.error(`${toolName(process)}: ${isBusybox(process) ? busybox : coreutils}\n`);
  return 1;
}

/** Runs `action` for each source that exists and is not its own destination. */
async function forEachPair(
  process: Process,
  operands: readonly string[],
  busyboxVerb: string,
  action: (pair: Pair) => Promise<number>,
): Promise<number> {
  const target = operands.at(-1);
  if (target === undefined) return missing(process, 'missing file operand');
  if (operands.length === 1) return missing(process, `missing destination file operand after '${target}'`);
  const isInto = isDirectory(process, resolvePath(process, target));
  if (operands.length > 2 && !isInto) {
    const reason = there(process, resolvePath(process, target)) ? 'Not a directory' : 'No such file or directory';
    return complain(process, `target '${target}': ${reason}`, `target '${target}' is not a directory`);
  }
  let status = 0;
  for (const from of operands.slice(0, -1)) {
    // `cp -r folder/. target` copies the folder's contents.
    const to = isInto ? join(target, /(^|\/)\.\/*$/.test(from) ? '.' : baseOf(from)) : target;
    const absent = `'${from}': No such file or directory`;
    status |= there(process, resolvePath(process, from))
      ? await action({ from, to })
      : complain(process, `cannot stat ${absent}`, `can't ${busyboxVerb} ${absent}`);
  }
  return status;
}

async function mayReplace(process: Process, to: string, onConflict: string | undefined): Promise<boolean> {
  if (!there(process, resolvePath(process, to))) return true;
  return onConflict === 'i' ? agrees(process, `overwrite '${to}'`) : onConflict !== 'n';
}

async function copyTree(process: Process, pair: Pair, options: CopyFlags): Promise<number> {
  const { files } = process.world;
  const [from, to] = [resolvePath(process, pair.from), resolvePath(process, pair.to)];
  const keepsLinks = options.noDereference;
  if (!keepsLinks && !files.exists(from))
    return complain(process, `cannot stat '${pair.from}': No such file or directory`);
  const stat = keepsLinks ? files.lstat(from) : files.stat(from);
  const isNew = !files.exists(to);
  const write = (action: () => void): number => {
    const what = stat.type === 'directory' ? 'directory' : 'regular file';
    const failed = guarded(
      process,
      pair.from,
      `cannot create ${what} '${pair.to}'`,
      action,
      `can't create '${pair.to}'`,
    );
    if (!failed && options.isVerbose) process.print(`'${pair.from}' -> '${pair.to}'\n`);
    return failed;
  };
  if (stat.type === 'directory' && !options.recursive)
    return complain(
      process,
      `-r not specified; omitting directory '${pair.from}'`,
      `omitting directory '${pair.from}'`,
    );
  if (normalize(from) === normalize(to) || (stat.type !== 'link' && !isNew && files.find(from) === files.find(to)))
    return complain(process, `'${pair.from}' and '${pair.to}' are the same file`);
  if (stat.type === 'directory') {
    if (normalize(to).startsWith(join(normalize(from), '')))
      return complain(process, `cannot copy a directory, '${pair.from}', into itself, '${pair.to}'`);
    if (isNew && write(() => files.makeDirectory(to))) return 1;
    let status = 0;
    for (const entry of files.list(from))
      status |= await copyTree(process, { from: join(pair.from, entry), to: join(pair.to, entry) }, options);
    if (options.preserve) files.changeMode(to, stat.mode);
    return status;
  }
  if (options.onlyNewer && !isNew && files.stat(to).mtime >= stat.mtime) return 0;
  if (!(await mayReplace(process, pair.to, options.onConflict))) return 0;
  return write(() => {
    if (stat.type === 'link') {
      if (there(process, to)) files.removeFile(to);
      files.symlink(stat.target!, to);
      return;
    }
    const bytes = files.read(from);
    openUnlessRepeated(process, to, 'truncate').write(bytes);
    if (isNew || options.preserve)
      files.changeMode(to, options.preserve ? stat.mode : stat.mode & ~files.umask & 0o777);
    if (!options.preserve) return;
    files.touch(to, stat.mtime);
    if (process.world.user.uid === 0 && process.world.capabilities.has('CHOWN'))
      files.changeOwner(to, stat.uid, stat.gid, true);
  });
}

export const cp = tool(
  'rRapdLPvuni',
  (process, { flags, rest }) => {
    const options = {
      recursive: flags.has('r') || flags.has('R') || flags.has('a'),
      preserve: flags.has('a') || flags.has('p'),
      noDereference: !flags.has('L') && ['r', 'R', 'a', 'd', 'P'].some((flag) => flags.has(flag)),
      onConflict: lastOf(flags, 'in'),
      onlyNewer: flags.has('u'),
      isVerbose: flags.has('v'),
    };
    return forEachPair(process, rest, 'stat', (pair) => copyTree(process, pair, options));
  },
  {
    recursive: 'r',
    archive: 'a',
    force: 'f',
    preserve: 'p',
    verbose: 'v',
    interactive: 'i',
    'no-clobber': 'n',
    update: 'u',
    dereference: 'L',
  },
  { harmless: 'f' },
);

async function move(process: Process, pair: Pair): Promise<number> {
  const { files } = process.world;
  const from = resolvePath(process, pair.from);
  const attempt = (action: () => void): number =>
    guarded(process, pair.from, `cannot move '${pair.from}' to '${pair.to}'`, action, `can't rename '${pair.from}'`);
  let crossesMounts = false;
  const status = attempt(() => {
    try {
      files.rename(from, resolvePath(process, pair.to));
    } catch (error) {
      if (!(error instanceof FileError) || error.code !== 'EXDEV') throw error;
      crossesMounts = true;
    }
  });
  if (!crossesMounts) return status;
  const failed = await copyTree(process, pair, { recursive: true, preserve: true, noDereference: true });
  return failed || attempt(() => files.removeTree(from));
}

export const mv = tool(
  'finv',
  (process, { flags, rest }) =>
    forEachPair(process, rest, 'rename', async (pair) => {
      if (!(await mayReplace(process, pair.to, lastOf(flags, 'fin')))) return 0;
      const status = await move(process, pair);
      if (status === 0 && flags.has('v'))
        process.print(`${isBusybox(process) ? '' : 'renamed '}'${pair.from}' -> '${pair.to}'\n`);
      return status;
    }),
  { force: 'f', interactive: 'i', 'no-clobber': 'n', verbose: 'v' },
);
