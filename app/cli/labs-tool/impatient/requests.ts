// A learner who tries every Service, whether or not it can answer yet.
import type { Service, Stored } from '../../../contracts/k8s/index.ts';
import { refOf } from '../../../explain/objects/object-source.ts';
import { COMMANDS } from '../../../lab-server/commands.ts';
import { isDefect } from '../../../shared/defect.ts';
import { isSystemObject } from '../../../shared/namespaces.ts';
import { DialError } from '../../../sim/network/network.ts';
import type { Bench } from '../bench.ts';
import { keyOf } from './colours.ts';

/** Sends it as `lab http` does. A server of another protocol, such as Redis, has not failed. */
async function requestFails(args: readonly string[], { labContext }: Bench): Promise<boolean> {
  try {
    const output = await labContext.gate.run('tool', async () => COMMANDS.http.run(args, labContext));
    return /^HTTP [45]/.test(output);
  } catch (error) {
    if (isDefect(error)) throw error;
    return error instanceof DialError;
  }
}

/** The arguments of `lab http` for the Service, and for those of its pages that the chapter's checks want to work. */
function requestsTo({ metadata: { name, namespace = '' } }: Stored<Service>, bench: Bench): string[][] {
  const checks = bench.run.chapter.steps.flatMap((step) => step.checks.flatMap(({ http }) => http ?? []));
  const pages = checks
    .filter(({ fails, code = 200 }) => !fails && code < 400)
    .map(({ url }) => url)
    .filter((url) => url.startsWith(`http://${name}.${namespace}/`));
  return [[`service/${name}`, '-n', namespace], ...[...new Set(pages)].map((url) => [url])];
}

/** @returns the keys of the Services to which a request failed, with those of their Pods and the Pods' owners */
export async function requestServices(bench: Bench): Promise<Set<string>> {
  const context = await bench.explanations.why.investigation();
  const services = context.objects
    .list<Service>('Service')
    .filter((service) => !isSystemObject(refOf(service)) && service.metadata.name !== 'kubernetes');
  const failing = new Set<string>();
  for (const service of services) {
    const behind = context.podsBehind(service).flatMap((pod) => [pod, ...context.owners(pod)]);
    for (const args of requestsTo(service, bench)) {
      if (!(await requestFails(args, bench))) continue;
      for (const object of [service, ...behind]) failing.add(keyOf(refOf(object), context));
    }
  }
  return failing;
}
