import { expect, it } from 'vitest';
import { hasFoundDifferences } from './exit-status.ts';

it.each([
  ['kubectl diff -f shop.yaml', 1, true],
  ['manifests $ k diff -f shop.yaml', 1, true],
  ['clear; kubectl diff -f shop.yaml', 1, true],
  ['kubectl diff -f missing.yaml', 2, false],
  ['kubectl diff -f shop.yaml; kubectl apply -f shop.yaml', 1, false],
  ['kubectl apply -f shop.yaml', 1, false],
])('"%s" with the exit status %i has found differences: %s', (commandLine, exitCode, expected) => {
  expect(hasFoundDifferences(commandLine, exitCode)).toBe(expected);
});
