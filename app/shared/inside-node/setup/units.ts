// The two systemd units of a node: the kubelet and containerd.
import { ifReadable, isUnreadable } from '../../../contracts/inspection/node-facts.ts';
import type { ConfigFile, NodeSetup, UnitFacts } from '../../../contracts/inspection/node-facts.ts';
import { ACTIVITY, differs, failed, good, lastPart, plain, quiet, UNKNOWN } from '../words.ts';
import { NOTHING, packageWords, settingRows, validity, type SetupGroup, type SetupRow } from './row.ts';

type UnitName = 'kubelet' | 'containerd';

const SUBJECTS: Readonly<Record<UnitName, string>> = { kubelet: 'The kubelet', containerd: 'containerd' };

export function runtimeGroup(setup: NodeSetup): SetupGroup {
  const { runtime, servesCri } = setup;
  const group = unitGroup('containerd', runtime, setup);
  if (runtime.activity !== 'running' || servesCri) return group;
  const isEdited = runtime.files.some(({ isChangedSinceStart }) => isChangedSinceStart);
  const problem = isEdited ? undefined : 'containerd runs, but without its CRI plugin it cannot answer the kubelet.';
  return { ...group, head: { ...group.head, effect: failed('running without CRI'), problem, error: undefined } };
}

export function kubeletGroup(setup: NodeSetup, now: number): SetupGroup {
  const group = unitGroup('kubelet', setup.kubelet, setup);
  const certificate = setup.certificates.find(({ role }) => role === 'kubelet-client');
  if (!certificate) return group;
  const row: SetupRow = {
    name: 'certificate',
    disk: plain(certificate.commonName),
    effect: validity(certificate.notAfter, now),
    about: `The API server knows this kubelet as ${certificate.commonName}, the name in its certificate.`,
    problem: certificate.notAfter > now ? undefined : "The kubelet's client certificate has expired.",
  };
  return { ...group, rows: [...group.rows, row] };
}

function unitGroup(name: UnitName, unit: UnitFacts, setup: NodeSetup): SetupGroup {
  const installed = setup.packages.find((one) => one.name === name);
  const disk = packageWords(installed);
  if (unit.activity === 'not-installed') return { id: name, head: { name, disk, effect: NOTHING }, rows: [] };
  const about = `${SUBJECTS[name]} is a package, not a Pod. systemd starts it, and it reads its configuration only then.`;
  return {
    id: name,
    head: { name, disk, about, ...processOf(name, unit, installed?.version) },
    rows: [unitRow(name, unit), ...unit.files.flatMap((file) => fileRows(name, file, setup))],
  };
}

function processOf(
  name: UnitName,
  unit: UnitFacts,
  installed?: string,
): Pick<SetupRow, 'effect' | 'problem' | 'error'> {
  const { activity, version, error } = unit;
  if (activity === 'running') {
    if (!version || version === installed) return { effect: good(`running ${version ?? ''}`.trim()) };
    const problem = `The package has changed, but ${name} ${version} runs until you restart it.`;
    return { effect: differs(`still running ${version}`), problem };
  }
  const effect = ACTIVITY[activity];
  if (name === 'kubelet' && unit.files.every(({ onDisk }) => !onDisk))
    return { effect: differs(effect.text), problem: 'The kubelet cannot run until kubeadm has written its files.' };
  if (activity === 'stopped') return { effect, problem: `${SUBJECTS[name]} is installed, but stopped.` };
  return { effect, error, problem: `${SUBJECTS[name]} exits each time that systemd starts it.` };
}

function unitRow(unit: UnitName, { activity, startsAtBoot, needsReload, hasChangedFlags }: UnitFacts): SetupRow {
  const name = 'systemd unit';
  if (needsReload) {
    const problem = `The unit of ${unit} was edited. systemd uses the old one until systemctl daemon-reload.`;
    return { name, disk: plain('edited'), effect: differs('not reloaded'), problem };
  }
  if (hasChangedFlags) {
    const problem = `${SUBJECTS[unit]} keeps its old flags until you restart it.`;
    return { name, disk: plain('new flags'), effect: differs('not restarted'), problem };
  }
  if (startsAtBoot) return { name, disk: plain('enabled'), effect: plain('starts at boot') };
  const problem = activity === 'running' ? `${SUBJECTS[unit]} runs, but will not after a reboot.` : undefined;
  return { name, disk: plain('disabled'), effect: differs('does not start at boot'), problem };
}

function fileRows(unit: UnitName, file: ConfigFile, setup: NodeSetup): SetupRow[] {
  const name = lastPart(file.path);
  const disk = file.onDisk ? plain(file.path) : quiet('no file');
  const settings = file.onDisk ? settingRows(name, file.onDisk, ifReadable(file.loaded)) : [];
  return [{ name, disk, ...effectOf(unit, file, setup) }, ...settings];
}

function effectOf(unit: UnitName, file: ConfigFile, setup: NodeSetup): Pick<SetupRow, 'effect' | 'problem'> {
  if (!file.loaded) return { effect: file.onDisk ? quiet('not loaded') : NOTHING };
  if (file.isChangedSinceStart) {
    const problem = `${SUBJECTS[unit]} keeps the old ${lastPart(file.path)} until you restart it.`;
    return { effect: differs('edited, but not restarted'), problem };
  }
  if (file.role === 'config') return { effect: file.onDisk ? plain('loaded') : quiet('defaults') };
  if (isUnreadable(setup.reachesApiServer)) return { effect: UNKNOWN };
  if (setup.reachesApiServer) return { effect: plain('reaches the API server') };
  return { effect: differs('no API server'), problem: 'The kubelet runs, but cannot use the API server.' };
}
