import type { Process } from '../../../linux/processes/process.ts';
import {
  bytesAtRest,
  prefixEnd,
  type Change,
  type Compare,
  type KeyValue,
  type Op,
  type RangeOptions,
  type Txn,
} from '../../../etcd/store.ts';
import { BAD_ARGUMENTS, CommandError, INVALID_INPUT, type Call, type Command } from './call.ts';
import { headerOf, printJson, wantsJson } from './json.ts';

const LAST = '\u{10ffff}';

const textOf = ({ value }: Pick<KeyValue, 'value'>): string => Buffer.from(bytesAtRest(value)).toString();

/** A key, or a range of them by a flag or an end. */
function rangeOf({ flags, args: [key = '', end] }: Pick<Call, 'flags' | 'args'>): { key: string; end?: string } {
  if (flags.has('prefix')) return { key, end: key === '' ? LAST : prefixEnd(key) };
  if (flags.has('from-key')) return { key, end: LAST };
  return end === undefined ? { key } : { key, end };
}

function printItem({ process, flags }: Pick<Call, 'process' | 'flags'>, item: Pick<KeyValue, 'key' | 'value'>): void {
  if (!flags.has('print-value-only')) process.print(`${item.key}\n`);
  process.print(flags.has('keys-only') ? '\n' : `${textOf(item)}\n`);
}

function get(call: Call): number {
  const { process, etcd, flags, args } = call;
  if (args.length === 0 && !flags.has('from-key') && !flags.has('prefix'))
    throw new CommandError(
      'get command needs one argument as key and an optional argument as range_end',
      BAD_ARGUMENTS,
    );
  const { key, ...range } = rangeOf(call);
  const options: RangeOptions = {
    ...range,
    ...(flags.has('limit') ? { limit: Number(flags.get('limit')) } : {}),
    ...(flags.has('rev') ? { at: Number(flags.get('rev')) } : {}),
  };
  // A serializable read is answered by the member that was asked, with what it has.
  const member =
    flags.get('consistency') === 's'
      ? call.endpoints.map((endpoint) => call.reach(endpoint).member).find((name) => name !== undefined)
      : undefined;
  const { items, count, revision } =
    member === undefined ? etcd.range(key, options) : etcd.rangeAt(member, key, options);
  if (wantsJson(call)) {
    const kvs = flags.has('count-only') ? undefined : items.map((item) => itemJson(call, item));
    return (printJson(call, { header: headerOf(call, revision), kvs, count }), 0);
  }
  if (flags.has('count-only')) return (process.print('\n'), 0);
  for (const item of items) printItem(call, item);
  return 0;
}

function itemJson({ flags }: Call, item: KeyValue): object {
  const base64 = (text: string): string => Buffer.from(text).toString('base64');
  return {
    key: base64(item.key),
    create_revision: item.createRevision,
    mod_revision: item.modRevision,
    version: item.version,
    value: flags.has('keys-only') ? undefined : base64(textOf(item)),
    lease: item.lease,
  };
}

/** A transaction as somebody's own deed: nothing led to it. */
function commit({ etcd }: Call, txn: Txn): ReturnType<Call['etcd']['txn']> {
  return etcd.txn(txn, []);
}

function putOf({ places, etcd, flags }: Pick<Call, 'places' | 'etcd' | 'flags'>, key: string, text: string): Op {
  const lease = flags.has('lease') ? Number.parseInt(flags.get('lease')!, 16) : undefined;
  if (lease !== undefined && lease !== 0 && !etcd.leases.get(lease))
    throw new CommandError('etcdserver: requested lease not found');
  let value: ReturnType<typeof places.valueOf>;
  try {
    value = places.valueOf(key, Buffer.from(text));
  } catch {
    throw new CommandError(
      `what lies under ${key} must be a Kubernetes object in JSON, as get prints it (a real etcd takes anything, and then kube-apiserver cannot read it)`,
    );
  }
  return { type: 'put', key, value, ...(lease ? { lease } : {}) };
}

async function put(call: Call): Promise<number> {
  const {
    process,
    flags,
    args: [key, ...words],
  } = call;
  if (key === undefined)
    throw new CommandError('put command needs 1 argument and input from stdin or 2 arguments', BAD_ARGUMENTS);
  if (words.length > 1)
    throw new CommandError('put command needs 1 argument and input from stdin or 2 arguments', BAD_ARGUMENTS);
  const { changes } = commit(call, { compare: [], success: [putOf(call, key, words[0] ?? (await readAll(process)))] });
  const before = changes[0]?.previous;
  if (wantsJson(call)) {
    const previous = flags.has('prev-kv') && before ? itemJson(call, before) : undefined;
    return (printJson(call, { header: headerOf(call, call.etcd.revision), prev_kv: previous }), 0);
  }
  process.print('OK\n');
  if (flags.has('prev-kv') && before) printItem(call, before);
  return 0;
}

