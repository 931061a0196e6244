import { openToWrite } from '../../linux/processes/authorship.ts';
import type { Process, Program } from '../../linux/processes/process.ts';
import type { FileError } from '../../linux/filesystem/filesystem.ts';
import { guarded } from './file-operation.ts';
import {
  charactersOf,
  cannotOpen,
  chunksOf,
  firstBad,
  isBusybox,
  linesFrom,
  linesOf,
  openInputs,
  readAll,
  readBytes,
  resolvePath,
  readInputs,
  toolName,
} from './input.ts';
import { noOptions, onlyOptions, tool, type Options } from './options.ts';
import { printfText } from './printf.ts';
import { busyboxUsage, misused, optionTableOf, withOptionTable } from './usage.ts';
import { billSteps } from '../../linux/processes/step-budget.ts';
import { NotSimulatedError } from '../../linux/processes/not-simulated.ts';

const plainly = (process: Process, name: string, error: FileError): string =>
  (isBusybox(process) ? cannotOpen(process, name, error) : undefined) ?? `${name}: ${error.message}`;

/** Tools that turn text into text, line by line. */
const catOf = (spec: string): Program =>
  tool(spec, async (process, { flags, rest }) => {
    const { inputs, failed } = openInputs(process, rest);
    let number = 0;
    let isFailed = failed;
    let wasEmpty = false;
    for (const { name, input } of inputs) {
      if (flags.size === 0 || (flags.size === 1 && flags.has('u'))) {
        for await (const chunk of chunksOf(process, input)) {
          await process.write(chunk);
          const waiting = process.compute(chunk.length / 200_000);
          if (waiting) await waiting;
        }
        continue;
      }
      for await (const { line, ended } of linesFrom(process, input)) {
        if (flags.has('s') && line === '' && wasEmpty) continue;
        wasEmpty = line === '';
        const visible = ['v', 'A', 'e', 't'].some((flag) => flags.has(flag))
          ? line.replace(
              /[\0-\u0008\u000a-\u001f\u007f]/g,
              (character) => `^${String.fromCharCode(character.charCodeAt(0) ^ 64)}`,
            )
          : line;
        const shown = flags.has('A') || flags.has('T') || flags.has('t') ? visible.replace(/\t/g, '^I') : visible;
        const isNumbered = flags.has('b') ? line !== '' : flags.has('n');
        await process.write(
          `${isNumbered ? `${String(++number).padStart(6)}\t` : ''}${shown}${(flags.has('A') || flags.has('e') || flags.has('E')) && ended ? '$' : ''}${ended ? '\n' : ''}`,
        );
      }
      isFailed ||= name === '';
    }
    return isFailed ? 1 : 0;
  });

const cat: Program = (process) => catOf(isBusybox(process) ? 'nvetAbu' : 'nvetEAbusT')(process);

/** `5`, `-5`, `+5`, `2k` of head and tail. */
function amount(text: string): number {
  const [, digits = '0', unit = ''] = /^[-+]?(\d+)([kKmMb]?)$/.exec(text) ?? [];
  return Number(digits) * ({ '': 1, b: 512, k: 1024, K: 1024, m: 1 << 20, M: 1 << 20 }[unit] ?? 1);
}

/** Says so if `-n` or `-c` is no number. */
function hasBadCount(process: Process, value: Options['value']): boolean {
  for (const [letter, unit] of Object.entries({ n: 'lines', c: 'bytes' })) {
    const text = value(letter);
    if (text === undefined || /^[-+]?\d+[kKmMb]?$/.test(text)) continue;
    if (/^[-+]?\d+[kKMGT]i?B?$/.test(text)) throw new NotSimulatedError('flag', `the size ${text}`, 'Use K or M.');
    process.error(`${toolName(process)}: invalid number ${isBusybox(process) ? '' : `of ${unit}: `}'${text}'\n`);
    return true;
  }
  return false;
}

/** `-5` becomes `-n 5`. */
function withCount(program: Program): Program {
  const counted: Program = (process) => {
    process.argv = process.argv.flatMap((arg, index) =>
      index > 0 && /^-\d+$/.test(arg) && !['-n', '-c'].includes(process.argv[index - 1]!)
        ? ['-n', arg.slice(1)]
        : [arg],
    );
    return program(process);
  };
  return withOptionTable(counted, optionTableOf(program));
}

