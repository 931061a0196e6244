import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { withoutKeys } from '../../durability/exported-image.ts';
import { Timeline } from '../../durability/timeline.ts';
import { valueSize } from '../../etcd/store.ts';
import { zeros } from '../../linux/filesystem/content.ts';
import { FileTree } from '../../linux/filesystem/file-tree.ts';
import { FileError, FileSystem } from '../../linux/filesystem/filesystem.ts';
import { FileNode } from '../../linux/filesystem/inode.ts';
import { recordInode } from '../../linux/filesystem/tree-record.ts';
import { DEBIAN_PACKAGES } from '../../userland/tools/installable.ts';
import { NodeRecords } from './node-records.ts';
import { SavedDisks } from './saved-disks.ts';

let now = 0;
const clock = { now: () => now };
const OWNER = { mode: 0o755, uid: 0, gid: 0, mtime: 0 };
const cat = () => 0;
const image = new FileTree({ kind: 'overlay', clock });
image.file('a/b/c', 'of the image');
image.link('a/c', 'b');
image.directory('b').set('a', new FileNode(image, OWNER, new Uint8Array(8), cat));

function open(timeline = new Timeline({ startAt: 0 })) {
  const tree = new FileTree({ kind: 'overlay', clock, lower: image.root });
  const disks = new SavedDisks(new NodeRecords(timeline, 'node'));
  disks.open('host').attach(tree);
  return { timeline, tree, disks, files: FileSystem.over(tree, false) };
}

function reopen(timeline: Timeline, change = (base: ReturnType<Timeline['imageAt']>) => base) {
  timeline.saveFiles();
  return open(new Timeline({ startAt: 0, past: { base: change(timeline.imageAt()), entries: [] } }));
}

function describeFiles(files: FileSystem, path = '', firstNames = new Map<unknown, string>()): string[] {
  return files.list(path || '/').flatMap((name) => {
    const child = `${path}/${name}`;
    const { type, mode, uid, mtime, target, node } = files.lstat(child);
    if (!firstNames.has(node)) firstNames.set(node, child);
    const line = `${child} ${type} ${mode} ${uid} ${mtime} ${target} ${firstNames.get(node)}`;
    if (type === 'directory') return [line, ...describeFiles(files, child, firstNames)];
    if (!(node instanceof FileNode)) return [line];
    return [`${line} ${node.program === cat} ${Buffer.from(node.bytes()).toString('latin1')}`];
  });
}

/** What the timeline gains from a change. */
function bytesSavedBy({ timeline }: { timeline: Timeline }, change: () => void): number {
  timeline.saveFiles();
  change();
  timeline.saveFiles();
  return timeline.entries.at(-1)!.steps.reduce((sum, [key, item]) => sum + key.length + valueSize(item?.value), 0);
}

const path = fc
  .array(fc.constantFrom('a', 'b', 'c'), { minLength: 1, maxLength: 3 })
  .map((parts) => `/${parts.join('/')}`);
const size = fc.constantFrom(0, 1, 300, 512, 9_000, 16_384, 40_000);
const filled = (length: number) => Uint8Array.from({ length }, (_, index) => now + index);
const CHANGES: Record<string, (files: FileSystem, one: string, other: string, size: number, at: number) => unknown> = {
  write: (files, one, _, length) => files.write(one, filled(length)),
  append: (files, one, _, length) => files.write(one, filled(length), true),
  zeros: (files, one, _, length) => [...zeros(length)].map((chunk) => files.write(one, chunk, true)),
  overwrite: (files, one, _, length, position) =>
    Object.assign(files.openForWrite(one, 'keep'), { position }).write(filled(length)),
  truncate: (files, one, _, length) => (files.openForWrite(one, 'keep').node as FileNode).truncate(length),
  mkdir: (files, one) => files.makeDirectories(one),
  remove: (files, one) => files.removeTree(one),
  rename: (files, one, other) => files.rename(one, other),
  link: (files, one, other) => files.link(one, other),
  symlink: (files, one, other) => files.symlink(other, one),
  chmod: (files, one) => files.changeMode(one, 0o700),
  chown: (files, one) => files.changeOwner(one, now, undefined, false),
};

