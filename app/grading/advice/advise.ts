import type { Check } from '../../contracts/lab/index.ts';
import { imagesOf } from './failed-pull.ts';
import { findSubjectProblem, labelOf, type ListKind } from './missing-object.ts';
import { subjectOf, type Subject } from './subjects.ts';

/** Takes the place of a check's failure message. */
export interface Advice {
  /** Markdown. */
  readonly hint: string;
  /** It is about something that the learner did during the step. */
  readonly isHintNew: boolean;
}

export interface FailingCheck {
  readonly check: Check;
  /** One of its `hints_when` applies, and did not when the step began. */
  readonly hasNewHint: boolean;
  readonly hasHint: boolean;
}

/**
 * A failure message presumes that the object exists and is wrong. Where it is missing, this says so instead, once, and
 * holds back the messages of the later checks that depend on it. It also names an image that the learner gave and
 * that cannot be pulled.
 *
 * @param nearMissesAtStart remembers the first answer for each check: what was there already is no mistake
 */
export async function adviseOn(
  failing: readonly FailingCheck[],
  list: ListKind,
  nearMissesAtStart: (check: Check, current: string) => string,
): Promise<Map<Check, Advice>> {
  const advice = new Map<Check, Advice>();
  const missing: Subject[] = [];
  for (const { check, hasHint, hasNewHint } of failing) {
    const subject = subjectOf(check);
    const awaited = subject ? missing.find((other) => isSame(other, subject)) : missing[0];
    if (awaited) {
      if (!hasNewHint) advice.set(check, { hint: `This needs ${labelOf(awaited)} first.`, isHintNew: false });
      continue;
    }
    if (!subject) continue;
    const problem = await findSubjectProblem(subject, list);
    const images = await imagesOf(subject, list);
    const lineOf = (image: string): string => `image \`${image}\``;
    const atStart = nearMissesAtStart(
      check,
      [...problem.nearMisses, ...images.map(({ image }) => lineOf(image))].join('\n'),
    );
    const failedPull = images.find(({ image, failure }) => failure && !atStart.includes(lineOf(image)))?.failure;
    const nearMiss = problem.nearMisses.find((text) => !atStart.includes(text));
    // Where the check does not name the object, finding out that it is missing may be the exercise.
    const isNamedByCheck = check.name?.includes(subject.name ?? subject.kind) ?? false;
    if (problem.missing && (isNamedByCheck || nearMiss)) missing.push(subject);
    if (hasNewHint) continue;
    if (nearMiss) advice.set(check, { hint: nearMiss, isHintNew: true });
    else if (failedPull) advice.set(check, { hint: failedPull, isHintNew: false });
    else if (problem.missing && isNamedByCheck && !hasHint)
      advice.set(check, { hint: problem.missing, isHintNew: false });
  }
  return advice;
}

const isSame = (a: Subject, b: Subject): boolean =>
  a.kind === b.kind && a.namespace === b.namespace && a.name === b.name;
