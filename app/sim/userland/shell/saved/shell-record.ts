// A shell as plain data: its variables, its open files and its position, with those of the subshells that it waits for.
import type { Process } from '../../../linux/processes/process.ts';
import type { Signal } from '../../../linux/processes/signals.ts';
import type { Descriptor } from '../descriptors.ts';
import type { Flavor } from '../flavor.ts';
import { Shell, type Job, type Script } from '../interpreter.ts';
import type { Command } from '../parser.ts';
import type { Captured, ShellPipe } from '../pipes.ts';
import type { Frame } from '../position.ts';
import {
  descriptorRecord,
  descriptorsRecord,
  restoreDescriptor,
  restoreDescriptors,
  type DescriptorRecord,
  type DescriptorsRecord,
} from './descriptor-record.ts';
import { restoreScope, scopeRecord, type ScopeRecord } from './scope-record.ts';
import { unlessEmpty, type Kept, type Restorer, type Saver } from './tables.ts';

type Option = keyof Shell['options'];
type Absent<T> = readonly T[] | undefined;

export interface ShellRecord {
  readonly script: Kept<Script> | undefined;
  readonly flavor: Flavor;
  readonly name: string;
  readonly cwd: string;
  readonly secondsFrom: number;
  readonly isCondition: true | undefined;
  /** Those that are on. */
  readonly options: readonly Option[];
  readonly shopt: Absent<string>;
  readonly aliases: Absent<readonly [name: string, text: string]>;
  readonly functions: Absent<readonly [name: string, body: Kept<Command>]>;
  readonly traps: Absent<readonly [Signal | 'EXIT', action: string]>;
  readonly pendingSignals: Absent<Signal>;
  readonly descriptors: DescriptorsRecord;
  readonly sideScripts: Absent<{ readonly word: string; readonly pipe: number; readonly shell: ShellRecord }>;
  readonly calls: Absent<Shell['frames'][number]>;
  readonly parameters: Kept<string[]>;
  readonly jobs: Absent<Pick<Job, 'number' | 'text' | 'isReported'> & { readonly process: number }>;
  readonly lastBackground: number;
  readonly line: number;
  readonly status: number;
  readonly substituted: number;
  readonly pipeStatus: readonly number[];
  readonly lastArgument: Kept<string> | undefined;
  readonly scopes: Absent<ScopeRecord>;
  /** Those that differ from the process's environment. */
  readonly variables: ScopeRecord;
  readonly position: readonly FrameRecord[];
}

/** A frame's fields by their names. Those that {@link FIELDS} lacks stand as they are. */
type FrameRecord = Readonly<Record<string, unknown>>;

interface FieldFormat<Live, Stored = unknown> {
  save(live: Live, saver: Saver): Stored;
  restore(stored: Stored, restorer: Restorer, shell: Shell): Live;
}

function valueFormat<T>(): FieldFormat<T> {
  return { save: (value, saver) => saver.value(value), restore: (kept, restorer) => restorer.value(kept as Kept<T>) };
}

function streamFormat<Stream extends ShellPipe | Captured>(): FieldFormat<Stream, number> {
  return {
    save: (stream, saver) => saver.stream(stream),
    restore: (number, restorer, shell) => restorer.stream(number, shell.process),
  };
}

function listFormat<Live, Stored>(item: FieldFormat<Live, Stored>): FieldFormat<Live[], Stored[]> {
  return {
    save: (items, saver) => items.map((one) => item.save(one, saver)),
    restore: (items, restorer, shell) => items.map((one) => item.restore(one, restorer, shell)),
  };
}

const FIELDS: { readonly [Field in keyof Frame]?: FieldFormat<NonNullable<Frame[Field]>> } = {
  text: valueFormat(),
  words: valueFormat(),
  assignments: valueFormat(),
  hidden: valueFormat(),
  body: valueFormat(),
  outerParameters: valueFormat(),
  results: listFormat(valueFormat<string>()),
  pipes: listFormat(streamFormat<ShellPipe>()),
  captured: streamFormat<Captured>(),
  outerDescriptors: {
    save: descriptorsRecord,
    restore: (record: DescriptorsRecord, restorer, shell) => restoreDescriptors(record, shell.process, restorer),
  },
  readers: listFormat<Descriptor, DescriptorRecord>({
    save: descriptorRecord,
    restore: (record, restorer, shell) => restoreDescriptor(record, shell.process, restorer),
  }),
  subshells: listFormat<Shell | number | null, ShellRecord | number | null>({
    save: (one, saver) => (one instanceof Shell ? shellRecord(one, saver) : one),
    restore: (one, restorer, shell) =>
      one === null || typeof one === 'number' ? one : restoreShell(one, shell.process, restorer, shell),
  }),
  child: {
    save: (child, saver) => saver.process(child),
    restore: (number: number, restorer) => restorer.process(number),
  },
  deadline: {
    save: (deadline, saver) => saver.deadline(deadline),
    restore: (number: number, restorer) => restorer.deadline(number),
  },
};

const formatOf = (field: string): FieldFormat<unknown> | undefined => FIELDS[field as keyof Frame];

