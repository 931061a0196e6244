// @vitest-environment happy-dom
import { fireEvent, screen } from '@testing-library/svelte/pure';
import { expect, test, vi } from 'vitest';
import type { ChapterSummary } from '../../app/contracts/lab/index.ts';
import {
  TODAY,
  type RepOutcome,
  type RepView,
  type RoundView,
  type SkillView,
} from '../../app/contracts/practice/index.ts';
import Hero from '../features/home/Hero.svelte';
import PracticeSection from '../features/home/PracticeSection.svelte';
import RepPane from '../features/today/RepPane.svelte';
import RoundEnd from '../features/today/RoundEnd.svelte';
import SkillMap from '../features/today/SkillMap.svelte';
import { FakeHosts, overviewOf, renderInApp, workspaceOf } from '../testing.ts';

function roundOf(version: number, key: string, outcome?: Partial<RepOutcome>): RoundView {
  const rep = { key, sort: 'do', outcome } as RepView;
  return { version, mode: 'placement', size: 12, isOutdated: false, results: [], rep, hasNext: true };
}

test('“I don’t know” goes on to the next rep without showing a solution, also when answers overtake pushes', async () => {
  const hosts = new FakeHosts();
  const { bridge } = hosts;
  const missed = roundOf(2, 'first', { result: 'miss' });
  const { today, workspaces } = await hosts.startApp();
  let whileWaiting: RepView | undefined;
  bridge.handle({
    'today:give-up': () => missed,
    'today:next': () => {
      whileWaiting = today.rep;
      return roundOf(3, 'second');
    },
  });
  await workspaces.open(TODAY);
  bridge.push('today:round-changed', roundOf(1, 'first'));
  await today.giveUp();
  bridge.push('today:round-changed', missed);
  expect(bridge.payloadsOf('today:next')).toEqual([{ key: 'first' }]);
  expect(whileWaiting).toMatchObject({ key: 'first', outcome: undefined });
  expect(today.rep?.key).toBe('second');
});

async function showRep(change: Partial<RepView>, isLive = false) {
  const app = await new FakeHosts().startApp();
  const statement = '<p>Fix <code>web.yaml</code> of <code>web</code>.</p>';
  const round = roundOf(1, 'first');
  const rep = { ...round.rep!, statement, files: ['web.yaml'], supportParts: [], remarks: [], ...change };
  renderInApp(RepPane, { today: app.today, round, rep, chapters: [], isLive }, app);
  return app;
}

const MISS = {
  result: 'miss',
  reason: 'gave-up',
  seconds: 40,
  mistakes: [],
  skill: { name: '' },
  solution: { explanation: '', parts: [] },
} as unknown as RepOutcome;

test.each([
  ['I don’t know', 'giveUp', {}],
  ['Next rep', 'next', { outcome: MISS }],
] as const)('“%s” ignores the second half of a double click', async (name, action, change) => {
  const { today } = await showRep(change, true);
  const act = vi.spyOn(today, action).mockResolvedValue();
  const button = screen.getByRole('button', { name });
  await fireEvent.click(button, { detail: 2 });
  expect(act).not.toHaveBeenCalled();
  await fireEvent.click(button, { detail: 1 });
  // Enter and Space count no clicks.
  await fireEvent.click(button, { detail: 0 });
  expect(act).toHaveBeenCalledTimes(2);
});

test('the name of a rep’s file opens the editor', async () => {
  const { editor } = await showRep({});
  const open = vi.spyOn(editor, 'open').mockResolvedValue(undefined as never);
  await fireEvent.click(screen.getByText('web'));
  await fireEvent.click(screen.getByText('web.yaml'));
  expect(open.mock.calls).toEqual([['web.yaml']]);
});

test.each([undefined, MISS])('what is still wrong is shown in the first try and in a later one', async (outcome) => {
  await showRep({ outcome, remarks: [{ finding: 'Something was created.' }] });
  expect(screen.queryByText('Something was created.')).not.toBeNull();
});

test('a number chooses its option, except where text is typed', async () => {
  const { today } = await showRep({ question: { kind: 'choice', prompt: '', options: ['one', 'two'] } }, true);
  vi.spyOn(today, 'countSecond').mockReturnValue();
  const answer = vi.spyOn(today, 'answer').mockResolvedValue();
  const pane = screen.getByRole('article');
  await fireEvent.keyDown(pane.appendChild(document.createElement('textarea')), { key: '1' });
  for (const key of ['3', '2']) await fireEvent.keyDown(pane, { key });
  expect(answer.mock.calls).toEqual([['two']]);
});

test('a repair hides the map until it ends, also from the editor', async () => {
  const { today, session } = await new FakeHosts().startApp();
  session.stage.room.report({ type: 'file-opened' });
  const hidden = [undefined, MISS].map((outcome) => {
    today.round = { ...roundOf(1, 'first'), rep: { sort: 'repair', outcome } as RepView };
    return today.hidesDiagram;
  });
  expect(hidden).toEqual([true, false]);
});

test('a replay says what became of the cluster, and where to look', async () => {
  await showRep({ outcome: MISS, replay: { state: 'playing', output: '' } });
  expect(screen.queryByText(/started afresh.*plays on the map/)).not.toBeNull();
});

const chapters = Object.entries({ 'first-app': 'Known', manifests: 'Known too', 'two-halves': 'Unknown' }).map(
  ([id, title]) =>
    ({ id, title, summary: '', minutes: 10, stepsDone: 0, stepsSkipped: 0, stepsTotal: 4 }) as ChapterSummary,
);
const ROUND = { done: 0, left: 6, minutes: 7 };

