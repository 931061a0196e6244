// AppArmor and seccomp profiles of type Localhost. They are on the node, so only the runtime's errors tell of them.
import { appArmorProfileOf } from '../../../base/k8s/apparmor-profile.ts';
import type { Container, Pod, SeccompProfile, Stored } from '../../../contracts/k8s/index.ts';
import { about, type Finding } from '../finding.ts';

const SECCOMP_FOLDER = '/var/lib/kubelet/seccomp';
/** 128 + SIGSYS */
const BAD_SYSTEM_CALL = 159;

function seccompFile(pod: Stored<Pod>, container: Container): string | undefined {
  const profile: SeccompProfile | undefined =
    container.securityContext?.seccompProfile ?? pod.spec?.securityContext?.seccompProfile;
  return container.securityContext?.privileged || !profile?.localhostProfile
    ? undefined
    : `${SECCOMP_FOLDER}/${profile.localhostProfile}`;
}

/** The runtime could not create or start the container. */
export function unusableProfile(pod: Stored<Pod>, container: Container, message = ''): Finding | undefined {
  const node = `node ${pod.spec?.nodeName}`;
  const finding = (summary: string): Finding => about(pod, summary, { evidence: [message] });
  if (message.includes('apparmor profile not found'))
    return finding(
      `Container ${container.name} asks for the AppArmor profile ${appArmorProfileOf(pod, container)?.localhostProfile}, which is not loaded on ${node}. There, aa-status lists the loaded profiles and apparmor_parser loads one. A profile's name is written inside its file.`,
    );
  const file = seccompFile(pod, container);
  if (!file) return undefined;
  const profile = `The seccomp profile of container ${container.name}, ${file} on ${node},`;
  if (message.includes('cannot load seccomp profile'))
    return finding(`${profile} does not exist. localhostProfile is a path below ${SECCOMP_FOLDER}.`);
  if (/decoding seccomp profile|valid action for seccomp/.test(message)) return finding(`${profile} is not valid.`);
  return message.includes('cannot start a stopped process')
    ? finding(`${profile} denies system calls that every program needs to start.`)
    : undefined;
}

export function killedBySeccomp(pod: Stored<Pod>, container: Container, exitCode: number): Finding | undefined {
  const file = seccompFile(pod, container);
  if (!file || exitCode !== BAD_SYSTEM_CALL) return undefined;
  return about(
    pod,
    `Container ${container.name} made a system call for which its seccomp profile ${file} kills it (exit code ${exitCode}). In lab shell ${pod.spec?.nodeName}, journalctl -k gives the call's number.`,
  );
}

/** AppArmor refuses with "Permission denied", and seccomp as a rule with "Operation not permitted". */
export function deniedByProfile(pod: Stored<Pod>, container: Container, line: string): Finding | undefined {
  const isAccess = /permission denied/i.test(line);
  const profile = isAccess ? appArmorProfileOf(pod, container)?.localhostProfile : seccompFile(pod, container);
  if (!profile) return undefined;
  return about(
    pod,
    `Container ${container.name} runs under the ${isAccess ? 'AppArmor' : 'seccomp'} profile ${profile}, which binds root too and probably denies this. Read the profile on node ${pod.spec?.nodeName}.`,
    { evidence: [line] },
  );
}
