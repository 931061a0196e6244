import type { Pair } from '../../contracts/practice/index.ts';
import type { SituationHeader } from '../what-if/situation-file.ts';
import type { CourseSkill } from './course-skills.ts';
import type { Evidence } from './evidence.ts';

/** What the course has to ask, and all that the learner has shown. */
export interface Learner {
  readonly skills: readonly CourseSkill[];
  readonly pairs?: readonly Pair[] | undefined;
  readonly headerOf?: ((situation: string) => SituationHeader) | undefined;
  /** Oldest first. */
  readonly evidence: readonly Evidence[];
  readonly today: number;
}