const head = withCount(
  tool(
    'n:c:qv',
    async (process, { flags, value, rest }) => {
      if (hasBadCount(process, value)) return 1;
      const { inputs, failed } = openInputs(process, rest, (owner, name, error) =>
        isBusybox(owner) ? plainly(owner, name, error) : `cannot open '${name}' for reading: ${error.message}`,
      );
      const bytes = value('c');
      const text = value('n') ?? '10';
      for (const [index, { name, input }] of inputs.entries()) {
        if ((inputs.length > 1 && !flags.has('q')) || flags.has('v'))
          process.print(`${index > 0 ? '\n' : ''}==> ${name === '-' ? 'standard input' : name} <==\n`);
        if (bytes?.startsWith('-')) {
          const all = await readBytes(process, input);
          await process.write(all.subarray(0, Math.max(0, all.length - amount(bytes))));
        } else if (bytes !== undefined) {
          let left = amount(bytes);
          for await (const chunk of chunksOf(process, input)) {
            process.print(chunk.subarray(0, left));
            left -= chunk.length;
            if (left <= 0) break;
          }
        } else if (text.startsWith('-')) {
          process.print(
            linesOf(await readAll(process, input))
              .slice(0, -amount(text) || undefined)
              .map((line) => `${line}\n`)
              .join(''),
          );
        } else {
          let left = (input === process.stdin && process.progress.state<number>()) || amount(text);
          if (left === 0) continue;
          for await (const { line, ended } of linesFrom(process, input)) {
            process.print(`${line}${ended ? '\n' : ''}`);
            if (--left <= 0) break;
            if (input === process.stdin) process.progress.save(left);
          }
        }
      }
      return failed ? 1 : 0;
    },
    { lines: 'n', bytes: 'c', quiet: 'q', verbose: 'v' },
  ),
);

const tail = withCount(
  tool(
    'n:c:fFqvs:',
    async (process, { flags, value, rest }) => {
      if (hasBadCount(process, value)) return 1;
      if (process.progress.state()) return follow(process, rest, Number(value('s') ?? 1));
      const { inputs, failed } = openInputs(process, rest, (owner, name, error) =>
        isBusybox(owner) ? cannotOpen(owner, name, error) : `cannot open '${name}' for reading: ${error.message}`,
      );
      if (failed && inputs.length === 0 && isBusybox(process)) process.error('tail: no files\n');
      const isFollowing = flags.has('f') || flags.has('F');
      for (const [index, { name, input }] of inputs.entries()) {
        if ((inputs.length > 1 && !flags.has('q')) || flags.has('v'))
          process.print(`${index > 0 ? '\n' : ''}==> ${name === '-' ? 'standard input' : name} <==\n`);
        const bytes = value('c');
        const count = value('n') ?? '10';
        if (bytes !== undefined) {
          const all = await readBytes(process, input);
          await process.write(
            bytes.startsWith('+')
              ? all.subarray(Math.max(0, amount(bytes) - 1))
              : amount(bytes) === 0
                ? new Uint8Array()
                : all.subarray(-amount(bytes)),
          );
        } else {
          const lines = (await readAll(process, input)).split(/(?<=\n)/);
          const kept = count.startsWith('+')
            ? lines.slice(Math.max(0, amount(count) - 1))
            : amount(count) === 0
              ? []
              : lines.slice(-amount(count));
          process.print(kept.join(''));
        }
      }
      if (isFollowing && inputs.length > 0) await follow(process, rest, Number(value('s') ?? 1));
      return failed ? 1 : 0;
    },
    { lines: 'n', bytes: 'c', follow: 'f', quiet: 'q' },
  ),
);

/** Prints what is appended to files, looking every so many seconds. */
async function follow(process: Process, names: readonly string[], seconds: number): Promise<never> {
  const path = (name: string): string => (name.startsWith('/') ? name : `${process.cwd}/${name}`);
  const { progress } = process;
  let sizes = progress.state<readonly number[]>() ?? names.map((name) => process.world.files.stat(path(name)).size);
  for (;;) {
    progress.save(sizes);
    await process.sleep(progress.restOf(Math.max(seconds || 1, 0.1) * 1_000));
    progress.deadline = undefined;
    for (const [index, name] of names.entries()) {
      if (!process.world.files.exists(path(name))) continue;
      const { size } = process.world.files.stat(path(name));
      const known = sizes[index]!;
      if (size > known) process.print(process.world.files.read(path(name)).slice(known));
      sizes = sizes.with(index, size);
    }
  }
}

