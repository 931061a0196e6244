import { isFifo, readFifo, writeFifo } from '../../../linux/filesystem/fifo.ts';
import { FileError, parentOf, type FileSystem, type OpenFile } from '../../../linux/filesystem/filesystem.ts';
import { DeviceNode, DirectoryNode, FileNode } from '../../../linux/filesystem/inode.ts';
import type { Input, Output, Process } from '../../../linux/processes/process.ts';
import { BytePipe } from '../../../machinery/streams.ts';
import { EMPTY, fifoPaths, FileInput, FileOutput, NOWHERE } from '../descriptors.ts';
import { bytesAsText, Captured, ShellPipe, textAsBytes } from '../pipes.ts';
import type { Kept, Restorer, Saver } from './tables.ts';

export type StreamRecord =
  | {
      readonly type: 'pipe';
      readonly text: Kept<string>;
      readonly offset: number;
      readonly end?: 'ended' | 'abandoned';
    }
  | { readonly type: 'captured'; readonly text: Kept<string> }
  | { readonly type: 'file-input'; readonly path: string; readonly offset: number }
  /** Without an offset, it writes at the file's end. */
  | { readonly type: 'file-output'; readonly path: string; readonly how: OpenFile['how']; readonly offset?: number }
  | { readonly type: 'fifo-input'; readonly path: string; readonly text: Kept<string> }
  | { readonly type: 'fifo-output'; readonly path: string }
  /** Such as a connection, or the streams of an exec that has ended. It has nothing to read, and takes all. */
  | { readonly type: 'lost' };

const LOST: Input & Output = { ...EMPTY, ...NOWHERE };

/** @param files the simulator's own view, which has all rights */
export function streamRecord(stream: Input | Output, files: FileSystem, saver: Saver): StreamRecord {
  if (stream instanceof ShellPipe) return pipeRecord(stream, stream.content, saver);
  if (stream instanceof Captured) return { type: 'captured', text: saver.value(bytesAsText(stream.chunks)) };
  if (stream instanceof FileInput) {
    const { opened, offset } = stream;
    const path = presentPath(opened, stream.path, files);
    if (path !== undefined) return { type: 'file-input', path, offset };
    const text = bytesAsText(opened instanceof FileNode ? opened.content.chunks() : []);
    return { type: 'pipe', text: saver.value(text), offset, end: 'ended' };
  }
  if (stream instanceof FileOutput) {
    const { node, how, position } = stream.file;
    const path = presentPath(node, stream.path, files);
    const isAtEnd = how === 'append' || (node instanceof FileNode && position === node.size);
    if (path !== undefined) return { type: 'file-output', path, how, ...(isAtEnd ? {} : { offset: position }) };
  }
  const path = fifoPaths.get(stream);
  if (path === undefined) return { type: 'lost' };
  if (!(stream instanceof BytePipe)) return { type: 'fifo-output', path };
  const text = bytesAsText(stream.unreadChunks);
  return stream.closed
    ? pipeRecord(stream, { text, offset: 0 }, saver)
    : { type: 'fifo-input', path, text: saver.value(text) };
}

function pipeRecord(pipe: BytePipe, { text, offset }: ShellPipe['content'], saver: Saver): StreamRecord {
  const record = { type: 'pipe', text: saver.value(text), offset } as const;
  return pipe.closed ? { ...record, end: pipe.isAbandoned ? 'abandoned' : 'ended' } : record;
}

/** An open file may have been renamed in its folder, as a rotated log is. Undefined: it is not there any more. */
function presentPath(node: FileNode | DeviceNode, path: string, files: FileSystem): string | undefined {
  if (node instanceof DeviceNode || files.find(path) === node) return path;
  const folder = files.find(parentOf(path));
  const name = folder instanceof DirectoryNode ? folder.names().find((one) => folder.get(one) === node) : undefined;
  return name === undefined ? undefined : `${parentOf(path)}/${name}`;
}

export function restoreStream(
  record: StreamRecord,
  user: Process,
  files: FileSystem,
  restorer: Restorer,
): Input | Output {
  switch (record.type) {
    case 'pipe': {
      const pipe = new ShellPipe();
      pipe.write(textAsBytes(restorer.value(record.text).slice(record.offset)));
      if (record.end === 'ended') pipe.end();
      if (record.end === 'abandoned') pipe.abandon();
      return pipe;
    }
    case 'captured': {
      const captured = new Captured();
      captured.write(textAsBytes(restorer.value(record.text)));
      return captured;
    }
    case 'file-input': {
      const node = files.find(record.path);
      const isReadable = node instanceof FileNode || node instanceof DeviceNode;
      return isReadable ? new FileInput(node, record.path, record.offset) : LOST;
    }
    case 'file-output':
      return restoreFileOutput(record, files);
    case 'fifo-input':
    case 'fifo-output':
      return restoreFifo(record, user, files, restorer);
    case 'lost':
      return LOST;
  }
}

function restoreFileOutput(
  { path, how, offset }: Extract<StreamRecord, { type: 'file-output' }>,
  files: FileSystem,
): Output {
  // Another container may have removed it since, and opening would make it again.
  if (!files.exists(path)) return LOST;
  try {
    const file = files.openForWrite(path, how === 'append' ? how : 'keep');
    file.position = offset ?? (file.node instanceof FileNode ? file.node.size : 0);
    return new FileOutput(file, path);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return LOST;
  }
}

function restoreFifo(
  record: Extract<StreamRecord, { type: `fifo-${string}` }>,
  user: Process,
  files: FileSystem,
  restorer: Restorer,
): Input | Output {
  const node = files.find(record.path);
  if (!isFifo(node)) return LOST;
  if (record.type === 'fifo-input') {
    const input = readFifo(node);
    input.unread?.(textAsBytes(restorer.value(record.text)));
    fifoPaths.set(input, record.path);
    return input;
  }
  const { output } = writeFifo(node);
  void user.exited.then(() => output.end());
  fifoPaths.set(output, record.path);
  return output;
}
