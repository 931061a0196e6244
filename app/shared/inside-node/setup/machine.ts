// What a node needs besides its two units: the kernel's settings, a Pod network and the tools.
import { isUnreadable, type KernelSetting, type NodeSetup } from '../../../contracts/inspection/node-facts.ts';
import { differs, failed, good, lastPart, plain, quiet, UNKNOWN } from '../words.ts';
import { NOTHING, packageWords, type SetupGroup, type SetupRow } from './row.ts';

const onOrOff = (isOn: boolean): string => (isOn ? 'on' : 'off');

export function kernelGroup({ forwarding, swap, kubelet }: NodeSetup): SetupGroup {
  const config = kubelet.files.find(({ role }) => role === 'config');
  // A file that cannot be parsed may well allow it.
  const allowsSwap = config?.error !== undefined || config?.onDisk?.['failSwapOn'] === 'false';
  const files = [forwarding.file, swap.file].flatMap((file) => (file ? lastPart(file) : []));
  return {
    id: 'kernel',
    head: {
      name: 'Kernel',
      disk: isUnreadable(forwarding.isOnAfterBoot) ? UNKNOWN : plain(files.join(', ') || 'defaults'),
      effect: plain(`forwarding ${onOrOff(forwarding.isOn)}, swap ${onOrOff(swap.isOn)}`),
      about: 'The running kernel agrees with the files that the next boot reads.',
      isSummary: true,
    },
    rows: [
      kernelRow(
        'IP forwarding',
        forwarding,
        forwarding.isOn ? undefined : "a node needs it to pass on its Pods' packets",
      ),
      kernelRow('Swap', swap, swap.isOn && !allowsSwap ? 'the kubelet refuses to start with it' : undefined),
    ],
  };
}

/** @param objection why a node cannot have the present value */
function kernelRow(name: string, { isOn, isOnAfterBoot }: KernelSetting, objection?: string): SetupRow {
  const now = onOrOff(isOn);
  const disk = isUnreadable(isOnAfterBoot) ? UNKNOWN : plain(`${onOrOff(isOnAfterBoot)} at boot`);
  if (objection)
    return {
      name,
      disk,
      effect: differs(`${now}, must be ${onOrOff(!isOn)}`),
      state: now,
      problem: `${name} is ${now}, and ${objection}.`,
    };
  if (isOnAfterBoot !== !isOn) return { name, disk, effect: plain(now) };
  const problem = `${name} is ${now} now, but will be ${onOrOff(!isOn)} after a reboot.`;
  return { name, disk, effect: differs(`${now} until a reboot`), problem };
}

export function podNetworkGroup({ podNetwork, kubelet }: NodeSetup): SetupGroup {
  const { files, usedFile, invalidFile, range } = podNetwork;
  const name = 'Pod network';
  const group = (head: SetupRow): SetupGroup => ({ id: 'pod-network', head, rows: [] });
  if (usedFile) {
    const about = 'A file in /etc/cni/net.d tells containerd how to give each Pod an address.';
    return group({ name, about, disk: plain(lastPart(usedFile)), effect: good(range ? `Pods get ${range}` : 'valid') });
  }
  const present = invalidFile ? failed(`${invalidFile}, not valid`) : plain(files.join(', '));
  const row = { name, disk: files.length > 0 ? present : quiet('no file in /etc/cni/net.d'), isAbsent: !files.length };
  if (kubelet.activity !== 'running') return group({ ...row, effect: NOTHING });
  const problem = invalidFile
    ? `containerd reads only the first file in /etc/cni/net.d. That is ${invalidFile}, which is not valid.`
    : '/etc/cni/net.d has no usable file, so containerd cannot give a Pod an address.';
  return group({ ...row, effect: failed('no addresses for Pods'), problem });
}

export function toolsGroup({ packages }: NodeSetup): SetupGroup {
  const tools = packages.filter(({ name }) => name === 'kubeadm' || name === 'kubectl');
  const installed = tools.flatMap(({ name, version }) => (version ? `${name} ${version}` : []));
  const isOneVersion = tools[0]?.version === tools[1]?.version;
  return {
    id: 'tools',
    head: {
      name: 'Tools',
      disk:
        installed.length > 0
          ? plain(isOneVersion ? `kubeadm, ${installed[1]}` : installed.join(', '))
          : quiet('no kubeadm or kubectl'),
      effect: installed.length > 0 ? quiet('run only when you call them') : NOTHING,
      isSummary: true,
      isAbsent: installed.length === 0,
    },
    rows:
      installed.length > 0
        ? tools.map((one) => ({ name: one.name, disk: packageWords(one), effect: NOTHING, isAbsent: !one.version }))
        : [],
  };
}