const wc = tool(
  'lwcmL',
  async (process, { flags, rest }) => {
    const { inputs, failed } = openInputs(process, rest, plainly);
    if (inputs.length === 0) return 1;
    const shown = (['l', 'w', 'm', 'c', 'L'] as const).filter((flag) =>
      flags.size === 0 ? 'lwc'.includes(flag) : flags.has(flag),
    );
    const totals: Record<string, number> = { l: 0, w: 0, m: 0, c: 0, L: 0 };
    const rows: { counts: Record<string, number>; name: string }[] = [];
    for (const { name, input } of inputs) {
      const counts: Record<string, number> = { l: 0, w: 0, m: 0, c: 0, L: 0 };
      let isInWord = false;
      let width = 0;
      for await (const chunk of chunksOf(process, input)) {
        counts['c']! += chunk.length;
        const waiting = process.compute(chunk.length / 200_000);
        if (waiting) await waiting;
        if (flags.size === 1 && flags.has('c')) continue;
        billSteps(chunk.length * 2);
        for (const byte of chunk) {
          if ((byte & 0xc0) !== 0x80) counts['m']!++;
          if (byte === 10) counts['l']!++;
          width = byte === 10 ? 0 : width + (byte === 9 ? 8 - (width % 8) : 1);
          counts['L'] = Math.max(counts['L']!, width);
          const isSpace = byte === 32 || (byte >= 9 && byte <= 13);
          if (!isSpace && !isInWord) counts['w']!++;
          isInWord = !isSpace;
        }
      }
      for (const key of Object.keys(totals)) totals[key]! += counts[key]!;
      rows.push({ counts, name: name === '-' && rest.length === 0 ? '' : name });
    }
    if (rows.length > 1) rows.push({ counts: totals, name: 'total' });
    const widest = String(Math.max(...rows.flatMap(({ counts }) => shown.map((key) => counts[key]!)))).length;
    for (const { counts, name } of rows)
      process.print(
        wcRow(
          process,
          shown.map((key) => counts[key]!),
          name,
          widest,
          rows.length === 1,
        ),
      );
    return failed ? 1 : 0;
  },
  { lines: 'l', words: 'w', bytes: 'c', chars: 'm' },
);

function wcRow(process: Process, counts: readonly number[], name: string, widest: number, isOnly: boolean): string {
  const end = name === '' ? '\n' : ` ${name}\n`;
  if (counts.length === 1 && (!isBusybox(process) || isOnly))
    return `${counts[0]}${end}`.padStart(isBusybox(process) || isOnly ? 0 : widest + end.length);
  if (isBusybox(process)) return `${counts.map((count) => String(count).padStart(9)).join(' ')}${end}`;
  return `${counts.map((count) => String(count).padStart(name === '' ? 7 : widest)).join(' ')}${end}`;
}

const uniq = tool(
  'cdui',
  async (process, { flags, rest }) => {
    if (rest.length > 1) throw new NotSimulatedError('flag', 'an output file of uniq', 'Redirect the output with >.');
    const { texts, failed } = await readInputs(process, rest.slice(0, 1));
    const key = (line: string): string => (flags.has('i') ? line.toLowerCase() : line);
    const groups: { line: string; count: number }[] = [];
    for (const line of texts.flatMap(({ text }) => linesOf(text))) {
      const last = groups[groups.length - 1];
      if (last && key(last.line) === key(line)) last.count++;
      else groups.push({ line, count: 1 });
    }
    const kept = groups.filter(({ count }) => (flags.has('d') ? count > 1 : flags.has('u') ? count === 1 : true));
    process.print(
      kept.map(({ line, count }) => `${flags.has('c') ? `${String(count).padStart(7)} ` : ''}${line}\n`).join(''),
    );
    return failed ? 1 : 0;
  },
  { count: 'c', repeated: 'd', unique: 'u', 'ignore-case': 'i' },
);

const tee = tool(
  'ai',
  async (process, { flags, rest }) => {
    if (flags.has('i')) process.ignoreSignal('SIGINT');
    const files: ReturnType<typeof openToWrite>[] = [];
    // Once it has passed something on, it does not get that input again.
    const how = flags.has('a') || process.progress.hasPrinted ? 'append' : 'truncate';
    let status = 0;
    for (const name of rest)
      status |= guarded(process, name, name, () => files.push(openToWrite(process, resolvePath(process, name), how)));
    for await (const chunk of chunksOf(process, process.stdin)) {
      for (const file of files) file.write(chunk);
      await process.write(chunk);
    }
    return status;
  },
  { append: 'a' },
);

const rev: Program = async (process) => {
  const { texts, failed } = await readInputs(process, process.argv.slice(1));
  for (const line of texts.flatMap(({ text }) => linesOf(text)))
    await process.write(`${charactersOf(line).reverse().join('')}\n`);
  return failed ? 1 : 0;
};

const tac: Program = async (process) => {
  const { texts, failed } = await readInputs(process, process.argv.slice(1), (owner, name, error) =>
    isBusybox(owner) ? cannotOpen(owner, name, error) : `failed to open '${name}' for reading: ${error.message}`,
  );
  for (const { text } of texts)
    process.print(
      text
        .split(/(?<=\n)/)
        .reverse()
        .join(''),
    );
  return failed ? 1 : 0;
};

