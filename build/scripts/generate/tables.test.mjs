import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { committedRecordings, root } from '../paths.mjs';
import { readGoPackage, readProto, readRegistered } from './tables/go-source.mjs';
import { generateTables, RECORDED_TABLES, SOURCE_TABLES } from './tables/index.mjs';

const recordings = process.env['ORRERY_RECORDINGS'] || committedRecordings;

describe('the tables', () => {
  let generated;
  const expectSame = (name) =>
    expect((generated ??= generateTables(recordings))[name]).toBe(readFileSync(path.join(root, name), 'utf8'));

  it.each(RECORDED_TABLES)('%s is what the recording gives', expectSame);

  const hasSource = existsSync(path.join(recordings, 'source'));
  it.skipIf(!hasSource).each(SOURCE_TABLES)('%s is what the Go source gives', expectSame);

  it('all have a generator, but for our own texts', () => {
    const files = readdirSync(path.join(root, 'app/sim/resources'), { recursive: true })
      .map((name) => `app/sim/resources/${name.replaceAll(path.sep, '/')}`)
      .filter((name) => name.endsWith('.json') && !name.includes('/generated/'));
    const known = [...RECORDED_TABLES, ...SOURCE_TABLES];
    expect(files.filter((name) => !known.includes(name))).toEqual(['app/sim/resources/schemas/texts.json']);
  });
});

function folderWith(files) {
  const folder = mkdtempSync(path.join(tmpdir(), 'orrery-tables-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, lines] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), lines.join('\r\n'));
  }
  return folder;
}

it('says what a folder lacks', () => {
  expect(() => generateTables(folderWith({}))).toThrow('holds no recording');
  expect(() => generateTables(folderWith({ 'kubernetes/tables.json': ['{}'] }))).toThrow('source is missing');
});

it('reads the declarations of a Go package', () => {
  const folder = folderWith({
    'types.go': [
      'type Lamp struct {',
      '\tSocket `json:",inline" protobuf:"bytes,2,opt,name=socket"`',
      '\t// Old int32 `json:"old"`',
      '\tRGB   *int32 `json:"rgb,omitempty" protobuf:"varint,1,opt,name=rgb"`',
      '}',
    ],
    'generated.proto': [
      'package example.v1;',
      'message Lamp {',
      '  optional Socket socket = 2;',
      '  // optional int32 old = 9;',
      '  repeated int32 rgb = 1;',
      '  map<string, .other.Amount> limits = 3;',
      '}',
    ],
    'register.go': ['const GroupName = "example.com"', '\t\t&Lamp{},', '\t\t&LampList{},'],
  });
  expect(readGoPackage(folder).structs.get('Lamp')).toMatchObject([
    { name: 'Socket', json: 'inline', tag: '2', isOmitted: false },
    { name: 'RGB', type: '*int32', json: 'rgb', tag: '1', isOmitted: true },
  ]);
  expect(readProto(folder).messages.get('Lamp')).toEqual([
    { tag: '2', name: 'socket', type: 'example.v1.Socket' },
    { tag: '1', name: 'rgb', type: '*int32' },
    { tag: '3', name: 'limits', type: 'map<string,other.Amount>' },
  ]);
  expect(readRegistered(folder)).toEqual({ group: 'example.com', kinds: ['Lamp'] });
});
