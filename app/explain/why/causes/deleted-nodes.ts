import type { Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';

/** The machines whose kubelet runs without a Node, by name. */
export function deletedNodes(context: Investigation): Map<string, Finding> {
  const diagnostics = context.cluster.capability('diagnostics');
  const found = new Map<string, Finding>();
  if (!context.objects.knows('Node')) return found;
  for (const { id, running } of context.components) {
    const [component, name] = id.split('/');
    if (component !== 'kubelet' || !name || !running || context.objects.get({ kind: 'Node', name })) continue;
    // One that has just started is still trying.
    if (diagnostics?.hasRegistered?.(name) === false) continue;
    found.set(name, {
      summary: `Node ${name} does not exist, although its kubelet runs. A kubelet registers its Node only when it starts, so a deleted Node stays away until you restart that kubelet.`,
      component: id,
      commands: [`lab shell ${name}`, 'systemctl restart kubelet'],
    });
  }
  return found;
}
