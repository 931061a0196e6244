// The chapter `find-the-fault`: the hints lead to real evidence, and an incident takes both a diagnosis and a repair.
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { SeededRandom } from '../../base/clock/index.ts';
import { drawCalls } from '../../course/incident-draw.ts';
import { loadChapter } from '../../course/loader/loader.ts';
import { openStepOf } from '../../course/open-step.ts';
import { setupDigests } from '../../course/progress/edition.ts';
import { Bench } from './bench.ts';
import { simulated } from './ground.ts';

const CHAPTER = loadChapter(path.resolve('labs/057-find-the-fault'));
const { pool, first: neverWorked = [], oneOf: wasWorking = [] } = CHAPTER.chapter.drills[0]!;
const STEP = 'shift-1';

test('every draw has an app that never worked, and the shop that did', () => {
  const drawsAfter = (scored: readonly string[]): string[][] =>
    Array.from({ length: 60 }, (_, seed) =>
      drawCalls(CHAPTER.chapter, {}, new SeededRandom(seed), { shift: scored }),
    ).map((drawn) => drawn['shift']!);
  for (const draw of [[], neverWorked, wasWorking].flatMap(drawsAfter)) {
    expect(draw.some((id) => neverWorked.includes(id))).toBe(true);
    expect(draw.some((id) => wasWorking.includes(id))).toBe(true);
  }
  expect(new Set(drawsAfter([]).flat()).size).toBe(pool.length);
});

test('the clusters that 0.11.0 saved still fit the chapter', () => {
  expect(setupDigests(CHAPTER)).toMatchObject({
    chapter: '5a859080',
    'fault/wrong-key': 'cd01c8b9',
    'fault/wrong-selector': '119e4863',
    'fault/wrong-port': '0ef7ed54',
    'fault/other-claim': '95f68145',
    'fault/sealed-volume': '28a72128',
    'fault/misspelt-program': '37ec2653',
    'fault/never-ready': 'a964b0c0',
    'fault/unknown-tag': 'fd6bb79c',
    'fault/too-hungry': 'f84ecf76',
    'fault/wrong-system': '42d9c986',
  });
});

describe('on a cluster', () => {
  let bench: Bench;
  const tools = { tools: path.resolve('.cache/tools'), labCommand: '', runtime: '' };
  beforeEach(() => (bench = new Bench(tools, simulated)).start());
  afterEach(() => bench.dispose());

  function start(id: string) {
    const drills = [{ id: 'shift', take: 1, needs: [], pool: pool.filter((one) => one.id === id) }];
    return bench.open({ ...CHAPTER, chapter: { ...CHAPTER.chapter, steps: [], drills } });
  }

  test.each(pool)('$id: the command in the hint prints the line in the picture', async ({ id, hints, cause }) => {
    const run = await start(id);
    // A learner who leaves and returns must find the fault as it was.
    if (wasWorking.includes(id)) await bench.restart();
    await bench.pass(30_000);
    await run.check();
    expect(openStepOf(run.view())).toMatchObject({ checks: [] });
    expect(bench.stepView(STEP).checks).not.toContainEqual(
      expect.objectContaining({ role: 'constraint', state: 'failing' }),
    );

    const [, , line] = /::route\{stopped=\d line=(["'])(.+)\1\}/.exec(cause)!;
    const commands = hints[1]!.match(/(?<=`)kubectl [^`]+/g)!;
    const { code, output } = await bench.runLine(commands.join(' && '));
    expect(output.replaceAll(/ +/g, ' ')).toContain(line);
    expect(code).toBe(0);
  });

  test('an early repair waits for the diagnosis, and any fair question scores', async () => {
    const run = await start('stuck-release');
    await bench.play(run.step(STEP).solve);
    await bench.pass(60_000);
    await run.check();
    expect(bench.stepView(STEP).state).toBe('open');
    await run.answer(STEP, 'Do requests get the right answer?');
    expect(bench.stepView(STEP).heldBack).toContain('map');
    await run.answer(STEP, "The new Pod is not ready, because it listens on another port than the probe's");
    expect(run.view().drills[0]!.results).toMatchObject([{ outcome: 'scored' }]);
  });

  test.each(['delete deployment front', 'delete service front', 'scale deployment front --replicas=0'])(
    'after kubectl %s, the rule is broken before the endpoints show it',
    async (harm) => {
      const run = await start('wrong-selector');
      await bench.play(run.step(STEP).solve);
      await bench.pass(10_000);
      bench.cluster.capability('time')!.pause();
      await bench.play([`kubectl -n shop ${harm}`]);
      await bench.answer(run.step(STEP));
      await run.check();
      expect(bench.stepView(STEP).checks).toContainEqual(
        expect.objectContaining({ id: 'rest-kept', state: 'failing' }),
      );
    },
  );

  test('wrong evidence costs the score, and the right evidence opens the map but repairs nothing', async () => {
    const run = await start('too-hungry');
    await run.answer(STEP, 'Does it have a node?');
    await run.answer(STEP, 'The Pod asks for a claim that does not exist');
    await bench.answer(run.step(STEP));
    expect(bench.stepView(STEP).state).toBe('open');
    expect(bench.stepView(STEP).heldBack).toBeUndefined();
    await bench.play(run.step(STEP).solve);
    expect(await bench.completes(run.step(STEP))).toBe(true);
    expect(run.view().drills[0]!.results).toMatchObject([{ outcome: 'helped' }]);
  });
});
