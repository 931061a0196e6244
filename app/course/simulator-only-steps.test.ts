import { expect, test } from 'vitest';
import { builtInChapters } from './loader/testing.ts';
import { chapterOn } from './simulator-only-steps.ts';

const chapters = builtInChapters();
const find = (id: string) => chapters.find(({ chapter }) => chapter.id === id)!;

test('on kind, a note replaces a step that needs the simulator, and later steps need what it needed', () => {
  const loaded = find('leader-and-majority');
  const steps = loaded.chapter.steps.map((step) =>
    step.id === 'lose-two' ? { ...step, whySimulatorOnly: 'It needs three members.' } : step,
  );
  const whole = { ...loaded, chapter: { ...loaded.chapter, steps } };
  const { chapter, blocks } = chapterOn('kind', whole);
  expect(chapter.steps.map(({ id }) => id)).not.toContain('lose-two');
  expect(chapter.steps.at(-1)).toMatchObject({ id: 'size-it', needs: ['lose-one'] });
  expect(blocks.filter((block) => 'step' in block && block.step === 'lose-two')).toEqual([]);
  expect(JSON.stringify(blocks)).toMatch(/Lose a second member\S+ runs only on the simulated cluster. It needs three/);
  expect(chapterOn('kind', find('on-call')).chapter.drills[0]!.needs).toEqual(['back']);
  expect(chapterOn('sim', whole)).toBe(whole);
});

test('at least 28 chapters run on kind, and the others say why not', () => {
  const others = chapters.map(({ chapter }) => chapter).filter(({ backends }) => !backends.includes('kind'));
  expect(chapters.length - others.length).toBeGreaterThanOrEqual(28);
  expect(others.filter(({ whySimulatorOnly }) => !whySimulatorOnly)).toEqual([]);
});

test('on kind, text about a step that was left out goes too', () => {
  const textOn = (provider: 'sim' | 'kind'): string =>
    JSON.stringify(chapterOn(provider, find('a-real-cluster')).blocks);
  for (const words of ['lab image login', 'each node fetched']) {
    expect(textOn('sim')).toContain(words);
    expect(textOn('kind')).not.toContain(words);
  }
});
