import { kubeconfigSettings, kubeletSettings, runtimeSettings } from '../../../cluster/node-facts/files.ts';
import { syntaxErrorIn, unknownKeysIn } from '../../../cluster/node-facts/files.ts';
import type { ConfigFile, UnitActivity, UnitFacts } from '../../../contracts/inspection/node-facts.ts';
import type { SimCluster } from '../../assembly/sim-cluster.ts';
import { strictErrorIn } from '../../kubelet/configuration/start-up.ts';
import type { SimNode } from '../../node/sim-node.ts';
import { unitInputs } from '../../node/unit-inputs.ts';

type UnitName = 'kubelet' | 'containerd';

export function activityOf({ machine }: SimNode, name: UnitName): UnitActivity {
  const state = machine.services.find(name);
  if (!state) return 'not-installed';
  if (state.process) return 'running';
  return state.failure ? 'failing' : 'stopped';
}

export function reachesApiServer(sim: SimCluster, { kubelet, config }: SimNode): boolean {
  return kubelet.running && sim.controlPlane.routes.works(config.name, kubelet.id);
}

export function unitFacts(node: SimNode, name: UnitName): UnitFacts {
  const { services } = node.machine;
  const state = services.find(name);
  if (!state) return { activity: 'not-installed', startsAtBoot: false, needsReload: false, files: [] };
  const onDisk = unitInputs(node.machine, name, services.argvOnDisk(state));
  const started = state.process && state.startedWith;
  const readers = { config: name === 'kubelet' ? kubeletSettings : runtimeSettings, kubeconfig: kubeconfigSettings };
  return {
    activity: activityOf(node, name),
    startsAtBoot: state.enabled,
    pid: state.process?.pid,
    version: started?.version,
    error: state.error,
    needsReload: services.isStale(state),
    hasChangedFlags: started && started.argv.join(' ') !== onDisk.argv.join(' '),
    files: onDisk.files.map(({ role, path, text }): ConfigFile => {
      const loadedText = started?.files.find((file) => file.role === role)?.text;
      const isKubeletConfig = name === 'kubelet' && role === 'config';
      return {
        role,
        path,
        onDisk: text === undefined ? undefined : readers[role](text),
        error: syntaxErrorIn(path, text),
        unknownKeys: isKubeletConfig && loadedText ? unknownKeysIn(strictErrorIn(loadedText)) : undefined,
        loaded: started && readers[role](loadedText ?? ''),
        isChangedSinceStart: started !== undefined && loadedText !== text,
      };
    }),
  };
}
