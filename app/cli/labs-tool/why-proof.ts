import type { Fault } from '../../contracts/lab/index.ts';
import { targetsOf } from '../../grading/faults/actions.ts';
import type { LoadedChapter } from '../../course/index.ts';
import type { Bench } from './bench.ts';
import { failsWhenFresh } from './fresh-proof.ts';
import { solveWithPictures } from './picture-proof.ts';
import type { Node, Pod } from '../../contracts/k8s/index.ts';
import { conditionOf } from '../../explain/objects/conditions.ts';
import { isReady } from '../../explain/objects/pods.ts';
import { chainOf, faultOnly, type Finding } from '../../explain/why/finding.ts';
import type { Investigation } from '../../explain/why/investigation.ts';
import { apiDown } from '../../explain/why/causes/api-servers.ts';
import { ownCut } from '../../explain/why/causes/machines.ts';

const SHOW_MS = 45_000;
const RECOVER_MS = 330_000;

/** Why leads to the component or object that each fault touches, and raises no false alarm on the solved chapter. */
export async function* whyIsRight(loaded: LoadedChapter, bench: Bench, isInCourse: boolean): AsyncIterable<string> {
  const { chapter } = loaded;
  yield* play({ ...loaded, chapter: { ...chapter, drills: [] } }, bench, isInCourse);
  const isQuiet = async (): Promise<boolean> => (await falseAlarms(bench)).length === 0;
  if (!(await bench.eventually(isQuiet, RECOVER_MS))) yield* await falseAlarms(bench);
  for (const drill of chapter.drills) {
    const drills = [{ ...drill, take: drill.pool.length, needs: [] }];
    yield* play({ ...loaded, chapter: { ...chapter, steps: [], faults: [], drills } }, bench, isInCourse);
  }
}

async function* play(loaded: LoadedChapter, bench: Bench, isInCourse: boolean): AsyncIterable<string> {
  const { chapter } = await bench.open(loaded);
  if (loaded.chapter.drills.length === 0) yield* failsWhenFresh(bench);
  const unnamed = new Set(chapter.faults);
  for (const step of chapter.steps) {
    const areNamed = async (): Promise<boolean> => {
      const active = [...unnamed].filter(({ id }) => step.faults.includes(id));
      for (const fault of active) if (await isNamed(fault, bench)) unnamed.delete(fault);
      return active.every((fault) => !unnamed.has(fault));
    };
    await bench.eventually(areNamed, SHOW_MS);
    // Some faults show only in what the learner does next.
    yield* solveWithPictures(step, bench, { watch: () => areNamed().then(bench.check), isInCourse });
  }
  for (const { id, inject } of unnamed) yield `no root cause points at fault ${id}: ${JSON.stringify(inject)}`;
}

function chainsOf(context: Investigation, examine: Investigation['diagnose']): Finding[][] {
  const findings = context.objects.all().flatMap((object) => faultOnly(examine(object)) ?? []);
  return findings.map(chainOf);
}

async function isNamed({ inject }: Fault, bench: Bench): Promise<boolean> {
  const context = await bench.explanations.why.investigation();
  // A fault that nothing has run into yet, such as a binding with the wrong subject, is named by a note.
  const roots = chainsOf(context, context.suspect).map((chain) => chain.slice(-2).toReversed());
  const stopped = inject.find((action) => action['component.stop'])?.['component.stop'];
  if (stopped) return roots.some(([root]) => root?.component === stopped);
  const cut = ownCut(inject.find((action) => action['network.cut'])?.['network.cut']?.[0], context);
  if (cut) return roots.some(([root]) => root?.summary === cut.summary);
  const commands = inject.map((action) => action['node.run']?.run ?? '').join('\n');
  const staticPod = /manifests\/([\w-]+)\.yaml/.exec(commands)?.[1];
  if (staticPod) {
    // While the API server is down, Why gives that cause for every object.
    const causes = [apiDown(context), ...roots.flat()];
    return causes.some((cause) => cause?.component === staticPod || cause?.object?.name.startsWith(`${staticPod}-`));
  }
  if (inject.some((action) => action['node.run'])) return roots.flat().some(({ component }) => component);
  if (inject.some((action) => action['network.fault']))
    return roots.some(([root]) => root?.summary.includes('network link'));
  // A missing object is the fault of the one that refers to it, and a Pod's spec is that of its owners.
  const blamed = roots.flatMap(([root, referrer]) => {
    const [object] = [root, referrer].flatMap(
      (finding) => (finding?.object && context.objects.get(finding.object)) ?? [],
    );
    return object && !root?.state ? [object, ...context.owners(object)] : [];
  });
  for (const action of inject) {
    for await (const {
      object: { kind },
      name,
      ref,
    } of targetsOf(action, bench.run.context())) {
      if (action.delete && context.missing({ kind, name, namespace: ref.namespace })) return true;
      // A cordon is no fault, and Why blames it only for a Pod that finds no node.
      if (kind === 'Node' && context.objects.get<Node>({ kind, name })?.spec?.unschedulable) return true;
      if (blamed.some((one) => one.kind === kind && one.metadata.name === name)) return true;
    }
  }
  return false;
}

/** A chapter may leave something broken on purpose. An alarm is false unless a status or a switch confirms it. */
async function falseAlarms(bench: Bench): Promise<string[]> {
  const context = await bench.explanations.why.investigation();
  const parts = bench.run.chapter.switches ? (bench.cluster.capability('components')?.list() ?? []) : [];
  const isConfirmed = ({ object: ref, component }: Finding): boolean => {
    if (parts.some(({ id, running }) => id === component && !running)) return true;
    const object = ref && context.objects.get(ref);
    if (!object) return false;
    const hasFailed = ['Failed', 'ReplicaFailure'].some((type) => conditionOf(object, type)?.status === 'True');
    const isUnready = object.kind === 'Pod' && !isReady(object) && (object as Pod).status?.phase !== 'Succeeded';
    return hasFailed || isUnready;
  };
  return chainsOf(context, context.diagnose)
    .filter((chain) => !chain.some(isConfirmed))
    .map((chain) => `alarm on the solved chapter: ${chain.map(({ summary }) => summary).join(' ← ')}`);
}
