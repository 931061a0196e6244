import { expect, it } from 'vitest';
import { bundlerProblem } from './bundler-library.mjs';

/** @param {string} code @param {string} message */
const failsWith = (code, message) => () => {
  throw Object.assign(new Error(message), { code });
};
const REASON = 'An Application Control policy has blocked this file.';
const blocked = failsWith('ERR_DLOPEN_FAILED', `${REASON}\r\nC:\\orrery\\rolldown-binding.win32-x64-msvc.node`);

it('quotes why Windows refused the library, and names the policy and a way out', () => {
  const problem = bundlerProblem('library', 'win32', blocked);
  expect(problem).toContain(`  ${REASON}\n`);
  expect(problem).toMatch(/Smart App Control[^]*WSL 2/);
});

it('says nothing if the library loads, is only missing, or fails on another system', () => {
  expect(bundlerProblem('library', 'win32', () => ({}))).toBeUndefined();
  expect(bundlerProblem('library', 'win32', failsWith('MODULE_NOT_FOUND', 'Cannot find module'))).toBeUndefined();
  expect(bundlerProblem('library', 'linux', blocked)).toBeUndefined();
});
