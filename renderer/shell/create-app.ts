import type { Bridge } from '../bridge/bridge.ts';
import { Editor, provideEditor } from '../features/editor/editor.ts';
import { ExamsState } from '../features/exam/exams.svelte.ts';
import { PlaygroundActions } from '../features/playground/playground-actions.ts';
import { practice } from '../features/practice/practice.svelte.ts';
import { provideTerminals, TerminalsState } from '../features/terminal/terminals.svelte.ts';
import { TodayState } from '../features/today/today.svelte.ts';
import { WorkspacesState } from '../features/workspace/workspaces.svelte.ts';
import { AppState } from '../state/app.svelte.ts';
import { provideControls } from '../state/calm-start.ts';
import { PlanState, providePlan } from '../state/plan.svelte.ts';
import type { StageState } from '../state/stage.svelte.ts';
import { provideTextHost } from '../ui/text-host.ts';
import { provideSession } from '../workspace/session.svelte.ts';
import { appTextHost } from './app-text-host.ts';

/** Constructs and connects the window's state. */
export function createApp(bridge: Bridge): AppState {
  const stage = (): StageState => app.session.stage;
  const terminals = new TerminalsState(stage);
  const editor = new Editor(terminals, stage);
  const workspaces = new WorkspacesState(bridge, terminals);
  const exams = new ExamsState(bridge, workspaces);
  const playgrounds = new PlaygroundActions(bridge, workspaces);
  const today = new TodayState(bridge, workspaces, terminals, stage);
  const plan = new PlanState({
    bridge,
    records: () => ({
      chapters: app.chapters,
      tasks: practice.tasks,
      exams: exams.attempts,
      placement: today.overview?.placement ?? 'untried',
      knownChapters: today.overview?.knownChapters ?? [],
      sincePlacement: today.overview?.sincePlacement,
      skills: today.overview?.skills,
      predicted: today.overview?.predicted,
      now: practice.overview?.now ?? 0,
    }),
    refreshTasks: () => practice.refresh(),
    refreshSkills: () => today.refresh(),
    examDates: () => app.settings?.examDates,
    change: (settings) => app.change(settings),
    openWorkspace: (id) => workspaces.open(id),
    startPlacement: () => today.startPlacement(),
    startWhatIf: (planned) => today.start({ mode: 'what-if', planned }),
    showExam: (exam) => exams.show({ exam }),
  });
  const app: AppState = new AppState(bridge, { workspaces, exams, playgrounds, terminals, editor, today, plan });
  return app;
}

/** Lets every component below the calling one use the open workspace, its terminals and its editor. */
export function provideApp(app: AppState): void {
  provideSession(() => app.session);
  provideControls((group) => app.shows(group));
  providePlan(app.plan);
  provideTerminals(app.terminals);
  provideEditor(app.editor);
  provideTextHost(appTextHost(app));
}