const fold = tool('w:s', async (process, { flags, value, rest }) => {
  const width = Number(value('w') ?? 80);
  if (!(width >= 1)) return misused(process, `invalid number of columns: '${value('w')}'`);
  const { texts, failed } = await readInputs(process, rest);
  for (let line of texts.flatMap(({ text }) => linesOf(text))) {
    while (line.length > width) {
      const at = flags.has('s') ? line.lastIndexOf(' ', width - 1) + 1 || width : width;
      process.print(`${line.slice(0, at)}\n`);
      line = line.slice(at);
    }
    process.print(`${line}\n`);
  }
  return failed ? 1 : 0;
});

const comm = tool('123', async (process, { flags, rest }) => {
  const { texts, failed } = await readInputs(process, firstBad(process, rest));
  if (failed) return 1;
  const [a = [], b = []] = texts.map(({ text }) => linesOf(text));
  const column = (flag: string, indent: number, line: string): void =>
    void (flags.has(flag) || process.print(`${'\t'.repeat(indent)}${line}\n`));
  const second = flags.has('1') ? 0 : 1;
  for (let i = 0, j = 0; i < a.length || j < b.length;) {
    if (j >= b.length || (i < a.length && a[i]! < b[j]!)) column('1', 0, a[i++]!);
    else if (i >= a.length || a[i]! > b[j]!) column('2', second, b[j++]!);
    else {
      column('3', second + (flags.has('2') ? 0 : 1), a[i++]!);
      j++;
    }
  }
  return 0;
});

const seq: Program = async (process) => {
  const args = process.argv.slice(1);
  let isWide = false;
  let separator = '\n';
  let format = '%s';
  while (/^-([ws]|f(?!.*\d$))/.test(args[0] ?? '') && !(isBusybox(process) && args[0]!.startsWith('-f'))) {
    const flag = args.shift()!;
    if (flag === '-w') isWide = true;
    else if (flag.startsWith('-f'))
      format = (flag.slice(2) || (args.shift() ?? '%g')).replace(/[gf]$/, (kind) => (kind === 'g' ? 'd' : kind));
    else separator = flag.slice(2) || (args.shift() ?? '\n');
  }
  if (isBusybox(process) && args[0] === '-f') {
    process.error(`seq: invalid option -- 'f'\n${busyboxUsage(process)}`);
    return 1;
  }
  const texts = args;
  const bad = texts.find((text) => Number.isNaN(Number(text)));
  if (bad !== undefined || texts.length === 0) {
    if (bad === undefined) return misused(process, 'missing operand');
    process.error(
      isBusybox(process)
        ? `seq: invalid number '${bad}'\n`
        : `seq: invalid floating point argument: '${bad}'\nTry 'seq --help' for more information.\n`,
    );
    return 1;
  }
  const digits = Math.max(0, ...texts.map((text) => text.split('.')[1]?.length ?? 0));
  const numbers = texts.map(Number);
  const [first, step, last] =
    numbers.length === 1
      ? [1, 1, numbers[0]!]
      : numbers.length === 2
        ? [numbers[0]!, 1, numbers[1]!]
        : (numbers as [number, number, number]);
  const count = Math.max(0, Math.floor((last - first) / step + 1e-9) + 1);
  const numberAt = (index: number): string => (first + index * step).toFixed(digits);
  const width = isWide ? Math.max(numberAt(0).length, numberAt(count - 1).length) : 0;
  let batch = '';
  for (let index = 0; index < count; index++) {
    const isLast = index === count - 1;
    batch += format === '%s' ? numberAt(index).padStart(width, '0') : printfText(format, [numberAt(index)]).text;
    batch += isLast ? '\n' : separator;
    if (!isLast && index % 1_024 !== 1_023 && batch.length < 16_384) continue;
    billSteps(batch.length * 10);
    await process.write(batch);
    batch = '';
  }
  return 0;
};

const yes: Program = async (process) => {
  const text = `${process.argv.slice(1).join(' ') || 'y'}\n`;
  const line = text.repeat(text.length > 512 ? 1 : 128);
  for (;;) {
    await process.write(line);
    const waiting = process.compute(0.5);
    if (waiting) await waiting;
  }
};

const strings: Program = async (process) => {
  const { texts, failed } = await readInputs(
    process,
    process.argv.slice(1).filter((arg) => !arg.startsWith('-')),
  );
  for (const { text } of texts) for (const [found] of text.matchAll(/[\x20-\x7e\t]{4,}/g)) process.print(`${found}\n`);
  return failed ? 1 : 0;
};

export const textTools: Readonly<Record<string, Program>> = {
  cat,
  head,
  tail,
  wc,
  uniq,
  tee,
  rev: noOptions(rev),
  tac: noOptions(tac),
  fold,
  comm,
  seq: onlyOptions(/^-([\d.]+|w|[sf].*)$/s, seq),
  yes: noOptions(yes),
  strings: noOptions(strings),
};