it('restores any tree as it was, and leaves no record behind when it is removed', async () => {
  const step = fc.tuple(fc.constantFrom(...Object.keys(CHANGES)), path, path, size, size, fc.nat(5));
  await fc.assert(
    fc.property(fc.array(step, { minLength: 25, maxLength: 40 }), (steps) => {
      let disk = open();
      for (const [name, one, other, length, position, then] of steps) {
        now++;
        try {
          CHANGES[name]!(disk.files, one, other, length, position);
        } catch (error) {
          if (!(error instanceof FileError)) throw error;
        }
        if (then > 2) disk.timeline.put('/sim/other', {});
        if (then !== 0) continue;
        const expected = describeFiles(disk.files);
        disk = reopen(disk.timeline);
        expect(describeFiles(disk.files)).toEqual(expected);
      }
      disk.disks.remove('host');
      disk.timeline.saveFiles();
      expect(disk.timeline.list('/sim/node/').map(([key]) => key)).toEqual([]);
    }),
    { numRuns: 100 },
  );
});

it('stores little for an append, a rename or a new neighbour of a large file', () => {
  const disk = open();
  const { files } = disk;
  files.write('/large', filled(3_000_000));
  for (let count = 0; count < 500; count++) files.write(`/small-${count}`, 'small');
  expect(bytesSavedBy(disk, () => files.write('/large', 'more', true))).toBeLessThan(300);
  expect(bytesSavedBy(disk, () => files.rename('/large', '/moved'))).toBeLessThan(500);
  expect(bytesSavedBy(disk, () => files.write('/note', 'new'))).toBeLessThan(500);
  const overwrite = () => Object.assign(files.openForWrite('/moved', 'keep'), { position: 99 }).write(filled(1));
  expect(bytesSavedBy(disk, overwrite)).toBeLessThan(17_000);
});

it('keeps a program that was moved or installed, and the count of hard links', () => {
  const { files, tree, timeline } = open();
  const curl = DEBIAN_PACKAGES['curl']!.programs['curl'];
  files.rename('/b/a', '/cat');
  files.link('/cat', '/twin');
  tree.root.set('curl', new FileNode(tree, OWNER, new Uint8Array(64), curl));
  const after = reopen(timeline).files;
  expect(after.stat('/twin')).toMatchObject({ links: 2, node: { program: cat } });
  expect((after.stat('/curl').node as FileNode).program).toBe(curl);
  expect(after.exists('/b/a')).toBe(false);
});

it('replaces a disk of an earlier format in one entry', () => {
  const earlier = open();
  earlier.files.write('/a/note', 'kept');
  earlier.files.removeFile('/a/b/c');
  const timeline = new Timeline({ startAt: 0 });
  timeline.put('/sim/node/host', recordInode(earlier.tree.root)!);
  open(timeline);
  expect(describeFiles(reopen(timeline).files)).toEqual(describeFiles(earlier.files));
  expect([timeline.get('/sim/node/host'), timeline.entries.length]).toEqual([undefined, 2]);
});

it('opens what is left when a record is lost, and deletes what no directory leads to', () => {
  const { files, timeline } = open();
  files.makeDirectory('/lost');
  files.write('/lost/file', filled(1_000));
  files.write('/kept', 'whole');
  const after = reopen(timeline, (base) => ({
    ...base,
    items: new Map([...base.items].filter(([, { value }]) => !Buffer.from(value.encode()).includes('"lost"'))),
  }));
  expect([after.files.exists('/lost'), after.files.readText('/kept')]).toEqual([false, 'whole']);
  expect(after.timeline.list('/sim/node/')).toHaveLength(3);
});

it("exports no byte of a machine's keys, and all its other files", () => {
  const { files, timeline } = open();
  files.makeDirectories('/etc/kubernetes/pki');
  files.write('/etc/kubernetes/pki/ca.key', 'PRIVATE'.repeat(200));
  files.write('/etc/kubernetes/admin.conf', 'PRIVATE');
  files.write('/etc/kubernetes/notes', 'mine');
  files.link('/etc/kubernetes/notes', '/etc/kubernetes/pki/notes');
  const after = reopen(timeline, (base) => {
    const exported = withoutKeys(base);
    expect(Buffer.concat([...exported.items.values()].map(({ value }) => value.encode())).includes('PRIVATE')).toBe(
      false,
    );
    return exported;
  });
  expect([after.files.list('/etc/kubernetes'), after.files.readText('/etc/kubernetes/notes')]).toEqual([
    ['notes'],
    'mine',
  ]);
});
