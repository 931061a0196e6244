import { createHash } from 'node:crypto';
import { parseTime } from '../../base/clock/index.ts';
import { manifestFile, NAMESPACE_TYPES } from '../../cluster/node-facts/files.ts';
import type { ContainerProcess, NodeContainer, NodePods, NodeSandbox } from '../../contracts/inspection/node-facts.ts';
import type { Sections } from './sections.ts';
import { activityOf, connectionsOf } from './setup.ts';

const NO_RUNTIME = { unreadable: 'containerd does not answer, so nothing can be listed. Containers may still run.' };
const NO_WORKERS = { unreadable: "On kind, a probe's results cannot be read." };

/** What the script picks from `ctr containers info`. containerd lists a sandbox as a container too. */
interface ContainerInfo {
  readonly id: string;
  readonly createdAt: string;
  readonly podUid: string;
  readonly pod: string;
  readonly name: string | null;
  readonly sandbox: string;
  readonly image: string;
  readonly hasNetwork: boolean;
  readonly command: readonly string[] | null;
  readonly memoryLimit: number | null;
  readonly cpuQuota: number | null;
  readonly cpuPeriod: number | null;
}

/** The file in which containerd's CRI plug-in keeps a container's state. Times are nanoseconds, or 0. */
interface StatusFile {
  readonly StartedAt?: number;
  readonly FinishedAt?: number;
  readonly ExitCode?: number;
  readonly Reason?: string;
}

export function readPods(sections: Sections, node: string): NodePods {
  const hasAnswered = sections.has('images');
  const manifests = sections.namesOf('manifest');
  const moved = sections.lines('switched-off').filter((name) => !manifests.includes(name));
  return {
    kubelet: activityOf(sections, 'kubelet'),
    runtime: activityOf(sections, 'containerd'),
    ...connectionsOf(sections),
    manifestFolder: sections.text('manifests'),
    manifests: manifests.map((name) => {
      const text = sections.text(`manifest ${name}`);
      return { ...manifestFile(name, text, node), digest: createHash('sha256').update(text).digest('hex') };
    }),
    controlPlane: sections.lines('control-plane'),
    switchedOff: [
      ...moved.map((name) => name.replace(/\.yaml$/, '')),
      ...(sections.text('proxy') === 'T' ? ['kube-proxy'] : []),
    ],
    workers: NO_WORKERS,
    sandboxes: hasAnswered ? sandboxesOf(sections) : NO_RUNTIME,
    images: hasAnswered ? sections.lines('images').map((name) => ({ name })) : NO_RUNTIME,
  };
}

function sandboxesOf(sections: Sections): NodeSandbox[] {
  // A container that was removed while the script ran has an empty section.
  const ids = sections.namesOf('container').filter((id) => sections.text(`container ${id}`));
  const all = ids.map((id) => ({ ...(JSON.parse(sections.text(`container ${id}`)) as ContainerInfo), id }));
  all.sort((one, other) => parseTime(one.createdAt) - parseTime(other.createdAt));
  return all
    .filter(({ id, sandbox }) => id === sandbox)
    .map(({ id, pod, podUid, hasNetwork }) => ({
      id,
      pod,
      podUid,
      isReady: sections.has(`process ${id}`),
      usesHostNetwork: !hasNetwork,
      address: hasNetwork ? sections.value(`process ${id}`, 'address') : undefined,
      containers: all.filter((one) => one.sandbox === id && one.id !== id).map((one) => containerOf(sections, one)),
    }));
}

function containerOf(sections: Sections, info: ContainerInfo): NodeContainer {
  const status = JSON.parse(sections.text(`status ${info.id}`) || '{}') as StatusFile;
  const [startedAt, finishedAt] = [status.StartedAt, status.FinishedAt].map((at) =>
    at ? Math.round(at / 1e6) : undefined,
  );
  const container = {
    id: info.id,
    name: info.name ?? '',
    image: info.image.replace(/^docker\.io\/(library\/)?/, ''),
    startedAt,
  };
  if (finishedAt)
    return { ...container, state: 'exited', finishedAt, exitCode: status.ExitCode, reason: status.Reason };
  return { ...container, state: startedAt ? 'running' : 'created', process: processOf(sections, info) };
}

function processOf(
  sections: Sections,
  { id, command, memoryLimit, cpuQuota, cpuPeriod }: ContainerInfo,
): ContainerProcess | undefined {
  const section = `process ${id}`;
  const cgroup = sections.value(section, 'cgroup');
  if (!cgroup) return undefined;
  const namespaceIn = (name: string, type: string): number =>
    Number(new RegExp(`^${type}:\\[(\\d+)`, 'm').exec(sections.text(name))?.[1]);
  return {
    pid: Number(sections.value(section, 'pid')),
    command: command ?? [sections.value(section, 'name') ?? ''],
    namespaces: NAMESPACE_TYPES.map((type) => ({
      type,
      id: namespaceIn(section, type),
      nodeId: namespaceIn('process node', type),
    })),
    cgroup,
    memoryLimitBytes: memoryLimit ?? undefined,
    cpuLimitMillis: cpuQuota && cpuQuota > 0 && cpuPeriod ? (cpuQuota / cpuPeriod) * 1_000 : undefined,
  };
}
