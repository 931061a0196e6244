import { abandon, type Input, type Output, type Process } from '../../../linux/processes/process.ts';
import type { Descriptor } from '../descriptors.ts';
import { ShellPipe } from '../pipes.ts';
import type { Restorer, Saver } from './tables.ts';

export interface DescriptorRecord {
  readonly input?: number | undefined;
  readonly output?: number | undefined;
  readonly tty?: true | undefined;
  readonly closes?: true | undefined;
}

export type DescriptorsRecord = readonly (readonly [number, DescriptorRecord])[];

/** A shell closes a descriptor when none of its numbers has that very object any more, so equal records must give one. */
const closing = new WeakMap<Input | Output, Descriptor>();

export function descriptorRecord({ input, output, tty, close }: Descriptor, saver: Saver): DescriptorRecord {
  return {
    input: input && saver.stream(input),
    output: output && saver.stream(output),
    tty: tty || undefined,
    closes: close && true,
  };
}

export function restoreDescriptor(record: DescriptorRecord, user: Process, restorer: Restorer): Descriptor {
  const input = record.input === undefined ? undefined : restorer.stream<Input>(record.input, user);
  const output = record.output === undefined ? undefined : restorer.stream<Output>(record.output, user);
  const plain = { ...(input && { input }), ...(output && { output }), tty: record.tty ?? false };
  const stream = output ?? input;
  if (!record.closes || !stream) return plain;
  const descriptor = closing.get(stream) ?? {
    ...plain,
    close: (): void => (output ? output.end() : abandon(input!)),
    ...(output instanceof ShellPipe && { finished: output.whenAbandoned }),
  };
  closing.set(stream, descriptor);
  return descriptor;
}

export function descriptorsRecord(descriptors: ReadonlyMap<number, Descriptor>, saver: Saver): DescriptorsRecord {
  const records: [number, DescriptorRecord][] = [];
  for (const [number, descriptor] of descriptors) records.push([number, descriptorRecord(descriptor, saver)]);
  return records;
}

export function restoreDescriptors(
  records: DescriptorsRecord,
  user: Process,
  restorer: Restorer,
): Map<number, Descriptor> {
  return new Map(records.map(([number, record]) => [number, restoreDescriptor(record, user, restorer)]));
}
