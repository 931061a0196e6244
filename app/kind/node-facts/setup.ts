import path from 'node:path';
import { podNetworkIn } from '../../cluster/node-facts/cni.ts';
import {
  CERTIFICATE_FILES,
  certificateIn,
  kubeconfigSettings,
  kubeletSettings,
  PACKAGE_NAMES,
  runtimeSettings,
  syntaxErrorIn,
  unknownKeysIn,
} from '../../cluster/node-facts/files.ts';
import type {
  CertificateFacts,
  ConfigFile,
  NodeSetup,
  PodNetworkFacts,
  UnitActivity,
  UnitFacts,
} from '../../contracts/inspection/node-facts.ts';
import { keepsRestarting, startOf } from '../unit-state.ts';
import { KUBECONFIG, KUBELET_CONFIG, RUNTIME_CONFIG } from './scripts.ts';
import type { Sections } from './sections.ts';

const SET_BY_ENGINE = { unreadable: 'A kind node is a container, and gets this setting from outside.' };
const OVERWRITTEN = { unreadable: 'The file has changed since the program read it.' };
const NOT_ASKED = { unreadable: 'On kind, only the certificate in the file is read.' };

/** A kubelet that joins a cluster writes its own kubeconfig, within `ownWriteMs` of its start. */
const UNIT_FILES = {
  kubelet: [
    { role: 'config', file: KUBELET_CONFIG, read: kubeletSettings, ownWriteMs: 0 },
    { role: 'kubeconfig', file: KUBECONFIG, read: kubeconfigSettings, ownWriteMs: 10_000 },
  ],
  containerd: [{ role: 'config', file: RUNTIME_CONFIG, read: runtimeSettings, ownWriteMs: 0 }],
} as const;

type UnitName = keyof typeof UNIT_FILES;

export function readSetup(sections: Sections): NodeSetup {
  return {
    // kind copies the programs into its image, so no package manager holds them.
    packages: PACKAGE_NAMES.map((name) => ({ name, version: versionOf(sections, name), isHeld: false })),
    kubelet: unitFacts(sections, 'kubelet'),
    runtime: unitFacts(sections, 'containerd'),
    ...connectionsOf(sections),
    certificates: certificatesOf(sections),
    podNetwork: podNetworkOf(sections),
    forwarding: { isOn: sections.text('forwarding') === '1', isOnAfterBoot: SET_BY_ENGINE },
    swap: { isOn: sections.text('swaps') !== '', isOnAfterBoot: SET_BY_ENGINE },
  };
}

export function connectionsOf(sections: Sections): Pick<NodeSetup, 'servesCri' | 'reachesApiServer'> {
  return { servesCri: sections.text('cri') !== '', reachesApiServer: sections.text('connections') !== '' };
}

export function activityOf(sections: Sections, unit: UnitName): UnitActivity {
  const property = (name: string): string | undefined => sections.value(`unit ${unit}`, name);
  const state = property('SubState');
  if (state === 'failed' || keepsRestarting(property, Number(sections.text('now')))) return 'failing';
  if (state === 'running') return 'running';
  return property('LoadState') === 'not-found' ? 'not-installed' : 'stopped';
}

function versionOf(sections: Sections, program: string): string | undefined {
  return /\d+\.\d+\.\d+/.exec(sections.text(`version ${program}`))?.[0];
}

function unitFacts(sections: Sections, unit: UnitName): UnitFacts {
  const property = (name: string): string => sections.value(`unit ${unit}`, name) ?? '';
  const activity = activityOf(sections, unit);
  const isRunning = activity === 'running';
  const startedAt = startOf(property);
  const lastWords = sections
    .text(`error ${unit}`)
    .replace(/.* err="(.*)"$/, '$1')
    .replaceAll('\\"', '"');
  return {
    activity,
    startsAtBoot: property('UnitFileState') === 'enabled',
    ...(isRunning && { pid: Number(property('MainPID')), version: versionOf(sections, `running ${unit}`) }),
    error: activity === 'failing' && lastWords ? lastWords : undefined,
    needsReload: property('NeedDaemonReload') === 'yes',
    files: UNIT_FILES[unit].map(({ role, file, read, ownWriteMs }): ConfigFile => {
      const onDisk = sections.has(`file ${file}`) ? read(sections.text(`file ${file}`)) : undefined;
      // Of the other files, the script prints only some lines.
      const isWhole = file === KUBELET_CONFIG;
      const error = isWhole ? syntaxErrorIn(file, sections.text(`file ${file}`)) : undefined;
      const facts = { role, path: file, onDisk, error };
      if (!isRunning) return { ...facts, isChangedSinceStart: false };
      // A process does not show what it has read, but a file that is older than the process is what it read.
      const isChangedSinceStart = !onDisk || Number(sections.text(`changed ${file}`)) * 1_000 > startedAt + ownWriteMs;
      const unknownKeys = isWhole ? unknownKeysIn(sections.text('unknown-keys')) : undefined;
      return { ...facts, unknownKeys, loaded: isChangedSinceStart ? OVERWRITTEN : onDisk, isChangedSinceStart };
    }),
  };
}

function certificatesOf(sections: Sections): CertificateFacts[] {
  return CERTIFICATE_FILES.flatMap((file) => {
    const certificate = certificateIn(sections.text(`file ${file.path}`));
    return certificate
      ? { ...file, ...certificate, ...(file.role === 'api-server' && { servedNotAfter: NOT_ASKED }) }
      : [];
  });
}

function podNetworkOf(sections: Sections): PodNetworkFacts {
  const files = sections.namesOf('cni');
  const read = (file: string): string => sections.text(`cni ${path.posix.basename(file)}`);
  const facts = podNetworkIn(files, read);
  return { ...facts, range: facts.usedFile && /"subnet":\s*"([^"]+)"/.exec(read(facts.usedFile))?.[1] };
}
