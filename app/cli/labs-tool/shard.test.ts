import { expect, it } from 'vitest';
import { parseShard, shareOf } from './shard.ts';

it('gives each proof to exactly one shard', () => {
  const proofs = ['a', 'b', 'c', 'd', 'e'];
  const shares = ['1/3', '2/3', '3/3'].map((shard) => shareOf(proofs, parseShard(shard)));
  expect(shares).toEqual([['a', 'd'], ['b', 'e'], ['c']]);
  expect(shareOf(proofs, parseShard())).toEqual(proofs);
});

it.each(['0/4', '5/4', '1/0', '2', '1/2/3', ''])('refuses the shard "%s"', (shard) => {
  expect(() => parseShard(shard)).toThrow('--shard takes I/N');
});
