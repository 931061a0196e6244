// Reads the words of all advice. It catches a forgotten warning; whether a warning is true is for the reviewer.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';

/** An instruction or a command that destroys something, but no account of what Kubernetes does. */
const DESTROYS =
  /(?:^|[.,:|] |\b(?:or|and|then|so|after|must be) )(?:delete|uninstall(?:ed)?|(?<=after )deleting) (?:it|its|the|this|that|them|those|an?|and|or(?! jsonpath)|all|your)\b|[\n`](?:kubectl delete|helm uninstall) |replace --force|kubeadm reset|member remove|remove (?:the finalizer|\S* ?\S*resourceVersion)/im;
const SAFE_WAY =
  /\b(?:undo|keep|check|prefer|scale|back up|bring .* back|another name|rollback|reconnect|leave it out|export .* again)\b/i;
const LOSS = /\b(?:go(?:es)? with it|loses?|lost)\b/;

function isHarmful(text: string): boolean {
  const at = text.search(DESTROYS);
  return at >= 0 && !(SAFE_WAY.test(text.slice(0, at)) && LOSS.test(text));
}

const textsIn = (folder: string, ending: string): string[] =>
  readdirSync(path.join(import.meta.dirname, folder))
    .filter((name) => name.endsWith(ending))
    .map((name) => readFileSync(path.join(import.meta.dirname, folder, name), 'utf8'));

/** The samples reach every rule, and `error-command.test.ts` keeps this file equal to their answers. */
const answers = textsIn('samples', 'explained.txt').flatMap((text) => text.match(/(?<=^ {2})[^>].*\]$/gm) ?? []);
/** These include the branches that no sample takes. */
const sentences = [...textsIn('rules', '.ts'), ...textsIn('search', '.ts')].flatMap(
  (source) => source.match(/(?<=(['"`]))[A-Z$].*\.(?=\1)/g) ?? [],
);
const entries = textsIn('../../../labs/reference', '.md').flatMap((text) => text.split(/^## .*\s+<!--.*-->/m));

it.each([
  ['answers to the samples', answers],
  ['sentences of the rules', sentences],
  ['reference entries', entries],
])('the %s give the safe way before a deletion, and say what is lost', (_, texts) => {
  expect(texts.length).toBeGreaterThan(100);
  expect(texts.filter(isHarmful)).toEqual([]);
});

it.each([
  'Delete it, or have the chart use another name. Its Pods go with it.',
  'Undo that change, or use kubectl replace --force.',
  'Remove `metadata.resourceVersion` from the file, or export the object again.',
])('recognizes harmful advice: %s', (text) => {
  expect(isHarmful(text)).toBe(true);
});
