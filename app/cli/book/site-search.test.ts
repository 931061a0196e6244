import { expect, it } from 'vitest';
import { siteSearch } from './site-search.ts';

const pageOf = (link: string, name: string) => ({ link, title: name, section: '', excerpt: '', names: [name] });
const search = siteSearch([], [pageOf('cka', 'cka'), pageOf('ckad', 'ckad'), pageOf('what-if', 'What if')]);

it.each([
  ['CKA', ['cka']],
  ['a study plan for the CKAD', ['ckad']],
  ['What if?', ['what-if']],
  ['what if etcd stops', []],
  ['restore an etcd snapshot in the CKA', []],
  ['', []],
])('finds the pages that "%s" names', (query, links) => {
  expect(search(query).map(({ link }) => link)).toEqual(links);
});
