// @vitest-environment happy-dom
// The learner acts again while a host is still working on their last act.
import { expect, test, vi } from 'vitest';
import type { RequestChannel } from '../../app/contracts/ipc/index.ts';
import { TODAY } from '../../app/contracts/practice/index.ts';
import type { AppState } from '../state/app.svelte.ts';
import { notices } from '../state/notices.svelte.ts';
import { reader } from '../state/reader.svelte.ts';
import { FakeHosts, runningExam, workspaceOf } from '../testing.ts';
import { currentConfirmation } from '../ui/confirm.svelte.ts';
import { screenOf } from './screen.ts';

/** Makes the next request on a channel wait until it is released. Later ones are answered at once. */
function holdNext(hosts: FakeHosts, channel: RequestChannel, answer: (payload: never) => unknown = () => {}) {
  let release = (): void => {};
  let held: Promise<void> | undefined = new Promise((resolve) => (release = resolve));
  const handler = async (payload: never): Promise<unknown> => {
    const wait = held;
    held = undefined;
    await wait;
    return answer(payload);
  };
  hosts.bridge.handle({ [channel]: handler });
  return { release, arrival: () => vi.waitFor(() => expect(held).toBeUndefined()) };
}

function shown(app: AppState): string | undefined {
  const { name } = screenOf(app);
  if (reader.place) return 'reader';
  return name === 'workbench' || name === 'exam' ? app.workspaces.current?.id : name;
}

const SLOW_CHOICES: [string, RequestChannel, unknown, (app: AppState) => Promise<void>][] = [
  ['a round', 'today:start', undefined, (app) => app.today.start({ mode: 'what-if' })],
  ['an exam', 'exam:start', runningExam(), (app) => app.exams.start('cka', false)],
  ['an import', 'playground:import', workspaceOf('imported'), (app) => app.playgrounds.import()],
  ['a chapter', 'terminal:leave', undefined, (app) => app.workspaces.open('earlier')],
];
const LATER_CHOICES: [string, (app: AppState) => unknown][] = [
  ['later', (app) => app.workspaces.open('later')],
  ['home', (app) => app.workspaces.goHome()],
  ['skill-map', (app) => app.today.openPage('skill-map')],
  ['reader', () => reader.open('first-app')],
];

test.each(SLOW_CHOICES.flatMap((slow) => LATER_CHOICES.map((later) => [slow[0], later[0], slow, later] as const)))(
  '%s that is still starting yields to "%s"',
  async (_, wanted, [, channel, answer, chooseFirst], [, chooseNext]) => {
    const hosts = new FakeHosts();
    hosts.bridge.handle({ 'app:choose-path': () => '/playground.zip', 'exam:delete': () => {} });
    const app = await hosts.startApp();
    const slow = holdNext(hosts, channel, () => answer);
    const first = chooseFirst(app);
    await slow.arrival();
    const next = chooseNext(app);
    slow.release();
    await Promise.all([first, next]);
    expect(shown(app)).toBe(wanted);
    expect(hosts.bridge.payloadsOf('workspace:open')).toEqual(wanted === 'later' ? [{ id: 'later' }] : []);
    expect(hosts.bridge.payloadsOf('exam:delete')).toHaveLength(channel === 'exam:start' ? 1 : 0);
    expect(notices.shown).toEqual([]);
    reader.close();
    expect(shown(app), 'what the reader covered').toBe(wanted === 'reader' ? 'home' : wanted);
  },
);

test('a workspace that is announced after the learner went Home stays behind Home', async () => {
  const hosts = new FakeHosts();
  const app = await hosts.startApp();
  await app.workspaces.open('one');
  const slow = holdNext(hosts, 'workspace:open', ({ id }) => hosts.open(id));
  const opening = app.workspaces.open('two');
  await slow.arrival();
  app.workspaces.goHome();
  slow.release();
  await opening;
  expect(shown(app)).toBe('home');
});

test('of two rounds, the one that was chosen last is played', async () => {
  const hosts = new FakeHosts();
  const app = await hosts.startApp();
  const slow = holdNext(hosts, 'today:start');
  const first = app.today.start({ mode: 'what-if' });
  await slow.arrival();
  const second = app.today.start({ mode: 'daily' });
  slow.release();
  await Promise.all([first, second]);
  expect(hosts.bridge.payloadsOf('today:start').at(-1)).toEqual({ mode: 'daily' });
  expect(shown(app)).toBe(TODAY);
});

test('closing a workspace does not cancel the choice that follows it', async () => {
  const hosts = new FakeHosts();
  const app = await hosts.startApp();
  await app.workspaces.open('one');
  hosts.bridge.handle({ 'today:start': () => {} });
  await Promise.all([app.workspaces.close(), app.today.start({ mode: 'daily' })]);
  expect(shown(app)).toBe(TODAY);
});

test('agreeing to reset one workspace never resets the one that has replaced it', async () => {
  const hosts = new FakeHosts();
  hosts.bridge.handle({ 'cluster:reset': () => {} });
  const app = await hosts.startApp();
  await app.workspaces.open('one');
  const opening = app.workspaces.open('two');
  const reset = app.workspaces.reset();
  await opening;
  currentConfirmation()!.answer(true);
  await reset;
  expect(hosts.bridge.payloadsOf('cluster:reset')).toEqual([]);
});