test.each([
  ['on the day of a placement', undefined, { placedTodayAt: 2 }, 'Unknown', ['Today: 6 skills · 7 min']],
  ['on a later day', undefined, {}, 'Recall 6 skills', ['Back to “playground”', 'Go on with “Unknown”']],
  [
    'straight after a chapter',
    undefined,
    { isRoundTooSoon: true },
    'playground',
    ['Today: 6 skills · 7 min', 'Go on with “Unknown”'],
  ],
  ['with a goal', 'ship', {}, 'Unknown', ['Today: 6 skills · 7 min', 'Back to “playground”']],
  [
    'in a round of What if',
    'ship',
    { openWhatIf: { planned: undefined, left: 1 } },
    'Unknown',
    ['Today: 6 skills · 7 min', 'Back to “playground”', 'Finish your round of What if · 1 left'],
  ],
  [
    'in a round',
    'ship',
    { daily: { ...ROUND, done: 1 } },
    '6 reps to go',
    ['Back to “playground”', 'Go on with “Unknown”'],
  ],
] as const)('the next action %s', async (_, goal, change, title, links) => {
  const app = await new FakeHosts().startApp();
  const { today, exams } = app;
  if (goal) await app.change({ goal });
  app.chapters = chapters;
  today.overview = overviewOf({
    knownChapters: ['first-app', 'manifests'],
    daily: ROUND,
    placement: 'finished',
    ...change,
  });
  const last = workspaceOf('playground', { openedAt: 1 });
  const { container } = renderInApp(Hero, { chapters, last, exams, today, onopen() {}, onchangegoal() {} }, app);
  expect(screen.getByRole('heading').textContent).toBe(title);
  const shown = [...container.querySelectorAll('.links button')].map(({ textContent }) => textContent);
  expect(shown).toEqual([...links, 'Your skills', 'Read the book', 'Architecture diagram', 'Troubleshooting']);
});

test.each([
  [undefined, true],
  ['Run a Pod', false],
])('a placement offers to skip a chapter only while the plan does (missed since: %s)', async (missedSkill, offers) => {
  const app = await new FakeHosts().startApp();
  const sincePlacement = [{ chapter: 'first-app', at: 1, ...(missedSkill && { missedSkill }) }];
  const overview = overviewOf({ knownChapters: ['first-app'], placement: 'finished', sincePlacement });
  app.chapters = chapters;
  app.today.overview = overview;
  const { container } = renderInApp(
    RoundEnd,
    { today: app.today, round: roundOf(1, 'first'), overview, chapters },
    app,
  );
  expect(/you\s+can\s+skip/.test(container.textContent)).toBe(offers);
});

test.each([
  ['asks a newcomer for a goal', 4, undefined, 'You know how a cluster works', true],
  ['leads on with a chosen goal', 4, 'architecture', 'You know how a cluster works', false],
  ['claims nothing before its chapters', 0, undefined, 'You got 4 of 5 answers right', false],
] as const)('the end of the first hour’s round %s', async (_, stepsDone, goal, title, asks) => {
  const app = await new FakeHosts().startApp();
  if (goal) await app.change({ goal });
  app.chapters = [...chapters, { ...chapters[0]!, id: 'switch-it-on', stepsDone }];
  const pair = { id: '', name: '', chapter: 'first-app', section: 'Scale it', situations: ['a', 'b'] } as const;
  const played = { pair, title: 'A busy day', unread: [], isTwinDue: false };
  const predictions = [
    { ...played, id: 'a', result: 'miss', score: { right: 2, asked: 3 } },
    { ...played, id: 'b', result: 'pass', score: { right: 2, asked: 2 } },
  ] as const;
  const round = { ...roundOf(1, 'first'), mode: 'what-if', planned: 'what-if-first-hour', predictions } as const;
  const props = { today: app.today, round, overview: overviewOf(), chapters: app.chapters };
  const { container } = renderInApp(RoundEnd, props, app);
  expect(screen.getByRole('heading', { level: 1 }).textContent.trim()).toBe(title);
  expect(screen.queryByRole('region', { name: 'What did you come for?' }) !== null).toBe(asks);
  expect(container.textContent).toContain('You got 4 of 5 answers right');
  expect(container.textContent.match(/Reread “Scale it”/g)).toHaveLength(1);
});

test('one choice of exam filters Home’s card and the map, and is kept', async () => {
  const hosts = new FakeHosts();
  const skills = ['cka', 'cks'].map((exam) => ({ id: exam, state: 'new', exams: [exam] }) as unknown as SkillView);
  hosts.bridge.handle({
    'today:overview': () => overviewOf({ skills }),
    'practice:overview': () => undefined as never,
  });
  const app = await hosts.startApp();
  const { today } = app;
  await today.refresh();
  const home = renderInApp(PracticeSection, { today, hasSkills: true, wantsExams: true, onopen() {} }, app);
  expect(home.container.textContent).toMatch(/2\s+new/);
  await fireEvent.click(screen.getByRole('button', { name: 'CKS' }));
  expect(home.container.textContent).toMatch(/1\s+new/);
  const map = renderInApp(SkillMap, { today, chapters: [], onopen() {} }, app);
  expect(map.container.textContent).toMatch(/1\s+new/);
  expect(hosts.bridge.payloadsOf('settings:set').at(-1)).toEqual({ exam: 'cks' });
});