async function readAll(process: Process): Promise<string> {
  const chunks: Uint8Array[] = [];
  for (let chunk = await process.stdin.read(); chunk; chunk = await process.stdin.read()) {
    process.retain(chunk.length + 256);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString();
}

function del(call: Call): number {
  const { process, flags, args } = call;
  if (args.length === 0)
    throw new CommandError(
      'del command needs one argument as key and an optional argument as range_end',
      BAD_ARGUMENTS,
    );
  const { changes } = commit(call, { compare: [], success: [{ type: 'delete', ...rangeOf(call) }] });
  if (wantsJson(call)) {
    const previous = flags.has('prev-kv') ? changes.map((change) => itemJson(call, change.previous!)) : undefined;
    const deleted = changes.length > 0 && { deleted: changes.length, prev_kvs: previous };
    return (printJson(call, { header: headerOf(call, call.etcd.revision), ...deleted }), 0);
  }
  process.print(`${changes.length}\n`);
  if (flags.has('prev-kv')) for (const { previous } of changes) if (previous) printItem(call, previous);
  return 0;
}

async function watch(call: Call): Promise<number> {
  const { process, etcd, flags, args } = call;
  if (args.length === 0)
    throw new CommandError('watch is only supported with a key here, not interactively', BAD_ARGUMENTS);
  for await (const { changes } of etcd.watch(
    { ...rangeOf(call), from: Number(flags.get('rev') ?? etcd.revision + 1) },
    process.signal,
  )) {
    for (const change of changes) printChange(call, change);
  }
  return 0;
}

function printChange(call: Call, { type, key, current, previous }: Change): void {
  call.process.print(`${type === 'put' ? 'PUT' : 'DELETE'}\n`);
  if (call.flags.has('prev-kv') && previous) printItem(call, previous);
  if (current) printItem(call, current);
  else call.process.print(`${key}\n\n`);
}

const TARGETS: Readonly<Record<string, Compare['target']>> = {
  ver: 'version',
  version: 'version',
  c: 'createRevision',
  create: 'createRevision',
  m: 'modRevision',
  mod: 'modRevision',
};

/** `mod("key") > "0"` */
function compareOf(line: string): Compare {
  const [, name = '', key = '', result = '', to = ''] =
    /^(\w+)\("([^"]*)"\)\s*(=|!=|<|>)\s*"([^"]*)"$/.exec(line) ?? [];
  const target = Object.hasOwn(TARGETS, name) ? TARGETS[name] : undefined;
  if (!target || !/^\d+$/.test(to))
    throw new CommandError(
      name !== '' && !target
        ? `malformed comparison: ${line} (unknown target ${name})`
        : `malformed comparison: ${line}`,
      INVALID_INPUT,
    );
  return { target, key, result: result as Compare['result'], to: Number(to) };
}

/** `put key value`, `get key`, `del key`; words may stand in quotes. */
function requestOf(call: Call, line: string): Op | { readonly type: 'get'; readonly key: string } {
  const [name, key, value] = [...line.matchAll(/"((?:\\.|[^"\\])*)"|'([^']*)'|(\S+)/g)].map(
    ([, double, single, plain]) => double?.replace(/\\(.)/g, '$1') ?? single ?? plain!,
  );
  if (key !== undefined && name === 'put' && value !== undefined) return putOf(call, key, value);
  if (key !== undefined && name === 'get') return { type: 'get', key };
  if (key !== undefined && name === 'del') return { type: 'delete', key };
  throw new CommandError(`invalid txn request: ${line}`, INVALID_INPUT);
}

/** Three paragraphs from standard input: conditions, what to do if they hold, and what otherwise. */
async function txn(call: Call): Promise<number> {
  const { process, flags, etcd } = call;
  if (flags.has('interactive')) process.print('compares:\n');
  const [compares = [], success = [], failure = []] = (await readAll(process)).split(/\n[ \t]*\n/).map((part) =>
    part
      .split('\n')
      .map((line) => line.trim())
      .filter((line) => line !== ''),
  );
  if (flags.has('interactive')) process.print('success requests (get, put, del):\nfailure requests (get, put, del):\n');
  const requests = {
    success: success.map((line) => requestOf(call, line)),
    failure: failure.map((line) => requestOf(call, line)),
  };
  const writes = (all: typeof requests.success): Op[] => all.filter((one) => one.type !== 'get');
  const { succeeded, changes } = commit(call, {
    compare: compares.map(compareOf),
    success: writes(requests.success),
    failure: writes(requests.failure),
  });
  process.print(succeeded ? 'SUCCESS\n' : 'FAILURE\n');
  for (const request of succeeded ? requests.success : requests.failure) {
    process.print('\n');
    if (request.type === 'put') process.print('OK\n');
    else if (request.type === 'delete')
      process.print(`${changes.filter(({ type, key }) => type === 'delete' && key === request.key).length}\n`);
    else for (const item of etcd.range(request.key).items) printItem(call, item);
  }
  return 0;
}

export const keyCommands: Readonly<Record<string, Command>> = {
  get: { needs: 'quorum', hasJson: true, run: get },
  put: { needs: 'quorum', hasJson: true, run: put },
  del: { needs: 'quorum', hasJson: true, run: del },
  watch: { needs: 'quorum', run: watch },
  txn: { needs: 'quorum', run: txn },
};
