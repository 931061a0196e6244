import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { parse } from 'yaml';
import { writeWhole } from '../base/files/index.ts';
import { TerminalKubeconfig } from '../cluster/ownership/terminal-kubeconfig.ts';
import { restoreKubeconfig } from './kubeconfig.ts';

const root = mkdtempSync(path.join(tmpdir(), 'orrery-moved-'));
afterAll(() => rmSync(root, { recursive: true }));
const at = (...parts: string[]) => path.join(root, ...parts);
const KEY = 'workspaces/users/jane.key';
for (const folder of ['data', 'original', 'mine']) writeWhole(at(folder, KEY), '');
for (const area of ['state', 'terminals']) writeWhole(at('original', area, 'file'), '');
const kubeconfig = (users: object[]) => JSON.stringify({ clusters: [], contexts: [], 'current-context': '', users });
const jane = (key: string) => [{ name: 'jane', user: { 'client-key': key } }];

test.each([
  ['the original of a copy', at('original', KEY), at('data', KEY)],
  ['a folder that has moved', at('gone', KEY), at('data', KEY)],
  ['another system', 'C:\\Users\\Zoë\\Orrery\\workspaces\\users\\jane.key', at('data', KEY)],
  ['a folder of the learner’s with a similar name', at('mine', KEY), at('mine', KEY)],
  ['a drive that is not plugged in', at('usb/jane.key'), at('usb/jane.key')],
  ['a relative path', KEY, KEY],
])('a saved kubeconfig finds a key in %s', (_, stored, expected) => {
  const [simulated, kind] = [at('data/kubeconfig'), at('data/kind/lab.kubeconfig')];
  writeWhole(at('saved'), kubeconfig(jane(stored)));
  writeWhole(simulated, kubeconfig([]));
  restoreKubeconfig(at('saved'), simulated, at('data'));
  const relay = { server: '', authority: '', token: '' };
  new TerminalKubeconfig(kind, kubeconfig([]), relay, { keepsUser: true }).write(kubeconfig(jane(stored)));
  for (const file of [simulated, kind])
    expect(parse(readFileSync(file, 'utf8'))).toMatchObject({ users: jane(expected) });
});
