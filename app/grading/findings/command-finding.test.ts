import { expect, it } from 'vitest';
import { commandFinding } from './command-finding.ts';

const check = { run: 'grep -q on mode', expected: 'the mode is on', found: 'cat mode' };
const failure = { place: 'on worker-1', code: 2 };
const terminalWith = (text: string) => async (script: string) => `# ${script}\r\n=found=\r\n${text}=found=\r\n# `;

it.each([
  ['  off\r\n\r\nlocked\r\n', 'off; locked'],
  ['\r\n', 'nothing'],
])('reports what the second command printed, without the prompt: %j', async (printed, observed) => {
  const finding = await commandFinding(check, failure, terminalWith(printed));
  expect(finding).toMatchObject({ expected: 'the mode is on (on worker-1)', observed });
});

it('reports the exit code if there is no second command', async () => {
  expect(await commandFinding({ run: check.run }, failure, terminalWith('unasked'))).toMatchObject({
    expected: 'this command succeeds: grep -q on mode (on worker-1)',
    observed: 'the test failed with exit code 2',
  });
});
