// Looks a component up in the reading of a context.
import type { Architecture, ComponentReading } from '../../contracts/explain/architecture.ts';
import type { RequestHop } from '../../contracts/explain/request-path.ts';
import { partInfo } from './parts.ts';

/** @param id `kube-scheduler`, or `kubelet/NODE` for the state of that instance */
export function readingOf(id: string, architecture: Architecture | undefined): ComponentReading | undefined {
  const [name, node] = id.split('/');
  const component = architecture?.components.find((one) => one.name === name);
  if (!component?.onNodes || node === undefined) return component;
  if (Object.hasOwn(component.onNodes, node)) return { ...component, ...component.onNodes[node], onNodes: undefined };
  const evidence = `Nothing has been read of it on ${node}.`;
  return { ...component, state: 'unknown', evidence, brief: 'state unknown', onNodes: undefined };
}

/** What does this component's job here. A database that cannot be seen need not be etcd. */
export function titleOfReading({ name, place, program }: ComponentReading): string {
  if (place === 'replaced' && program) return program;
  return name === 'etcd' && place === 'unknown' ? 'database' : partInfo(name).title;
}

/** Its place in a few words, which the guide and the map share. */
export function placeInBrief({ place, program, nodes = [], isNormal }: ComponentReading): string {
  const onNodes = nodes.length > 1 ? `on ${nodes.length} nodes` : 'on one node';
  if (place === 'pod') return nodes.length > 1 ? `in Pods ${onNodes}` : 'in a Pod';
  if (nodes.length > 0) return program ? `in ${program} ${onNodes}` : onNodes;
  if (place === 'outside') return 'outside your nodes';
  if (place === 'replaced') return `replaced by ${program}`;
  if (place === 'absent') return 'none in this cluster';
  return isNormal ? 'no Pod or Lease found' : 'place unknown';
}

/** It fails, and no other instance is known to carry on. */
export const isOutOfService = ({ state, onNodes = {} }: ComponentReading): boolean =>
  state === 'failing' && Object.values(onNodes).every((instance) => instance.state !== 'working');

export const failingComponents = (architecture: Architecture | undefined): ComponentReading[] =>
  architecture?.components.filter(({ state }) => state === 'failing') ?? [];

/** Who writes the nodes' Service rules, if that is known. Without a reading, the cluster is one of Orrery's own. */
export function writerOfRules(architecture: Architecture | undefined): string | undefined {
  const proxy = readingOf('kube-proxy', architecture);
  if (!proxy) return 'kube-proxy';
  return proxy.place === 'unknown' ? undefined : titleOfReading(proxy);
}

export const proxyName = (architecture: Architecture | undefined): string =>
  writerOfRules(architecture) ?? 'Service proxy';

/** A request's stage is `kube-proxy` whichever program does that job. */
export const titleOfStage = (stage: RequestHop['stage'], architecture: Architecture | undefined): string =>
  stage === 'kube-proxy' ? proxyName(architecture) : stage;