export function shellRecord(shell: Shell, saver: Saver): ShellRecord {
  const { variables, traps, options } = shell;
  return {
    script: shell.script && saver.value(shell.script),
    flavor: shell.flavor,
    name: shell.name,
    cwd: shell.cwd,
    secondsFrom: shell.secondsFrom,
    isCondition: shell.isCondition || undefined,
    options: (Object.keys(options) as Option[]).filter((option) => options[option]),
    shopt: unlessEmpty([...shell.shopt]),
    aliases: unlessEmpty(shell.aliases.list()),
    functions: unlessEmpty([...shell.functions].map(([name, body]) => [name, saver.value(body)] as const)),
    traps: unlessEmpty([...traps.actions]),
    pendingSignals: unlessEmpty(traps.pending),
    descriptors: descriptorsRecord(shell.descriptors, saver),
    sideScripts: unlessEmpty(
      [...shell.sideScripts].map((side) => ({
        word: side.word,
        pipe: saver.stream(side.pipe),
        shell: shellRecord(side.shell, saver),
      })),
    ),
    calls: unlessEmpty(shell.frames),
    parameters: saver.value(shell.parameters),
    jobs: unlessEmpty(jobRecords(shell.jobs, saver)),
    lastBackground: shell.lastBackground,
    line: shell.line,
    status: shell.status,
    substituted: shell.substituted,
    pipeStatus: shell.pipeStatus,
    lastArgument: shell.lastArgument === undefined ? undefined : saver.value(shell.lastArgument),
    scopes: unlessEmpty(variables.scopes.map((scope) => scopeRecord(scope, saver))),
    variables: scopeRecord(variables.changesSince(shell.process.env), saver),
    position: shell.position.frames.map((frame) => frameRecord(frame, saver)),
  };
}

/** A loop of `sleep 1 & wait $!` leaves hundreds that nobody asks for again. The last one numbers the next. */
function jobRecords(jobs: readonly Job[], saver: Saver): NonNullable<ShellRecord['jobs']> {
  return jobs.flatMap(({ number, text, isReported = false, process: job }, index) => {
    const process = isReported && index < jobs.length - 1 ? undefined : saver.process(job);
    return process === undefined ? [] : { number, text, isReported, process };
  });
}

function frameRecord(frame: Frame, saver: Saver): FrameRecord {
  const record: Record<string, unknown> = {};
  for (const field in frame) {
    const live = frame[field as keyof Frame];
    const format = formatOf(field);
    // A field that has been cleared must not make the record differ from that of the round before.
    if (live !== undefined && live !== false) record[field] = format ? format.save(live, saver) : live;
  }
  return record;
}

/** It runs nothing yet, and can be stored again as it is. */
export function restoreShell(record: ShellRecord, process: Process, restorer: Restorer, parent?: Shell): Shell {
  const shell = new Shell(process, record.flavor, record.name, parent);
  const { cwd, secondsFrom, lastBackground, line, status, substituted, pipeStatus } = record;
  Object.assign(shell, { cwd, secondsFrom, lastBackground, line, status, substituted, pipeStatus });
  shell.script = record.script && restorer.value(record.script);
  shell.isCondition = record.isCondition ?? false;
  shell.parameters = restorer.value(record.parameters);
  shell.lastArgument = record.lastArgument === undefined ? undefined : restorer.value(record.lastArgument);
  shell.descriptors = restoreDescriptors(record.descriptors, process, restorer);
  for (const option of Object.keys(shell.options) as Option[]) shell.options[option] = record.options.includes(option);
  // Subshells come first: they begin as copies of a shell that has nothing of its own yet.
  for (const frame of record.position) shell.position.frames.push(restoreFrame(frame, shell, restorer));
  for (const { word, pipe, shell: side } of record.sideScripts ?? [])
    shell.sideScripts.add({
      word,
      pipe: restorer.stream<ShellPipe>(pipe, process),
      shell: restoreShell(side, process, restorer, shell),
    });
  for (const name of record.shopt ?? []) shell.shopt.add(name);
  for (const [name, text] of record.aliases ?? []) shell.aliases.set(name, text);
  for (const [name, body] of record.functions ?? []) shell.functions.set(name, restorer.value(body));
  for (const [signal, action] of record.traps ?? []) shell.traps.actions.set(signal, action);
  for (const signal of record.pendingSignals ?? []) shell.traps.pending.push(signal);
  for (const call of record.calls ?? []) shell.frames.push(call);
  for (const scope of record.scopes ?? []) shell.variables.scopes.push(restoreScope(scope, restorer));
  shell.variables.apply(restoreScope(record.variables, restorer));
  for (const job of record.jobs ?? []) {
    const child = restorer.process(job.process);
    shell.jobs.push({ ...job, process: child, processes: [child], done: child.exited });
  }
  return shell;
}

function restoreFrame(record: FrameRecord, shell: Shell, restorer: Restorer): Frame {
  const frame: Frame = { at: 0 };
  for (const [field, stored] of Object.entries(record))
    Object.assign(frame, { [field]: formatOf(field)?.restore(stored, restorer, shell) ?? stored });
  return frame;
}
