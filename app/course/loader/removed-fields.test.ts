import { expect, it } from 'vitest';
import { parseChapter } from '../index.ts';

function load(fields: object, text = ''): void {
  const head = { apiVersion: 'lab/v1alpha1', kind: 'Chapter', id: 'one', title: 'One', minutes: 1 };
  const steps = [{ id: 'do', checks: [{ id: 'it', cel: 'false' }], ...fields }];
  parseChapter(`---\n${JSON.stringify({ ...head, difficulty: 'beginner', steps })}\n---\n${text}`, 'one');
}

it.each([
  [{ lead: 'terminal' }, 'lead: was removed. Delete it.'],
  [{ layer: 'traffic' }, 'layer: was removed. Use overlays: [NAME]'],
  [{ holdsBack: ['answer'] }, 'answer was removed. Use band.'],
  [{ holdsBack: ['map', 'leaders'] }, 'leaders was removed. Use map.'],
  [{ holdsBack: ['mpa'] }, 'mpa is none of map, band'],
  [{ checks: [{ id: 'it', unchanged: { mentioned: [] } }] }, 'mentioned: was removed.'],
])('a step with %j is told what to write', (fields, message) => {
  expect(() => load(fields)).toThrow(message);
});

it('so is a prediction', () => {
  const prediction = ':::predict{#guess step=do holdsBack=counts answer="Yes."}\nWill it?\n:::\n';
  expect(() => load({}, prediction)).toThrow('counts was removed. Use band.');
});
