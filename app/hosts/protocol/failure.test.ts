import { parseArgs } from 'node:util';
import { expect, test } from 'vitest';
import { OrreryError } from '../../base/errors/index.ts';
import { Defect, DEFECT_MESSAGE, sendDefectsTo } from '../../shared/defect.ts';
import { failedAnswer } from './failure.ts';

function thrownBy(action: () => unknown): unknown {
  try {
    return action();
  } catch (error) {
    return error;
  }
}

const DEFECT = { code: 'defect', message: DEFECT_MESSAGE };

test.each([
  ['a refusal', new OrreryError('no-undo', 'No.'), { code: 'no-undo', message: 'No.' }, []],
  ['a full disk', Object.assign(new Error('write'), { code: 'ENOSPC' }), { code: 'disk-full' }, ['warn']],
  ['aborted work', AbortSignal.abort().reason, { code: 'unexpected' }, ['warn']],
  ['a bad address', thrownBy(() => new URL('no address')), { message: 'Invalid URL' }, ['warn']],
  ['a bad flag', thrownBy(() => parseArgs({ args: ['--x'] })), { code: 'ERR_PARSE_ARGS_UNKNOWN_OPTION' }, ['warn']],
  ['any other error', new Error('No node.'), { code: 'unexpected', message: 'No node.' }, ['error']],
  ['a TypeError', new TypeError('x is undefined'), DEFECT, ['stack']],
  ['a Defect', new Defect('no handler'), DEFECT, ['stack']],
])('%s', (_, error, answered, logged) => {
  const entries: string[] = [];
  const at = (level: string) => () => void entries.push(level);
  sendDefectsTo((text) => void entries.push(text === (error as Error).stack ? 'stack' : text));
  const answer = failedAnswer('cluster:reset', error, { info: at('info'), warn: at('warn'), error: at('error') });
  expect(answer).toMatchObject({ ok: false, error: answered });
  expect(entries).toEqual(logged);
});
