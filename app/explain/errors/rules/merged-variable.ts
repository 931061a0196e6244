// kubectl apply merges a variable with the one in the cluster, so the result can have both value and valueFrom.
import type { CommandHelp } from '../../../contracts/explain/command-help.ts';
import type { Container, Deployment, KubeObject } from '../../../contracts/k8s/index.ts';
import { kindWord } from '../../../shared/kubectl.ts';
import type { Command } from '../command/command.ts';

type Variable = NonNullable<Container['env']>[number];

function containersOf(workload: unknown): readonly Container[] {
  const { containers = [], initContainers = [] } = (workload as Deployment | undefined)?.spec?.template?.spec ?? {};
  return [...containers, ...initContainers];
}

/** Undefined: it has both, or neither. */
function sourceOf(variable: Variable | undefined): 'value' | 'valueFrom' | undefined {
  if (variable?.valueFrom) return variable.value ? undefined : 'valueFrom';
  return variable?.value ? 'value' : undefined;
}

/** Undefined: the mistake is in the manifest itself. */
export function mergedVariable(command: Command, manifest: KubeObject): CommandHelp | undefined {
  const { kind = '', metadata } = manifest;
  const namespace = metadata.namespace ?? command.namespace;
  const stored = command.around.objects.list(kind, namespace).find((one) => one.metadata.name === metadata.name);
  const containers = containersOf(manifest);
  const variables = containers.flatMap(({ name, env }) =>
    (env ?? []).map((variable) => ({ container: name, variable })),
  );
  if (variables.some(({ variable }) => variable.value && variable.valueFrom)) return undefined;
  for (const { container, variable } of variables) {
    const { name } = variable;
    const storedEnv = containersOf(stored).find((one) => one.name === container)?.env;
    const inCluster = sourceOf(storedEnv?.find((one) => one.name === name));
    const inFile = sourceOf(variable);
    if (!inCluster || !inFile || inCluster === inFile) continue;
    const containerFlag = containers.length > 1 ? ` -c ${container}` : '';
    const namespaceFlag = metadata.namespace || command.flag('namespace') ? ` -n ${namespace}` : '';
    return {
      explanation:
        `Variable ${name} has ${inFile} in the manifest, but ${inCluster} in the cluster. kubectl apply merges the two, ` +
        `and a variable cannot have both. Remove it from the ${kind} in the cluster, and apply again.`,
      fix: `kubectl set env ${kindWord(kind)}/${metadata.name}${containerFlag}${namespaceFlag} ${command.quote(`${name}-`)}`,
    };
  }
  return undefined;
}
