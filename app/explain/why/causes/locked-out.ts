import type { ApiRefusal } from '../../../cluster/cluster.ts';
import type { Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';

const REASONS: Readonly<Record<ApiRefusal['kind'], string>> = {
  address: 'no API server answers at the address in the kubeconfig that it started with',
  authority: "the CA in the kubeconfig that it started with did not sign the API server's certificate",
  credential: 'the API server does not accept the credential that it started with',
  anonymous: 'the kubeconfig that it started with has no credential, so the API server takes it for an anonymous user',
  permission: 'its user lacks a permission that it needs',
};

function kubeconfigOf(name: string, node: string | undefined, context: Investigation): string | undefined {
  const pod = context
    .activePods('kube-system', { matchLabels: { component: name } })
    .find(({ spec }) => !node || spec?.nodeName === node);
  const path = /--kubeconfig=(\S+)/.exec(pod?.spec?.containers[0]?.command?.join(' ') ?? '')?.[1];
  return path && `Its kubeconfig is ${path} on ${pod?.spec?.nodeName}.`;
}

/** A component that runs, and whose log says that it cannot use the API server. */
export function lockedOut(id: string, context: Investigation): Finding | undefined {
  return context.once(`locked out ${id}`, () => {
    const refusal = context.healthOf(id) === 'refused' && context.cluster.capability('components')?.refusal?.(id);
    if (!refusal) return undefined;
    const [name = '', node] = id.split('/');
    const title = `${name === 'kubelet' ? 'The kubelet' : name}${node ? ` on ${node}` : ''}`;
    const files = name === 'kubelet' ? context.onNode('setup', node!)?.kubelet.files : undefined;
    const isEdited = files?.some(({ role, isChangedSinceStart }) => role === 'kubeconfig' && isChangedSinceStart);
    const restart = refusal.kind === 'permission' ? '' : ' A correction takes effect when it restarts.';
    const cure = isEdited ? ` Its files have been edited since: restart ${name}.` : restart;
    return {
      summary: `${title} runs, but ${REASONS[refusal.kind]}.${cure} Its log says: ${refusal.line}`,
      component: id,
      evidence: [refusal.kind === 'anonymous' ? kubeconfigOf(name, node, context) : undefined],
    };
  });
}
