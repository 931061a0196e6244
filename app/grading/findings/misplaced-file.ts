// Where a file is that a task expected somewhere else.
import { posix } from 'node:path';
import { BASE_HOST, TASK_HOME } from '../../contracts/practice/exam-conditions.ts';
import type { CheckContext, CheckResult } from '../checks/check.ts';
import { readLearnerFiles, readOnNode } from '../learner-files.ts';

type Place = Pick<CheckContext, 'cluster' | 'files' | 'host'>;

/** Where tasks ask for results. Elsewhere, nodes have different files without anyone's mistake. */
const RESULT_PATH = /(?<![\w/.])\/(?:opt|srv|root)(?:\/[\w-][\w.-]*)+/g;

/** The same path on any host, and the same name where a shell starts. */
function placesOf(path: string, place: Place): string[] {
  const { cluster, host } = place;
  const name = posix.basename(path);
  const hosts = [...(cluster.capability('nodeShell')?.nodes() ?? []), ...(host === undefined ? [] : [BASE_HOST])];
  const paths = [...new Set([posix.resolve(TASK_HOME, path), posix.join(TASK_HOME, name)])];
  const onHosts = hosts.flatMap((node) =>
    paths.filter((one) => readOnNode(cluster, node, one).length > 0).map((one) => `${one} on ${node}`),
  );
  const isOnComputer = host === undefined && readLearnerFiles(place, name).length > 0;
  return isOnComputer ? [...onHosts, `${name} in the task's folder on your computer`] : onHosts;
}

/** For a file that is not where it belongs. @param node undefined: it belongs in the learner's folder */
export function missingFile(path: string, node: string | undefined, place: Place): CheckResult {
  const host = node ?? place.host;
  const others = placesOf(path, place);
  return {
    passed: false,
    hasNothingToJudge: true,
    expected: host === undefined ? `${path} in the task's folder` : `${posix.resolve(TASK_HOME, path)} on ${host}`,
    observed: others.length > 0 ? `no such file, but there is ${others.join(' and ')}` : 'there is no such file',
  };
}

/** For a failed command that reads a result which is somewhere else than on its node. */
export function misplacedResult(command: string, node: string, place: Place): CheckResult | undefined {
  const path = command
    .match(RESULT_PATH)
    ?.find((one) => readOnNode(place.cluster, node, one).length === 0 && placesOf(one, place).length > 0);
  return path === undefined ? undefined : missingFile(path, node, place);
}
