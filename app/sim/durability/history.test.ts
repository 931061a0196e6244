import { beforeEach, expect, it } from 'vitest';
import { MemoryStore } from '../etcd/memory-store.ts';
import { INSTANCES } from '../machinery/nodes/hardware-records.ts';
import { CommandRevisions } from './command-revisions.ts';
import { marksIn, momentsOfRevision, restoreTest } from './history.ts';
import { HardwareRecord } from './image.ts';
import { Timeline } from './timeline.ts';
import { startWriteLog } from './write-log.ts';

const FILE = '/sim/node/disks/0/1';

let timeline: Timeline;
let store: MemoryStore;
let commands: CommandRevisions;
let isEtcdRunning: boolean;
let nextMark: string | undefined;

beforeEach(() => {
  let now = 0;
  timeline = new Timeline({ startAt: now });
  timeline.now = () => ++now;
  store = new MemoryStore((batch) => (timeline.record(batch, nextMark), []));
  isEtcdRunning = true;
  commands = new CommandRevisions(timeline, {
    disk: store,
    get revision() {
      return store.revision;
    },
    get running() {
      return isEtcdRunning;
    },
  });
  writeFile('old');
  write();
});

/** Without a mark, it is a heartbeat. */
function write(mark?: string): void {
  nextMark = mark;
  store.txn({ compare: [], success: [{ type: 'put', key: 'key', value: { encode: () => Buffer.from('') } }] }, []);
  nextMark = undefined;
}

function writeFile(text: string): void {
  timeline.saveBeforeNextEntry({ kind: 'files', save: () => timeline.put(FILE, { text }) });
  commands.filesChanged();
}

function run(text: string | undefined, work: () => void): void {
  const command = commands.begin(text);
  work();
  command.end();
}

/** Each line, with the file that its name leads to. */
function history(): string[] {
  timeline.saveFiles();
  return marksIn(timeline.past).map(({ name, revision, what }) => {
    const { entry } = momentsOfRevision(timeline.past, revision).find((moment) => moment.name === name)!;
    const { text } = HardwareRecord.of(timeline.imageAt(entry).items.get(FILE)!.value) as { text: string };
    return `${name} ${what}: ${text}`;
  });
}

it("lists the learner's commands that changed files, each once and with a revision of its own", () => {
  run('read', () => {});
  run('rm', () => writeFile('one'));
  run('rm', () => {
    writeFile('two');
    write();
    writeFile('three');
  });
  run(undefined, () => writeFile("Orrery's"));
  write();
  writeFile('background');
  expect(history()).toEqual(['3 rm: one', '5 rm: three']);
});

it('leads a write to the files of its time, whoever writes next', () => {
  const waiting = commands.begin('waiting');
  write('first');
  writeFile('by the command');
  waiting.end();
  write('second');
  writeFile('background');
  expect(history()).toEqual(['3 first: old', '4 waiting: by the command', '5 second: by the command']);
});

it('makes no revision while etcd is stopped, and still leads to each command', () => {
  write('write');
  isEtcdRunning = false;
  run('mv', () => writeFile('one'));
  run('sed', () => writeFile('two'));
  expect(history()).toEqual(['3 write: old', '3.2 mv: one', '3.3 sed: two']);
  expect(store.revision).toBe(3);
});

it('lists each line that was typed into a program, and nothing while that program is idle', () => {
  const client = commands.begin('redis-cli');
  client.keysTyped(false);
  write();
  writeFile('background');
  for (const text of ['one', 'two']) {
    client.keysTyped(true);
    writeFile('half');
    timeline.saveFiles();
    writeFile(text);
  }
  write();
  writeFile('background');
  expect(history()).toEqual(['4 redis-cli: one', '5 redis-cli: two']);
});

it('makes one short line of a long command', () => {
  run(`cat <<E\n\x1b${'x'.repeat(200)}`, () => writeFile('one'));
  expect(history()).toEqual([`3 cat <<E ${'x'.repeat(91)}…: one`]);
});

it('tells a fault from the write before it, and takes along what follows from each', () => {
  write('write');
  startWriteLog(timeline);
  const afterWrite = timeline.last.seq;
  timeline.put(`${INSTANCES}worker-1`, { state: 'stopped' });
  timeline.put('/sim/worker-1/sandboxes/a', { state: 'not-ready' });
  expect(history()).toEqual(['3 write: old', '3.2 powered off worker-1: old']);
  expect(momentsOfRevision(timeline.past, 3).map(({ entry }) => entry)).toEqual([afterWrite, timeline.last.seq]);
});

it('tells the moments before a restore of etcd from those after it', () => {
  write('kept');
  const backup = store.content;
  write('lost');
  write('lost too');
  write();
  store.replace(backup);
  writeFile('restored');
  write();
  write('new');
  write();
  expect(history()).toEqual(['3 kept: old', '4 lost: old', '5.1 lost too: old', '5 new: restored']);
  const names = (revision: number) => momentsOfRevision(timeline.past, revision).map(({ name }) => name);
  expect([names(4), names(6), names(7)]).toEqual([['4', '4.2'], ['6.1', '6'], []]);
  expect(marksIn(timeline.past).map(restoreTest(timeline.past))).toEqual([true, true, true, false]);
});
