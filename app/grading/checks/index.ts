import type { Check, CheckKind } from '../../contracts/lab/index.ts';
import type { Sighting } from '../sightings/sighting.ts';
import { access } from './access.ts';
import { absent } from './absent.ts';
import { admission } from './admission.ts';
import { answer } from './answer.ts';
import { assert } from './assert.ts';
import { auditPolicy } from './audit-policy.ts';
import { cel } from './cel.ts';
import { chart } from './chart.ts';
import type { CheckContext, CheckResult, CheckType } from './check.ts';
import { component } from './component.ts';
import { judgeCondition } from './condition.ts';
import { count } from './count.ts';
import { file } from './file.ts';
import { hang } from './hang.ts';
import { http } from './http.ts';
import { inPod } from './in-pod.ts';
import { intact } from './intact.ts';
import { keeps } from './keeps.ts';
import { loaded } from './loaded.ts';
import { logs } from './logs.ts';
import { machine } from './machine.ts';
import { manifests } from './manifests.ts';
import { networkPolicy } from './network-policy.ts';
import { onNode } from './on-node.ts';
import { permissions } from './permissions.ts';
import { over } from './over.ts';
import { overlay } from './overlay.ts';
import { pushed } from './pushed.ts';
import { rbac } from './rbac.ts';
import { rehearsal } from './rehearsal.ts';
import { requested } from './requested.ts';
import { secure } from './secure.ts';
import { trace } from './trace.ts';
import { unchanged } from './unchanged.ts';

const API_SERVER_DOWN = 'the API server is not responding';

/** Every kind of check, by the key that makes it. */
export const checkTypes: { readonly [K in CheckKind]: CheckType<K> } = {
  absent,
  access,
  admission,
  answer,
  assert,
  auditPolicy,
  cel,
  chart,
  component,
  count,
  file,
  hang,
  http,
  inPod,
  intact,
  keeps: keeps(runCheck),
  loaded,
  logs,
  machine,
  manifests,
  networkPolicy,
  onNode,
  over,
  overlay,
  permissions,
  pushed,
  rbac,
  rehearsal,
  requested,
  secure,
  trace,
  unchanged,
};

function sightingOfError(code: string | undefined): Sighting {
  if (code === 'ECONNREFUSED') return { symptom: 'The API server does not answer, so this cannot be checked.' };
  if (code === 'unknown-kind') return { fallback: 'The cluster does not know this kind of object.' };
  return { fallback: 'Orrery could not read what it needs to check this.' };
}

/** Runs a check once. A check that cannot be run (an unreachable cluster, say) has not passed, and says why. */
export async function runCheck(
  check: Pick<Check, CheckKind | 'requires'>,
  context: CheckContext,
): Promise<CheckResult> {
  const kind = (Object.keys(checkTypes) as CheckKind[]).find((key) => check[key] !== undefined)!;
  try {
    const result = await (checkTypes[kind] as CheckType<CheckKind>).run(check[kind] as never, context);
    if (!result.passed || check.requires === undefined) return result;
    const required = await judgeCondition(check.requires, context);
    return required.passed ? result : required;
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    const isUnreachable = code === 'ECONNREFUSED';
    const observed = isUnreachable ? API_SERVER_DOWN : '';
    return {
      passed: false,
      expected: '',
      observed,
      seen: sightingOfError(code),
      error: message ?? String(error),
      ...(isUnreachable && { isUnreachable }),
    };
  }
}

export type { CheckContext, CheckResult } from './check.ts';
