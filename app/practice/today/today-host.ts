import type { Handlers } from '../../contracts/ipc/host.ts';
import { RepLibrary } from '../reps/rep-library.ts';
import { listSituations } from '../what-if/listed-situations.ts';
import { recordedRounds } from '../what-if/recorded-rounds.ts';
import { SituationLibrary } from '../what-if/situation-library.ts';
import { todayOverview } from './overview.ts';
import { RepKind, type RepKindOptions } from './rep-kind.ts';
import { SkillMemory, type SkillMemoryOptions } from './skill-memory.ts';

type TodayOptions = Omit<RepKindOptions & SkillMemoryOptions, 'memory' | 'reps' | 'situations'> & {
  readonly labs: string;
};

interface TodayHost {
  readonly kind: RepKind;
  readonly memory: SkillMemory;
  readonly handlers: Handlers;
  dispose(): Promise<void>;
}

/** Connects skills and rounds to the workspaces and the window. */
export function serveToday(options: TodayOptions): TodayHost {
  const reps = new RepLibrary(options.labs);
  const situations = new SituationLibrary(options.labs);
  const memory = new SkillMemory({ ...options, reps, situations });
  const kind = new RepKind({ ...options, reps, situations, memory });
  return {
    kind,
    memory,
    handlers: {
      'today:overview': () => todayOverview(memory.learner),
      'today:situations': () => listSituations(memory.learner),
      'today:recordings': () => recordedRounds(situations),
      'today:start': (request) => kind.start(request),
      'today:round': () => kind.view(),
      'today:second': ({ key }) => kind.open(key).attempt.countSecond(),
      'today:help': ({ key }) => kind.open(key).attempt.showMore(),
      'today:answer': ({ key, answer }) => kind.open(key).activity.answer(answer),
      'today:give-up': ({ key }) =>
        kind
          .open(key)
          .activity.giveUp()
          .then(() => kind.view()),
      'today:retry': ({ key }) => kind.setUpAgain(key),
      'today:replay': ({ key }) => kind.open(key).activity.playSolution(),
      'today:predict': ({ key, prediction }) => kind.openSituation(key).play(prediction),
      'today:repair': ({ key }) => kind.openSituation(key).repair(),
      'today:next': ({ key }) => kind.next(key).then(() => kind.view()),
    },
    dispose() {
      memory.dispose();
      return kind.dispose();
    },
  };
}
