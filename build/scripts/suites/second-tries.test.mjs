import { existsSync } from 'node:fs';
import { expect, it } from 'vitest';
import { limitSecondTries, parseTolerated, toleratedTests } from './second-tries.mjs';

const run = (late, tolerated) => limitSecondTries(async () => ({ passed: 5, failed: 0, late }), tolerated)();

it('tolerates a second try of a listed test, or of any test in a listed file', async () => {
  const late = ['api/leases.console', 'why.spec.ts: finds the cause'];
  expect(await run(late, ['api/leases.console', 'why.spec.ts'])).toEqual({ passed: 5, failed: 0, late });
});

it('fails any other test that needed one, and says what to do', async () => {
  const result = await run(['why.spec.ts: finds the cause', 'why.spec.ts: finds'], ['why.spec.ts: finds']);
  expect(result).toMatchObject({ passed: 4, failed: 1, late: ['why.spec.ts: finds'] });
  expect(result.output).toMatch(/second try: why.spec.ts: finds the cause\n.*second-tries\.txt/);
});

it('wants a reason for each name', () => {
  expect(parseTolerated('# comment\r\n\r\na.spec.ts: b  # slow\r\n')).toEqual(['a.spec.ts: b']);
  expect(() => parseTolerated('a.spec.ts\n')).toThrow('NAME # REASON');
});

it('lists only files that exist', () => {
  const exists = (file) => existsSync(`e2e/specs/${file}`) || existsSync(`e2e/conformance/transcripts/${file}`);
  expect(toleratedTests().filter((name) => !exists(name.split(': ')[0]))).toEqual([]);
});
