import { expect, it } from 'vitest';
import { bundledPrograms } from './bundled-programs.mjs';

const withKind = (kind) => (name) => (name === 'kind' ? kind() : Promise.resolve({ source: 'release' }));

it('fails a release without kind, and lets a build for tests go on', async () => {
  const ensure = withKind(() => Promise.reject(new Error('kind could not be downloaded')));
  await expect(bundledPrograms({ fallback: false }, ensure)).rejects.toThrow('could not be downloaded');
  expect(Object.keys(await bundledPrograms({ fallback: true }, ensure))).toEqual(['kubectl', 'helm']);
});

it('takes another build of kind only for tests', async () => {
  const ensure = withKind(() => Promise.resolve({ source: 'conda-forge' }));
  await expect(bundledPrograms({ fallback: false }, ensure)).rejects.toThrow('for tests only');
  expect(await bundledPrograms({ fallback: true }, ensure)).toHaveProperty('kind');
});
