import path from 'node:path';
import { expect, it } from 'vitest';
import type { ControlGroup } from '../contracts/lab/controls.ts';
import { Course } from './course.ts';
import { parsedChapters } from './loader/testing.ts';

const course = new Course(path.resolve('labs'), parsedChapters());
course.dispose();

/** How the course names the controls of each group. */
const NAMES: Readonly<Record<ControlGroup, RegExp>> = {
  steps: /step bar/i,
  views: /\b(Objects|Preview)\b/,
  replay: /\b(Play|Next hop|Details|[Rr]eplay)\b|(>|\*\*)(Next|Back)\b/,
  editor: /\bEditor\b/,
  journey: /\bJourney\b/,
  layers: /(>|\*\*)(Traffic|Resources|Storage)(<\/strong|\*\*)|\b(Traffic|Resources|Storage) overlay/,
  time: /(>|\*\*)(Pause|Resume time|Speed|Step)(<\/strong|\*\*)|Go back in time|speed (menu|selector)/,
  tools: /\b(Reference|Settings|(New|Split) terminal|Reset chapter)\b/,
};

it.each(course.chapters.filter(({ chapter }) => chapter.hides).map((loaded) => [loaded.chapter.id, loaded] as const))(
  '%s names no control that it still hides',
  (_, { chapter, blocks }) => {
    let hidden = chapter.hides ?? [];
    let start = 0;
    const named: string[] = [];
    const collect = (text: unknown): void =>
      void named.push(...hidden.flatMap((group) => NAMES[group].exec(JSON.stringify(text))?.[0] ?? []));
    for (const { id, reveals, hints, checks } of chapter.steps) {
      // The text that leads up to a step is read while that step is the current one.
      const end = blocks.findIndex((block) => block.type === 'task' && block.step === id) + 1;
      hidden = hidden.filter((group) => !reveals?.includes(group));
      collect([blocks.slice(start, end), hints, checks]);
      start = end;
    }
    collect(blocks.slice(start));
    expect(named).toEqual([]);
  },
);
