// A check that passes on an absence tests with something: its witness. Deleting that must not make it pass.
import type { Check } from '../../contracts/lab/index.ts';
import { runCheck, type CheckContext } from '../../grading/checks/index.ts';
import { serviceAccountOf } from '../../grading/checks/subject.ts';
import type { Goal } from '../../grading/scene.ts';
import type { Bench } from './bench.ts';

/** Until a deleted Pod's containers have stopped. */
const STOPPING_MS = 40_000;
/** `pods.filter(p, named(p, 'shop', 'web'))` and `pods.all(p, !named(…) || …)` say nothing of an object that is gone. */
const ONLY_IF_PRESENT = /^(\w+)\.(?:filter\(\w+, |all\(\w+, !)named\(\w+, '([^']+)', '([^']+)'\)/;

type Graded = Pick<Goal, 'checks' | 'constraints'>;

interface Witness {
  /** As kubectl takes it. */
  readonly object: string;
  readonly check: Check;
}

function objectBehind({ http, access, permissions, inPod, cel }: Check, isConstraint: boolean): string | undefined {
  if (http?.fails && http.pod) return http.pod.replace(/(.*)\/(.*)/, 'pods/$2 -n $1');
  if (inPod?.pod && /(^|&& )! /.test(inPod.run)) return `pods/${inPod.pod} -n ${inPod.namespace}`;
  const account = serviceAccountOf((access?.allowed === false ? access : permissions)?.user ?? '');
  if (account && !isConstraint) return `serviceaccounts/${account.name} -n ${account.namespace}`;
  const [, resource, namespace, name] = (cel?.includes('.all(') && ONLY_IF_PRESENT.exec(cel)) || [];
  return resource && `${resource}/${name} -n ${namespace}`;
}

export function witnessesOf({ checks, constraints }: Graded): Witness[] {
  return [...checks, ...constraints].flatMap((check) => {
    const object = objectBehind(check, constraints.includes(check));
    return object && check.mode !== 'edge' ? { object, check } : [];
  });
}

/** Call it on a solved step or task. @throws when it still passes without a witness */
export async function deleteWitnesses(goal: Graded, bench: Bench, context: () => CheckContext): Promise<void> {
  const witnesses = witnessesOf(goal);
  const run = (line: string): Promise<void> => bench.play([line], () => Promise.resolve());
  for (const object of new Set(witnesses.map((witness) => witness.object))) {
    await run(`kubectl delete ${object} --wait=false`);
    await bench.pass(STOPPING_MS);
    await run(`kubectl get ${object} --ignore-not-found -o name`);
    const isRecreated = bench.output.trim() !== '';
    if (isRecreated) continue;
    for (const { check } of witnesses.filter((witness) => witness.object === object)) {
      // An expression may leave it to another check to ask that its object exists.
      const judges = check.cel ? [...goal.checks, ...goal.constraints] : [check];
      const lasting = judges.filter(({ answer, requested, mode }) => !answer && !requested && mode !== 'edge');
      const results = await Promise.all(lasting.map((judge) => runCheck(judge, context())));
      if (results.every(({ passed, isUnderway }) => passed || isUnderway))
        throw new Error(`${check.id} passes without ${object}`);
    }
  }
}
