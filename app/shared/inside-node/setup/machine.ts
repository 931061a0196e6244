// What a node needs besides its two units: the kernel's settings, a Pod network and the tools.
import { isUnreadable, type KernelSetting, type NodeSetup } from '../../../contracts/inspection/node-facts.ts';
import { differs, failed, good, lastPart, plain, quiet, UNKNOWN } from '../words.ts';
import { NOTHING, packageWords, type SetupGroup, type SetupRow } from './row.ts';

const onOrOff = (isOn: boolean): string => (isOn ? 'on' : 'off');

export function kernelGroup({ forwarding, swap, kubelet }: NodeSetup): SetupGroup {
  const allowsSwap = kubelet.files.some(({ onDisk }) => onDisk?.['failSwapOn'] === 'false');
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
      problem: `${name} is ${now}, and ${objection}.`,
    };
  if (isOnAfterBoot !== !isOn) return { name, disk, effect: plain(now) };
  const problem = `${name} is ${now} now, but will be ${onOrOff(!isOn)} after a reboot.`;
  return { name, disk, effect: differs(`${now} until a reboot`), problem };
}

export function podNetworkGroup({ podNetwork, kubelet }: NodeSetup): SetupGroup {
  const { files, usedFile, range } = podNetwork;
  const name = 'Pod network';
  const group = (head: SetupRow): SetupGroup => ({ id: 'pod-network', head, rows: [] });
  if (usedFile) {
    const about = 'A file in /etc/cni/net.d tells containerd how to give each Pod an address.';
    return group({ name, about, disk: plain(lastPart(usedFile)), effect: good(range ? `Pods get ${range}` : 'valid') });
  }
  const disk = files.length > 0 ? plain(files.join(', ')) : quiet('no file in /etc/cni/net.d');
  if (kubelet.activity !== 'running') return group({ name, disk, effect: NOTHING });
  const problem = '/etc/cni/net.d has no usable file, so containerd cannot give a Pod an address.';
  return group({ name, disk, effect: failed('no addresses for Pods'), problem });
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
    },
    rows:
      installed.length > 0 ? tools.map((one) => ({ name: one.name, disk: packageWords(one), effect: NOTHING })) : [],
  };
}
