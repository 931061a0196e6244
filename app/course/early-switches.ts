// A prediction assumes the chapter's order of switches. In another order, a wrong option can come true.
import type { Cluster } from '../cluster/cluster.ts';
import type { Chapter } from '../contracts/lab/index.ts';
import { componentsNamed } from '../cluster/component-groups.ts';
import { earlyKeyOf } from '../shared/prediction-verdict.ts';
import type { ChapterRun } from './run/chapter-run.ts';

const switchedOnIn = ({ checks }: Chapter['steps'][number]): string[] =>
  checks.flatMap(({ component }) => (component?.running ? component.id : []));

/** A kubelet that waits for its runtime is on, although it does not run. */
function isOn(name: string, cluster: Cluster): boolean {
  const ids = componentsNamed(name, cluster);
  const parts = cluster.capability('components')?.list() ?? [];
  return parts.some((part) => ids.includes(part.id) && (part.running || part.isCrashing));
}

/** Notes for each open step's prediction which components are on too early. A step that closes keeps its last note. */
export function noteEarlySwitches(run: ChapterRun): void {
  if (!run.chapter.switches) return;
  const { blocks, steps, predictions, setup } = run.view();
  if (setup.state !== 'ready') return;
  const { cluster } = run.context();
  for (const block of blocks) {
    if (block.type !== 'predict') continue;
    const index = steps.findIndex(({ id }) => id === block.step);
    const step = steps[index];
    if (step?.state !== 'open') continue;
    const noted = predictions[earlyKeyOf(block)] ?? '';
    const [own = [], ...later] = run.chapter.steps.slice(index).map(switchedOnIn);
    // The step's own component is early only if it was on before the step began.
    const ownEarly = own.filter((name) => !step.isActive || noted.split(' ').includes(name));
    const early = [...ownEarly, ...later.flat()].filter((name) => isOn(name, cluster)).join(' ');
    if (early !== noted) run.predict(earlyKeyOf(block), early);
  }
}
