import { expect, test } from 'vitest';
import { repeatedField } from './repeated-field.ts';

test.each([
  ['spec:\n  nodeName: a\n  nodeName: ""\n', { name: 'nodeName', lines: [2, 3] }],
  ['a: 1\n---\nb: [1]\nc: 2\nb: [2]\n', { name: 'b', lines: [3, 5] }],
  ['a: 1\na: 1\n', undefined],
  ['a: 1\n---\na: 2\n', undefined],
  ['- name: a\n- name: b\n', undefined],
  ['a: &a { x: 1 }\nb: &b { y: 1 }\nc:\n  <<: *a\n  <<: *b\n', undefined],
])('%j repeats %j', (text, repeated) => {
  expect(repeatedField(text)).toEqual(repeated);
});
