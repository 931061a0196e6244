import type { HostState, OpenWorkspace } from '../../app/contracts/ipc/index.ts';
import type { RoundView } from '../../app/contracts/practice/index.ts';
import type { ExamPage, OpenExamTask } from '../features/exam/exams.svelte.ts';
import type { TodayPage } from '../features/today/today.svelte.ts';

/** What fills the window below the title bar. */
export type Screen =
  | { readonly name: 'host-failed' }
  | { readonly name: 'starting' }
  | { readonly name: 'home' }
  | { readonly name: TodayPage }
  | { readonly name: 'round-end'; readonly round: RoundView }
  | { readonly name: 'exam-page'; readonly page: ExamPage }
  | { readonly name: 'recovery'; readonly workspace: OpenWorkspace }
  | { readonly name: 'exam'; readonly open: OpenExamTask }
  | { readonly name: 'workbench' };

export interface ScreenSources {
  readonly ready: boolean;
  readonly hosts: readonly HostState[];
  readonly workspaces: { readonly atHome: boolean; readonly current: OpenWorkspace | undefined };
  readonly exams: { readonly page: ExamPage | undefined; readonly open: OpenExamTask | undefined };
  readonly today: { readonly page: TodayPage | undefined; readonly round: RoundView | undefined };
}

/** The first that applies wins. */
export function screenOf({ ready, hosts, workspaces, exams, today }: ScreenSources): Screen {
  if (hosts.some(({ name, state }) => name === 'cluster' && state === 'failed')) return { name: 'host-failed' };
  if (!ready) return { name: 'starting' };
  if (workspaces.atHome) return exams.page ? { name: 'exam-page', page: exams.page } : { name: today.page ?? 'home' };
  const workspace = workspaces.current;
  if (workspace?.phase === 'crashed' || workspace?.phase === 'failed') return { name: 'recovery', workspace };
  if (today.round && !today.round.rep && !today.round.situation) return { name: 'round-end', round: today.round };
  const { open } = exams;
  return open && open.attempt.state !== 'finished' ? { name: 'exam', open } : { name: 'workbench' };
}
