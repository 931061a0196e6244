import { crc32 } from 'node:zlib';
import type { HostedProgram } from '../../linux/processes/hosted.ts';
import type { Process } from '../../linux/processes/process.ts';
import { StoredBytes } from '../../durability/image.ts';
import type { StoreContent } from '../../etcd/memory-store.ts';
import { table } from './etcdctl/print.ts';
import { etcdLogOf } from '../../linux/processes/process-log.ts';
import { memberId } from './member-id.ts';
import { bootstrapProblem, FIRST_WAL, initialClusterOf, peersIn } from './restored-members.ts';
import { readSnapshot, snapshotBytes } from './snapshot-file.ts';
import { tool, type Options } from '../../userland/tools/options.ts';
import { ETCD_MINOR } from '../../../contracts/kubernetes.ts';
import { STORAGE_VERSION, VERSION } from './etcdctl/call.ts';

const OPTIONS = {
  ...Object.fromEntries(
    ['data-dir', 'initial-advertise-peer-urls', 'initial-cluster', 'name', 'bump-revision'].map((name) => [
      name,
      `${name}:`,
    ]),
  ),
  'write-out': 'w',
  'mark-compacted': 'mark-compacted::',
  help: 'h',
  // The cluster's id is fixed, and a simulated snapshot has its hash.
  'initial-cluster-token': ':',
  'initial-memory-map-size': ':',
  'skip-hash-check': '::',
};

interface Call {
  readonly process: Process;
  readonly flags: ReadonlyMap<string, string>;
  readonly file: string;
}

/** etcdutl(1): works on files, needs no server. models go.etcd.io/etcd/etcdutl */
export const etcdutlProgram: HostedProgram = async (process) => tool('w:h', etcdutl, OPTIONS)(process);

function etcdutl(process: Process, options: Options): number {
  const flags = new Map(options.inOrder.map(([name, value]) => [name, value.replace(/^=/, '')]));
  const [first = '', second = '', ...files] = options.flags.has('h') ? [] : options.rest;
  const name = `${first} ${second}`.trim();
  if (first === 'version') return (process.print(`etcdutl version: ${VERSION}\nAPI version: ${ETCD_MINOR}\n`), 0);
  if (name !== 'snapshot restore' && name !== 'snapshot status') {
    process.print(
      `Usage:\n  etcdutl [command]\n\nAvailable Commands:\n  snapshot restore  Restores an etcd member snapshot to an etcd directory\n  snapshot status   Gets backend snapshot status of a given file\n  version           Prints the version of etcdutl\n`,
    );
    return first === '' || first === 'help' ? 0 : 1;
  }
  if (files.length !== 1) return (process.error(`Error: ${name} requires exactly one argument\n`), 128);
  const call: Call = { process, flags, file: absolute(process, files[0]!) };
  return name === 'snapshot restore' ? restore(call) : status(call);
}

const absolute = ({ cwd }: Process, path: string): string => (path.startsWith('/') ? path : `${cwd}/${path}`);

/** Says what is wrong with the file, as the real one would. */
function read({ process, file }: Call): { readonly content: StoreContent; readonly bytes: Uint8Array } | undefined {
  const { files } = process.world;
  if (!files.isFile(file))
    return void process.error(
      `Error: ${files.isDirectory(file) ? `read ${file}: is a directory` : `open ${file}: no such file or directory`}\n`,
    );
  const bytes = files.read(file);
  const found = readSnapshot(bytes, (_, value) => new StoredBytes(value));
  if (!found) return void process.error('Error: snapshot missing hash but --skip-hash-check=false\n');
  return { content: found.content, bytes };
}

function restore(call: Call): number {
  const { process, flags, file } = call;
  const { files } = process.world;
  const bump = Number(flags.get('bump-revision') ?? 0);
  if (bump > 0 !== flags.has('mark-compacted'))
    return (process.error('Error: --mark-compacted required if --revision-bump > 0\n'), 128);
  const problem = bootstrapProblem(flags);
  if (problem) return (process.error(`Error: ${problem}\n`), 1);
  const folder = absolute(process, flags.get('data-dir') ?? `${flags.get('name') ?? 'default'}.etcd`);
  if (files.exists(folder) && (!files.isDirectory(folder) || files.list(folder).length > 0))
    return (process.error(`Error: data-dir ${JSON.stringify(folder)} not empty or could not be read\n`), 1);
  const places = {
    path: file,
    'wal-dir': `${folder}/member/wal`,
    'data-dir': folder,
    'snap-dir': `${folder}/member/snap`,
  };
  etcdLogOf(process).info('snapshot/v3_snapshot.go:305', 'restoring snapshot', places);
  const found = read(call);
  if (!found) return 1;
  const { revision, items } = found.content;
  files.makeDirectories(`${folder}/member/wal`);
  files.makeDirectories(`${folder}/member/snap`);
  files.write(`${folder}/${FIRST_WAL}`, initialClusterOf(flags));
  files.write(`${folder}/member/snap/db`, snapshotBytes({ revision: revision + bump, items }));
  etcdLogOf(process).info('membership/store.go:138', 'Trimming membership information from the backend...');
  for (const [name, urls] of peersIn(initialClusterOf(flags)))
    etcdLogOf(process).info('membership/cluster.go:424', 'added member', {
      'cluster-id': 'cdf818194e3a8c32',
      'local-member-id': '0',
      'added-peer-id': name === 'default' ? '8e9e05c52164694d' : memberId(name),
      'added-peer-peer-urls': urls,
      'added-peer-is-learner': false,
    });
  etcdLogOf(process).info('snapshot/v3_snapshot.go:333', 'restored snapshot', places);
  return 0;
}

function status(call: Call): number {
  const found = read(call);
  if (!found) return 1;
  const { process, flags } = call;
  const {
    content: { revision, items },
    bytes,
  } = found;
  const size = `${bytes.length >= 1_000_000 ? (bytes.length / 1_000_000).toFixed(1) : Math.round(bytes.length / 1_000)} ${bytes.length >= 1_000_000 ? 'MB' : 'kB'}`;
  const hash = crc32(bytes);
  if (flags.get('w') === 'json')
    process.print(
      `${JSON.stringify({ hash, revision, totalKey: items.length, totalSize: bytes.length, version: STORAGE_VERSION })}\n`,
    );
  else if (flags.get('w') === 'table')
    table(process, [
      ['HASH', 'REVISION', 'TOTAL KEYS', 'TOTAL SIZE', 'VERSION'],
      [hash.toString(16), String(revision), String(items.length), size, STORAGE_VERSION],
    ]);
  else process.print(`${hash.toString(16)}, ${revision}, ${items.length}, ${size}, ${STORAGE_VERSION}\n`);
  return 0;
}
