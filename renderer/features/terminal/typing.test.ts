import { expect, test } from 'vitest';
import { keysFor, type PromptState } from './typing.ts';

const own: PromptState = { phase: 'prompt', line: '$ half', isFullScreen: false, hasBracketedPaste: true };
const running: PromptState = { ...own, phase: 'running', line: 'root@worker-1:/# half', hasBracketedPaste: false };
const node: PromptState = { ...running, login: { node: 'worker-1', isAtPrompt: true } };
const busyNode: PromptState = { ...running, login: { node: 'worker-1', isAtPrompt: false } };
const block = { text: 'one\r\ntwo\n', run: false };
const nodeBlock = { ...block, machine: 'worker-1' };

test('a block replaces what is typed and is pasted whole', () => {
  expect(keysFor(block, own)).toEqual({ keys: '\x1b[24~\x1b[200~one\rtwo\x1b[201~' });
});

test('without bracketed paste the second line waits for Enter and a new prompt on the same node', () => {
  const { keys, rest } = keysFor(nodeBlock, node)!;
  expect(keys).toBe('\x05\x15one');
  const fresh = { ...node, line: 'root@worker-1:/#' };
  expect(keysFor(rest!, fresh)).toBeUndefined();
  const entered = { ...rest!, waitsForEnter: false };
  expect(keysFor(entered, node)).toBeUndefined();
  expect(keysFor(entered, own)).toBeUndefined();
  expect(keysFor(entered, fresh)).toEqual({ keys: '\x05\x15two' });
  expect(keysFor(entered, { ...busyNode, line: '>' })).toEqual({ keys: '\x05\x15two' });
});

test.each<[string, PromptState]>([
  ["the learner's own prompt", own],
  ['a prompt that only looks like that of the node', running],
  ['another node', { ...running, login: { node: 'worker-2', isAtPrompt: true } }],
  ['a program on the node', busyNode],
])("a node's command is not typed at %s", (_, prompt) => {
  expect(keysFor(nodeBlock, prompt)).toBeUndefined();
});

test.each<[string, PromptState]>([
  ['a node', node],
  ['a container', { ...running, line: '/ # ' }],
  ['a container under a shell without marks', { ...running, phase: 'starting', line: '/ $ ' }],
  ['vim', { ...running, phase: 'starting', line: '$ ', isFullScreen: true }],
  ['a running watch', { ...running, line: '' }],
])('a local command is not typed into %s', (_, prompt) => {
  expect(keysFor(block, prompt)).toBeUndefined();
});

test('a local shell without marks is typed into at its prompt', () => {
  expect(keysFor(block, { ...running, phase: 'starting', line: '$ ' })?.keys).toBe('\x05\x15one');
});

test('control characters cannot press keys', () => {
  expect(keysFor({ ...nodeBlock, text: 'a\rb\x1bc' }, node)?.keys).toBe('\x05\x15a b c');
});

test('a constrained PowerShell gets no control keys, and text only at an empty prompt', () => {
  const shell = { phase: 'starting', isConstrained: true, isFullScreen: false, hasBracketedPaste: false } as const;
  const keysAt = (line: string) => keysFor({ text: 'kubectl get pods', run: false }, { ...shell, line })?.keys;
  expect([keysAt('PS C:\\lab> '), keysAt('PS C:\\lab> ls')]).toEqual(['kubectl get pods', undefined]);
});

test('a PowerShell without PSReadLine has its line erased before the next command', () => {
  const shell = { phase: 'prompt', hasPlainInput: true, isFullScreen: false, hasBracketedPaste: false } as const;
  const typed = keysFor({ text: 'lab why', run: false }, { ...shell, line: 'PS> ls' });
  expect(typed?.keys).toBe(`\x1b[F${'\x7f'.repeat(6)}lab why`);
});
