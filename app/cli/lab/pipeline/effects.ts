import type { PipelineWorkloads, RanCommand } from '../../../contracts/lab/pipeline.ts';

/** How `rollout status` and `wait` name what they have waited for, however the command named it. */
const WAIT_ENDED = [/^(\w+) "(\S+)" successfully rolled out/gm, /^(\w+)\.\w+\/(\S+) condition met/gm];

export function effectsOf(
  before: PipelineWorkloads,
  after: PipelineWorkloads,
  output: string,
): Pick<RanCommand, 'finished' | 'changed' | 'awaited'> {
  const waits = WAIT_ENDED.flatMap((pattern) => [...output.matchAll(pattern)]);
  return {
    finished: Object.keys(before).filter((name) => before[name]?.isFinished),
    changed: Object.keys(after).filter((name) => after[name]?.version !== before[name]?.version),
    awaited: waits.map(([, kind, name]) => `${kind}/${name}`).filter((name) => after[name]?.isFinished),
  };
}
