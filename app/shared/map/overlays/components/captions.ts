import type { ClusterSnapshot, PartView } from '../../../../contracts/ipc/index.ts';
import { unavailableComponent } from '../../../diagram/nodes.ts';
import { etcdLacks } from '../../../diagram/parts.ts';
import { HEALTH_PHRASES, healthOf } from '../../../component-health.ts';

export interface ComponentState {
  /** `unseen`: a context's API has been read, and does not show its state. */
  readonly presence: 'running' | 'stopped' | 'off' | 'failing' | 'absent' | 'unknown' | 'unseen';
  /** For screen readers, after its name. */
  readonly spoken: string;
  /** Longest first. Its box shows the first that fits. */
  readonly captions: readonly string[];

  /** It serves those whom it should refuse. */
  readonly isOpen?: boolean;
  /** It is drawn apart from the nodes that run it, so its caption is worth a shorter name. */
  readonly isApart?: boolean;
  /** In place of the title of its kind. */
  readonly title?: string;
  readonly shortTitle?: string;
}

export function componentState(
  id: string,
  parts: ReadonlyMap<string, PartView>,
  provider: ClusterSnapshot['provider'],
): ComponentState {
  if (id === 'you') return { presence: 'running', spoken: '', captions: [] };
  const part = parts.get(id);
  if (!part) return unlisted(id, parts.size > 0, provider);

  if (part.absence) return { presence: 'absent', spoken: part.absence, captions: [part.absence] };

  const lacked = id === 'etcd' && etcdLacks([...parts.values()]);
  if (lacked)
    return { presence: 'failing', spoken: `no ${lacked}`, captions: [`has no ${lacked}`, `no ${lacked}`, 'fails'] };

  const health = healthOf(part);
  if (health === 'refused') return { presence: 'failing', spoken: part.now, captions: ['is locked out', 'locked out'] };
  if (health === 'silent') return { presence: 'failing', spoken: part.now, captions: ['does not answer', 'no answer'] };
  if (health === 'electing')
    return { presence: 'failing', spoken: 'no leader', captions: ['has no leader', 'no leader'] };

  const presence = part.running ? 'running' : 'stopped';
  if (health === 'crashing') return { presence, spoken: 'crashing', captions: ['keeps crashing', 'crashing'] };
  if (id.startsWith('etcd/')) {
    if (!part.running) return { presence, spoken: presence, captions: [presence] };
    const role = part.role === 'alone' ? 'no leader' : part.role;
    return { presence, spoken: part.now, captions: [part.now, role ?? presence] };
  }
  if (part.protection) return { presence, spoken: `${presence}, ${part.protection.captions[0]}`, ...part.protection };
  // An API server that waits for etcd serves nothing, although its container runs.
  if (id === 'kube-apiserver' && !part.running)
    return { presence, spoken: 'unavailable', captions: ['refuses connections', 'unavailable'] };
  if (id === 'kube-apiserver') return { presence, spoken: presence, captions: [] };
  // It has lost its Lease, but that is only a symptom.
  if (part.running && /^[\w-]+(scheduler|manager)$/.test(id) && unavailableComponent([...parts.values()]))
    return { presence, spoken: presence, captions: ['waits for the API server', 'waits'] };
  if (health === 'awaiting-lease')
    return { presence, spoken: HEALTH_PHRASES[health], captions: [HEALTH_PHRASES[health], 'waits'] };
  return { presence, spoken: presence, captions: part.running ? [part.now] : [part.now, 'stopped'] };
}

function unlisted(id: string, areOthersListed: boolean, provider: ClusterSnapshot['provider']): ComponentState {
  // The simulator lists every component that it has, and kind has no cloud.
  if (areOthersListed && (provider === 'sim' || id === 'cloud-controller-manager'))
    return { presence: 'absent', spoken: 'not installed', captions: ['not installed'] };
  if (id === 'kube-apiserver') return { presence: 'unknown', spoken: '', captions: [] };
  return {
    presence: 'unknown',
    spoken: 'state unknown',
    captions: provider === 'sim' || id.includes('/') ? [] : ['state unknown'],
  };
}
