import { existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { SELF_TEST_REPORT } from '../../contracts/ipc/self-test.ts';
import { selfTest } from './self-test.ts';

const APP = `
const report = path.join(process.env.ORRERY_DATA ?? process.argv[1], '${SELF_TEST_REPORT}');
const say = (line) => fs.appendFileSync(report, JSON.stringify(line) + '\\n');
say({ type: 'started', pid: process.pid });
process.on('exit', (code) => code === 0 && say({ type: 'quit' }));`;

function emptyFolder() {
  const folder = mkdtempSync(path.join(tmpdir(), 'orrery-desktop-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

async function testApp(script: string, stageLimitMs?: number) {
  const lines: string[] = [];
  // The tests may run on Electron, which the self-test would start as an app.
  const command = ['node', '-e', APP + script];
  const hasPassed = await selfTest({ command, print: (line) => lines.push(line), stageLimitMs });
  return { hasPassed, lines };
}

it('starts the app twice on one folder, and removes it', async () => {
  const { hasPassed, lines } = await testApp(
    `say({ type: 'stage', name: process.env.ORRERY_DATA }); say({ type: 'passed' });`,
  );
  expect(hasPassed).toBe(true);
  expect(lines[1]).toContain('orrery-test-café crème');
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

it.each([
  [`say({ type: 'passed' })`, 'The self-test passed.'],
  [`say({ type: 'passed' }); process.exit(3)`, 'The self-test failed at "quit".'],
  ['process.exit(3)', 'The self-test failed at "open the window".'],
])('follows an app without streams, whose launcher exits with 1: %s', async (script, verdict) => {
  const desktopData = path.join(emptyFolder(), 'Orrery');
  const launcher = `child_process.spawn('node', ['-e', ...process.argv.slice(1)], { stdio: 'ignore' }); process.exitCode = 1`;
  const command = ['node', '-e', launcher, APP + script, desktopData];
  const lines: string[] = [];
  await selfTest({ command, desktopData, print: (line) => lines.push(line) });
  expect(lines.at(-1)).toBe(verdict);
  expect(existsSync(desktopData)).toBe(false);
});

it('neither uses nor removes a data folder that exists', async () => {
  const desktopData = emptyFolder();
  expect(await selfTest({ command: ['node', '-v'], desktopData, print() {} })).toBe(false);
  expect(readdirSync(desktopData)).toEqual([]);
});
