import { CONTAINERD_VERSION } from '../container-runtime/cri.ts';
import { reportNotSimulated, NotSimulatedError } from '../linux/processes/not-simulated.ts';
import type { Process, Program } from '../linux/processes/process.ts';
import { CONTAINERD_CONFIG_FILE, ContainerdConfigError, readContainerdConfig } from './containerd-config.ts';
import { CONTAINERD_CONFIG } from './node-image.ts';

const HELP = `Runs containers for the kubelet. It reads ${CONTAINERD_CONFIG_FILE} when systemd starts it.

Usage:
  containerd config default   Print a configuration to start from
  containerd config dump      Check the file and print it
  containerd --version

Of the file, version, disabled_plugins, default_runtime_name and each handler's runtime_type take effect.
`;

function dump(process: Process): number {
  const { files } = process.world;
  const text = files.isFile(CONTAINERD_CONFIG_FILE) ? files.readText(CONTAINERD_CONFIG_FILE) : CONTAINERD_CONFIG;
  try {
    readContainerdConfig(text);
  } catch (error) {
    if (!(error instanceof ContainerdConfigError)) throw error;
    process.error(`containerd: ${error.message}\n`);
    return 1;
  }
  process.print(text);
  return 0;
}

export const containerd: Program = (process) => {
  const typed = process.argv.slice(1).join(' ');
  if (typed === '--version' || typed === '-v')
    process.print(`containerd github.com/containerd/containerd/v2 v${CONTAINERD_VERSION}\n`);
  else if (/^(--help|-h|help)$/.test(typed)) process.print(HELP);
  else if (typed === 'config dump') return dump(process);
  else if (typed === 'config default')
    process.print(CONTAINERD_CONFIG.replace('SystemdCgroup = true', 'SystemdCgroup = false'));
  else throw new NotSimulatedError('tool', `containerd ${typed}`.trim(), 'Start it with: systemctl start containerd');
  return 0;
};

/** It can be installed and run as a service, but the kubelet cannot use it. */
export const criDockerd: Program = (process) => {
  const notice = {
    kind: 'tool',
    what: "cri-dockerd's work",
    remedy: 'It only waits. Containers run in containerd.',
  } as const;
  process.error(`${reportNotSimulated(process, notice)}\n`);
  return process.argv.includes('--version') ? 0 : process.exited;
};
