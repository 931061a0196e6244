// Why's words about each fault are stored, so that a change to them shows in a diff.
import { existsSync, readFileSync } from 'node:fs';
import { diffLines } from 'diff';
import type { Statements } from './speakers.ts';

/** What a change anywhere in the simulator may shift, and what takes its place. */
const INCIDENTAL: readonly (readonly [RegExp, string])[] = [
  [/\b(shop|db|reader|writer|coredns|kube-proxy|kindnet)(-[bcdfghj-np-tv-xz2-9]{5,10}\b)+/g, '$1-*'],
  [/\b\d+ (min( \d+ s)?|s)\b/g, 'N s'],
  [/\b(10\.\d+|172\.18)\.\d+\.\d+\b/g, 'ADDRESS'],
  [/\b[\da-f]{64}\b/g, 'ID'],
  [/\(combined from similar events\): /g, ''],
  // Each of a component's watches logs the same error.
  [/failed to list \*v1\.\w+: Get \\"(https:\/\/[^/]+)[^"]*"/g, 'failed to list KIND at $1'],
  [/\bline \d+/g, 'line N'],
  [/:v1\.\d+\.\d+\b/g, ':VERSION'],
  [/\b[EFIW]\d{4} [\d:.]+ +\d+ /g, ''],
  // A container in a crash loop goes through these in turn, and so does a pull.
  [/status is (Error|CrashLoopBackOff|RunContainerError|StartError)\b/g, 'status is CrashLoopBackOff'],
  [/status is ErrImagePull\b/g, 'status is ImagePullBackOff'],
];

const steady = (text: string): string => INCIDENTAL.reduce((left, [pattern, by]) => left.replace(pattern, by), text);
const sortedSet = (lines: readonly string[]): string[] => [...new Set(lines)].sort();

/** The answers of one moment. Symptoms that have the same causes stand together, above those. */
export function wordsOf(diagnoses: Statements['diagnoses']): string {
  const healthy: string[] = [];
  const symptoms = new Map<string, string[]>();
  for (const { object, diagnosis } of diagnoses) {
    const [symptom, ...causes] = diagnosis.causes.map(({ summary }) => steady(summary));
    const chain = causes.map((cause) => `  ← ${cause}\n`).join('');
    if (diagnosis.healthy) healthy.push(steady(`${object.kind}/${object.name}`));
    else symptoms.set(chain, [...(symptoms.get(chain) ?? []), `${diagnosis.verdict}: ${symptom}\n`]);
  }
  const groups = [...symptoms].map(([chain, lines]) => sortedSet(lines).join('') + chain);
  return `${sortedSet(groups).join('')}healthy: ${symptoms.size === 0 ? 'all' : sortedSet(healthy).join(', ') || 'none'}\n`;
}

/** The lines that differ from the stored ones, as a diff shows them. Empty: none does. */
export function changedWords(file: string, words: string): string {
  const stored = existsSync(file) ? readFileSync(file, 'utf8').replaceAll('\r', '') : '';
  return diffLines(stored, words)
    .filter(({ added, removed }) => added || removed)
    .map(({ added, value }) => value.trimEnd().replace(/^/gm, added ? '+ ' : '- '))
    .join('\n');
}
