// One fault makes many objects unhealthy. `lab why` and the title bar name it once, above its symptoms.
import type { Problem } from '../contracts/explain/diagnosis.ts';

export interface ProblemGroup {
  /** Undefined for the problems whose cause is not known, or is the problem itself. */
  readonly cause: string | undefined;
  readonly problems: readonly Problem[];
}

/** The cause with the most symptoms comes first. */
export function groupedByCause(problems: readonly Problem[]): ProblemGroup[] {
  const causes = [...new Set(problems.map(({ cause }) => cause?.summary))];
  return causes
    .map((cause) => ({ cause, problems: problems.filter((problem) => problem.cause?.summary === cause) }))
    .sort((a, b) => Number(!a.cause) - Number(!b.cause) || b.problems.length - a.problems.length);
}
