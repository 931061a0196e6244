// A node's drawing as a table.
import type { NetworkScene } from './network-scene.ts';
import type { DrawnPod, PodsScene } from './pods-scene.ts';
import type { DrawnProcess } from './process.ts';
import type { NodeScene } from './scene.ts';
import type { SetupScene } from './setup/setup-scene.ts';

type Line = readonly [name: string, askedFor: string, inEffect: string];

const listed = (...parts: (string | undefined | false)[]): string => parts.filter(Boolean).join(', ');

export function asText(scene: NodeScene): Line[] {
  if (scene.part === 'pods') return podsLines(scene);
  return scene.part === 'setup' ? setupLines(scene) : networkLines(scene);
}

function podsLines({ kubelet, runtime, runtimeName = 'containerd', sources, images, process }: PodsScene): Line[] {
  return [
    ['kubelet', '', kubelet.state.text],
    [runtimeName, '', runtime.state.text],
    ...sources.flatMap(({ title, note, pods, mirrors, folded }): Line[] => [
      ...pods.flatMap((pod) => podLines(pod, listed(title, note?.text))),
      ...mirrors.map(({ name, state }): Line => [name, '', state.text]),
      ...(folded ? [[folded.label, title, folded.status.text] as const] : []),
    ]),
    ...(images.length > 0 ? [['Images', '', listed(...images.map(({ text }) => text))] as const] : []),
    ...(process ? processLines(process) : []),
  ];
}

function podLines({ label, note, sandbox, status, containers }: DrawnPod, source: string): Line[] {
  return [
    [label, listed(source, note?.text), listed(sandbox, status.text)],
    ...containers.map(({ name, id, state, probes, isInit }): Line => {
      const results = probes.map(({ kind, result }) => `${kind} probe ${result.text}`);
      return [`${isInit ? 'Init container' : 'Container'} ${name}`, '', listed(id, state.text, ...results)];
    }),
  ];
}

function processLines({ program, pid, namespaces, cgroups, limits }: DrawnProcess): Line[] {
  return [
    ['Process', '', `${program}, PID ${pid} on the node`],
    ...namespaces.map(({ type, isNodes }): Line => [
      `Linux namespace ${type}`,
      '',
      isNodes ? "the node's" : 'separate',
    ]),
    ['cgroup', '', listed(cgroups.map(({ name }) => name).join('/'), ...limits)],
  ];
}

function setupLines({ groups }: SetupScene): Line[] {
  return groups.flatMap(({ head, rows }) =>
    [head, ...rows].map(({ name, disk, effect, was, isNew, error }, index): Line => [
      index === 0 ? name : `${head.name}: ${name}`,
      listed(disk.text, was?.disk && `was ${was.disk}`, isNew && 'new'),
      listed(effect.text, was?.effect && `was ${was.effect}`, error),
    ]),
  );
}

function networkLines({
  title,
  address,
  endpoints,
  moreEndpoints,
  proxy,
  proxyName = 'kube-proxy',
  watch,
  written,
  lanes,
}: NetworkScene): Line[] {
  return [
    [title, listed(address.text, moreEndpoints > 0 && `${endpoints.length + moreEndpoints} endpoints`), ''],
    ...endpoints.map((one): Line => ['Endpoint', listed(one.address, one.state.text), '']),
    [proxyName, '', listed(proxy.state.text, watch.text, written.text)],
    ...lanes.flatMap(({ dialled, rule, branches, rest }): Line[] => [
      [`To ${dialled}`, '', listed(rule.text, rest?.text)],
      ...branches.map(({ address: to, share, route, target, outcome }): Line => {
        return [`On to ${to}`, '', listed(share, route, target.text, outcome && `latest request ${outcome.text}`)];
      }),
    ]),
  ];
}
