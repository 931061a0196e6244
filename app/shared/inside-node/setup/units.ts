// The two systemd units of a node: the kubelet and containerd.
import { ifReadable, isUnreadable } from '../../../contracts/inspection/node-facts.ts';
import type { ConfigFile, NodeSetup, UnitFacts } from '../../../contracts/inspection/node-facts.ts';
import { compareUnit, type UnitComparison, type UnitName } from '../compare/unit.ts';
import { ACTIVITY, differs, failed, good, lastPart, plain, quiet } from '../words.ts';
import { NOTHING, packageWords, settingRows, validity, type SetupGroup, type SetupRow } from './row.ts';

const SUBJECTS: Readonly<Record<UnitName, string>> = { kubelet: 'The kubelet', containerd: 'containerd' };
const NOT_THE_FILE = { unreadable: 'Without an API server, nothing shows whether the file is right.' };

export function runtimeGroup(setup: NodeSetup): SetupGroup {
  const group = unitGroup('containerd', setup);
  return { ...group, rows: group.rows.map((row) => withCgroupDriver(row, setup)) };
}

function withCgroupDriver(row: SetupRow, { kubelet }: NodeSetup): SetupRow {
  const wantsSystemd = kubelet.files.some(({ onDisk }) => onDisk?.['cgroupDriver'] === 'systemd');
  if (row.name !== 'SystemdCgroup' || row.disk.text !== 'false' || !wantsSystemd) return row;
  const problem = 'On a machine with systemd, SystemdCgroup should be true, so that only systemd manages cgroups.';
  return { ...row, disk: differs('false, should be true'), problem };
}

/** @param isApiDownHere a row of the node's own control plane says why there is no API server */
export function kubeletGroup(setup: NodeSetup, now: number, isApiDownHere: boolean): SetupGroup {
  const reachesApiServer = setup.reachesApiServer === false && isApiDownHere ? NOT_THE_FILE : setup.reachesApiServer;
  const group = unitGroup('kubelet', { ...setup, reachesApiServer });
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

function unitGroup(name: UnitName, setup: NodeSetup): SetupGroup {
  const comparison = compareUnit(name, setup);
  const { unit, difference } = comparison;
  const installed = setup.packages.find((one) => one.name === name);
  const disk = packageWords(installed);
  if (difference === 'not-installed')
    return { id: name, head: { name, disk, effect: NOTHING, isAbsent: true, verdict: 'differs' }, rows: [] };
  const about = `${SUBJECTS[name]} is a package, not a Pod. systemd starts it, and it reads its configuration only then.`;
  return {
    id: name,
    head: { name, disk, about, ...processOf(name, comparison, installed?.version) },
    rows: [unitRow(name, unit), ...unit.files.flatMap((file) => fileRows(name, file, setup))],
  };
}

function processOf(name: UnitName, comparison: UnitComparison, installed?: string): Omit<SetupRow, 'name' | 'disk'> {
  const { unit, difference, isEdited } = comparison;
  const { activity, version, error } = unit;
  const effect = ACTIVITY[activity];
  if (difference === 'no-files')
    return { effect: differs(effect.text), problem: 'The kubelet cannot run until kubeadm has written its files.' };
  if (difference === 'stopped') return { effect, problem: `${SUBJECTS[name]} is installed, but stopped.` };
  if (difference === 'failing')
    return { effect, error, problem: `${SUBJECTS[name]} exits each time that systemd starts it.` };
  if (difference === 'no-cri') {
    const problem = isEdited ? undefined : 'containerd runs, but without its CRI plugin it cannot answer the kubelet.';
    return { effect: failed('running without CRI'), problem, verdict: 'differs' };
  }
  if (!version || version === installed) return { effect: good(`running ${version ?? ''}`.trim()) };
  const problem = `The package has changed, but ${name} ${version} runs until you restart it.`;
  return { effect: differs(`still running ${version}`), problem };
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
  return { name, disk: plain('disabled'), effect: differs('does not start at boot'), problem, verdict: 'differs' };
}

function fileRows(unit: UnitName, file: ConfigFile, setup: NodeSetup): SetupRow[] {
  const name = lastPart(file.path);
  const { path, onDisk, error } = file;
  const effect = effectOf(unit, file, setup);
  if (!onDisk) return [{ name, disk: quiet('no file'), isAbsent: true, ...effect }];
  const problem = `${SUBJECTS[unit]} cannot start with ${name}, which has a syntax error.`;
  if (error) return [{ name, disk: failed('cannot be parsed'), ...effect, error, problem }];
  const settings = settingRows(name, onDisk, ifReadable(file.loaded)).map((row) => {
    const isDropped = row.name in onDisk && file.unknownKeys?.some((key) => `${row.name}.`.startsWith(`${key}.`));
    const problem = `${SUBJECTS[unit]} does not know the key ${row.name}, and ignores it.`;
    return isDropped ? { ...row, effect: failed('unknown key, ignored'), problem } : row;
  });
  return [{ name, disk: plain(path), ...effect }, ...settings];
}

function effectOf(unit: UnitName, file: ConfigFile, setup: NodeSetup): Omit<SetupRow, 'name' | 'disk'> {
  if (!file.loaded) return { effect: file.onDisk ? quiet('not loaded') : NOTHING };
  if (file.isChangedSinceStart) {
    const problem = `${SUBJECTS[unit]} keeps the old ${lastPart(file.path)} until you restart it.`;
    return { effect: differs('edited, but not restarted'), state: 'not restarted', problem };
  }
  if (file.role === 'config') return { effect: file.onDisk ? plain('loaded') : quiet('defaults') };
  if (isUnreadable(setup.reachesApiServer)) return { effect: plain('loaded'), verdict: 'not-known' };
  if (setup.reachesApiServer) return { effect: plain('reaches the API server') };
  return { effect: differs('no API server'), problem: 'The kubelet runs, but cannot use the API server.' };
}
