import { expect, test } from 'vitest';
import { Command } from '../command/command.ts';
import { CONTAINER } from './container.ts';
import { apply } from './rule.ts';

const around = { kinds: [], shell: 'bash', kubeconfig: { namespace: 'default' } } as never;

test.each([
  ["psql -c 'SELEC 1'", 'ERROR:  syntax error at or near "SELEC"', 'psql'],
  ['sh -c "psql -f a.sql"', 'ERROR:  syntax error at or near "SELEC"', 'a program'],
  ['sh -c "ls -y"', "ls: invalid option -- 'y'", 'ls'],
])('the error of "%s" is put down to the program that ran', async (typed, message, program) => {
  const output = `${message}\ncommand terminated with exit code 1`;
  const command = Command.at(0, `kubectl exec db -- ${typed}`, around)!.withOutput(output);
  const advice = await apply(CONTAINER['option-in-container']!, command);
  expect(advice?.explanation).toBe(`This error comes from ${program} in the container, not from kubectl.`);
});
