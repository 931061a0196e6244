import { expect, test } from 'vitest';
import { Scene } from './scene.ts';

type Context = ReturnType<ConstructorParameters<typeof Scene>[1]>;

test.each([
  [{ moved: 'done' }, ['steps-moved']],
  [{ moved: 'open', removed: 'done' }, []],
] as const)('a cluster that has seen %o gives the notices %o, once', async (states, expected) => {
  const notices: string[] = [];
  const context = { cluster: { capability: () => undefined }, signal: new AbortController().signal };
  const chapter = { id: 'old', steps: [], faults: [], removedSteps: ['removed'] };
  const scene = new Scene(
    chapter,
    () => context as unknown as Context,
    ({ id }) => notices.push(id),
  );
  scene.note.states = states;
  await scene.follow(() => 'open');
  await scene.follow(() => 'open');
  expect(notices).toEqual(expected);
});

test('the notice names the chapter that has the steps now, and ends with the workspace', async () => {
  const notices: object[] = [];
  const context = { cluster: { capability: () => undefined }, signal: new AbortController().signal };
  const half = (title: string, step: string) => ({
    title,
    splitFrom: { chapter: 'old', steps: [step], predictions: [], quiz: [] },
  });
  const scene = new Scene(
    { id: 'old', steps: [], faults: [] },
    () => context as unknown as Context,
    (notice) => notices.push(notice),
    [half('Walls', 'deny'), half('Roofs', 'cover')],
  );
  scene.note.states = { deny: 'done', cover: 'open' };
  await scene.follow(() => 'open');
  expect(notices).toMatchObject([{ title: 'Some steps that you did are now in “Walls”', isAboutObjects: true }]);
});
