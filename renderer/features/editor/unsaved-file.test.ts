import { expect, it } from 'vitest';
import { unsavedFileOf } from './unsaved-file.ts';

it.each([
  ['kubectl apply -f shop.yaml', '/lab', 'shop.yaml'],
  ['k diff --filename=./shop.yaml', '/lab', 'shop.yaml'],
  ['kubectl apply -f .', '/lab', 'shop.yaml'],
  ['helm upgrade site ./chart', '/lab', 'chart/values.yaml'],
  ['helm upgrade site . -f values.yaml', '/lab/chart', 'chart/values.yaml'],
  ['kubectl apply -f shop.yaml', '/lab/other', undefined],
  ['kubectl apply -f pod.yaml', '/lab', undefined],
  ['kubectl delete -f shop.yaml', '/lab', undefined],
  ['rm -f shop.yaml', '/lab', undefined],
])('%s in %s reads the unsaved %s', (line, cwd, expected) => {
  expect(unsavedFileOf(line, cwd, '/lab', ['shop.yaml', 'chart/values.yaml'])).toBe(expected);
});
