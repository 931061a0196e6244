import path from 'node:path';
import type { Clock } from '../../base/clock/index.ts';
import type { Disposable } from '../../base/lifecycle/index.ts';
import type { Notice } from '../../contracts/ipc/index.ts';
import type { Support } from '../../contracts/practice/index.ts';
import type { Course, Progress } from '../../course/index.ts';
import type { WorkspaceStore } from '../../workspaces/store.ts';
import type { PracticeHistory } from '../history.ts';
import type { RepLibrary } from '../reps/rep-library.ts';
import type { TaskLibrary } from '../tasks/library.ts';
import type { SituationLibrary } from '../what-if/situation-library.ts';
import { cardsOf } from './cards.ts';
import { courseSkills, type CourseSkill } from './course-skills.ts';
import { dayOf } from './days.ts';
import { EvidenceLog, type Evidence } from './evidence.ts';
import { judgedEvidence } from './judged-evidence.ts';
import type { Learner } from './learner.ts';
import { chapterFindings, dated, taskEvidence, wasDoneUnaided } from './other-evidence.ts';
import { placedBy, restOf, type Round } from './rounds.ts';

/** An attempt that is further from now was imported, or made before skills were kept. */
const PRESENT_MS = 60_000;
/** Reading the reps holds the process up, so the window first gets the tick that needs them. */
const LOAD_AFTER_TICK_MS = 250;

export interface SkillMemoryOptions {
  readonly reps: RepLibrary;
  readonly situations: SituationLibrary;
  readonly library: TaskLibrary;
  readonly course: Course;
  readonly progress: Progress;
  readonly history: PracticeHistory;
  readonly store: WorkspaceStore;
  readonly clock: Clock;
  readonly notify: (notice: Notice) => void;
}

/** The learner's skills. It follows chapters, tasks and exams, and catches up with what they stored before it existed. */
export class SkillMemory implements Disposable {
  readonly #options: SkillMemoryOptions;
  readonly #log: EvidenceLog;
  readonly #subscriptions: readonly Disposable[];
  #skills: readonly CourseSkill[] | undefined;
  #loadTimer: Disposable | undefined;
  #judged: { readonly stored: readonly Evidence[]; readonly evidence: readonly Evidence[] } | undefined;

  constructor(options: SkillMemoryOptions) {
    const { progress, history, store, clock, notify } = options;
    this.#options = options;
    this.#log = new EvidenceLog(path.join(store.dataFolder, 'skills.json'), notify, clock.now());
    this.#subscriptions = [
      progress.onDidChange(({ steps }) => {
        if (!Object.values(steps).some(({ state }) => state === 'done')) return;
        if (this.#skills) this.#followChapters();
        else this.#loadTimer ??= clock.schedule(LOAD_AFTER_TICK_MS, () => this.#followChapters());
      }),
      history.onDidChange(() => this.#followTasks(this.#skills ?? this.#load())),
    ];
  }

  get learner(): Learner {
    const skills = this.#skills ?? this.#load();
    const { library, situations, clock } = this.#options;
    const stored = this.#log.all;
    if (this.#judged?.stored !== stored) this.#judged = { stored, evidence: judgedEvidence(stored, library.summaries) };
    const { pairs, headerOf } = situations;
    return { skills, pairs, headerOf, evidence: this.#judged.evidence, today: dayOf(clock.now()) };
  }

  /** What a skill's next rep shows. Until it has had one, that depends on the help that its chapter's steps took. */
  supportFor(id: string): Support {
    const { course, progress } = this.#options;
    const { skills, evidence } = this.learner;
    const card = cardsOf(evidence, skills).get(id);
    const skill = skills.find((one) => one.id === id);
    const taughtIn = course.chapters.find(({ chapter }) => chapter.id === skill?.chapter);
    if (card?.repDay === undefined && skill && taughtIn && wasDoneUnaided(skill, taughtIn.chapter, progress))
      return 'goal';
    return card?.support ?? 'command';
  }

  /** Saves the result of a rep. The last one of a placement brings the skills to skip into the rounds, in the same write. */
  record(round: Round, evidence: Evidence): void {
    const before = this.learner;
    const after = { ...before, evidence: [...before.evidence, evidence] };
    const isPlaced = round.mode === 'placement' && restOf(round, after).length === 0;
    const known = isPlaced ? placedBy(round, after) : [];
    const assumed = before.skills
      .filter(({ chapter }) => known.includes(chapter))
      .map(({ id }) => dated({ id: `assumed/${id}`, skill: id, source: 'assumed', result: 'met' }, evidence.at));
    this.#log.append([evidence, ...assumed]);
  }

  merge(evidence: readonly Evidence[]): void {
    this.#log.merge(evidence);
  }

  get unsavedFile(): string | undefined {
    return this.#log.unsavedFile;
  }

  toJSON(): object {
    if (!this.#skills) this.#load();
    return this.#log.toJSON();
  }

  dispose(): void {
    this.#loadTimer?.dispose();
    for (const subscription of this.#subscriptions) subscription.dispose();
  }

  /** Not before it is needed: reading the reps would delay the start. */
  #load(): readonly CourseSkill[] {
    const { reps, library, course, progress, store, clock } = this.#options;
    const skills = (this.#skills = courseSkills(reps, course.chapters, library.summaries));
    const known = new Set(this.#log.all.map(({ id }) => id));
    const ofChapters = course.chapters.flatMap(({ chapter }) => {
      const findings = chapterFindings(chapter, progress, skills).filter(({ id }) => !known.has(id));
      // When the chapter was last opened is the best date there is.
      const openedAt = (id = chapter.id): number => store.read(id).openedAt;
      const at = findings.length > 0 ? openedAt() || openedAt(chapter.splitFrom?.chapter) || clock.now() : 0;
      return findings.map((finding, index) => dated(finding, at + index));
    });
    this.#log.merge(ofChapters);
    this.#followTasks(skills);
    return skills;
  }

  #followTasks(skills: readonly CourseSkill[]): void {
    const { history, clock } = this.#options;
    const known = new Set(this.#log.all.map(({ id }) => id));
    const fresh = taskEvidence(history.attempts, skills).filter(({ id }) => !known.has(id));
    const isPresent = ({ at }: Evidence): boolean => Math.abs(clock.now() - at) < PRESENT_MS;
    this.#log.merge(fresh.filter((one) => !isPresent(one)));
    this.#log.append(fresh.filter(isPresent));
  }

  #followChapters(): void {
    const { course, progress, clock } = this.#options;
    const { skills } = this.learner;
    const findings = course.chapters.flatMap(({ chapter }) => chapterFindings(chapter, progress, skills));
    this.#log.append(findings.map((one) => dated(one, clock.now())));
  }
}
