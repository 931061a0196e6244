import { runCheck } from '../../grading/checks/index.ts';
import type { Bench } from './bench.ts';

/** No check of the chapter that was just opened passes yet. */
export async function* failsWhenFresh({ run }: Bench): AsyncIterable<string> {
  for (const step of run.chapter.steps) {
    for (const check of step.checks.filter(({ given }) => !given)) {
      const { passed } = await runCheck(check, run.context(step));
      if (passed) yield `${step.id}/${check.id} passes on a fresh cluster; if that is intended, set given: true`;
    }
  }
}
