import { compareUnit } from '../../../shared/inside-node/compare/unit.ts';
import type { Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { changedFiles } from './changes.ts';

/** The components that systemd starts. */
const UNITS = {
  kubelet: { unit: 'kubelet', title: 'kubelet', consequence: 'nothing starts, stops or reports the Pods of that node' },
  'container-runtime': {
    unit: 'containerd',
    title: 'The container runtime',
    consequence: 'the kubelet cannot manage containers there',
  },
} as const;

const STATES: Readonly<Record<string, string>> = {
  'not-installed': 'is not installed',
  'no-files': 'cannot run until kubeadm has written its files',
};

/** A kubelet that dials another socket says nothing about containerd. */
const NO_RUNTIME = /unix (\/var)?\/run\/containerd\/containerd\.sock: connect/;

export const isUnit = (name: string): name is keyof typeof UNITS => Object.hasOwn(UNITS, name);

/** Why the kubelet or the container runtime does not run on a machine that has power. */
export function unitDown(name: keyof typeof UNITS, node: string, context: Investigation): Finding | undefined {
  const id = `${name}/${node}`;
  if (!context.stoppedComponents.has(id)) return undefined;
  return context.once(`unit ${id}`, () => {
    const { unit, title, consequence } = UNITS[name];
    const setup = context.onNode('setup', node);
    const { unit: facts, difference = 'stopped', isEdited } = (setup && compareUnit(unit, setup)) ?? {};
    const cure = isEdited ? `Its files have been edited since: restart ${unit}.` : `Correct that, and restart ${unit}.`;
    const error = facts?.error;
    const atBoot =
      facts && difference !== 'not-installed' && !facts.startsAtBoot
        ? ` Its unit is disabled, so a boot does not start it. Open lab shell ${node}, and run: systemctl enable --now ${unit}`
        : '';
    const commands = [`lab shell ${node}`, `systemctl status ${unit}`];
    if (difference === 'no-cri') {
      const setting = error?.includes('skip loading')
        ? 'disabled_plugins lists its CRI plugin'
        : 'default_runtime_name names no runtime';
      const summary = `${title} on ${node} runs, but does not answer the kubelet: in the /etc/containerd/config.toml that it started with, ${setting}. ${cure}`;
      return { summary, component: id, commands };
    }
    const runtime = error?.includes('rpc error') ? unitDown('container-runtime', node, context) : undefined;
    if (runtime) {
      const summary = `The kubelet on ${node} exits at each start, because its container runtime does not answer. systemd keeps restarting it.`;
      return { summary, component: id, commands, because: runtime };
    }
    const failure = { summary: `${title} on ${node} failed to start.`, component: id, evidence: [error], commands };
    const timing = { ...context.cluster.capability('diagnostics')?.unitFailure?.(node, unit), retriedBy: 'systemd' };
    const files = changedFiles(node, [error, ...(facts?.files ?? []).map(({ path }) => path)].join(' '), context);
    const runtimeStart = { subject: 'its runtime', has: 'started', was: false, is: setup?.servesCri } as const;
    const past =
      error && context.ifOutdated({ ...failure, ...timing }, NO_RUNTIME.test(error) && runtimeStart, ...files);
    if (past) return past;
    return {
      summary: `${title} on ${node} ${STATES[difference] ?? context.downPhrase(id)}, so ${consequence}.${atBoot}`,
      component: id,
      commands,
      because: error ? { summary: `${title} on ${node} fails to start: ${error}`, component: id } : undefined,
    };
  });
}
