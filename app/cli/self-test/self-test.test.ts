import { existsSync } from 'node:fs';
import { expect, it } from 'vitest';
import { SELF_TEST_PREFIX } from '../../contracts/ipc/self-test.ts';
import { selfTest } from './self-test.ts';

async function testApp(script: string, stageLimitMs?: number) {
  const lines: string[] = [];
  const say = `const say = (event) => fs.writeSync(1, '${SELF_TEST_PREFIX}' + JSON.stringify(event) + '\\n');`;
  // The tests may run on Electron, which the self-test would start as an app.
  const command = ['node', '-e', say + script];
  const hasPassed = await selfTest({ command, print: (line) => lines.push(line), stageLimitMs });
  return { hasPassed, lines };
}

it('starts the app twice on one folder, and removes it', async () => {
  const { hasPassed, lines } = await testApp(
    `say({ type: 'stage', name: process.env.ORRERY_DATA }); say({ type: 'passed' });`,
  );
  expect(hasPassed).toBe(true);
  expect(lines[1]).toContain('orrery-test-');
  expect(lines[3]).toBe(lines[1]);
  expect(existsSync(lines[1]!.replace(/^ok +/, ''))).toBe(false);
});

it.each([
  ['reports a failure', `say({ type: 'failed', reason: 'No prompt' })`, 'bash', 'No prompt'],
  ['crashes', `fs.writeSync(2, 'no library\\n'); process.exit(3)`, 'bash', 'no library'],
  ['is closed early', '', 'bash', 'The app ended with exit code 0.'],
  ['crashes while it quits', `say({ type: 'passed' }); process.exit(3)`, 'quit', 'The app ended with exit code 3.'],
])('names the stage when the app %s', async (_, script, stage, detail) => {
  const { hasPassed, lines } = await testApp(`say({ type: 'stage', name: 'bash' }); ${script}`);
  expect(hasPassed).toBe(false);
  expect(lines).toContain(`FAIL  ${stage}`);
  expect(lines).toContain(`      ${detail}`);
});

it('ends an app that hangs', async () => {
  const { lines } = await testApp('setInterval(() => {}, 1000)', 50);
  expect(lines.slice(0, 2)).toEqual(['FAIL  open the window', '      The app did not answer for 0.05 seconds.']);
});
