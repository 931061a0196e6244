// The one judgement of a component. The map, the title bar, `lab component`, journeys and Why only word it.
import type { PartView } from '../contracts/ipc/map.ts';

/** Each answer, as it follows a component's name. */
export const HEALTH_PHRASES = {
  working: 'is running',
  'awaiting-lease': 'waits for its Lease',
  /** etcd's counterpart, in which it does not serve. */
  electing: 'is electing its leader',
  refused: 'runs, but cannot use the API server',
  /** A container runtime without its CRI plugin. */
  silent: 'runs, but does not answer the kubelet',
  crashing: 'keeps crashing',
  stopped: 'is stopped',
  off: 'is down with its machine',
  absent: 'is not set up',
} as const;

export type ComponentHealth = keyof typeof HEALTH_PHRASES;

export function healthOf(part: Omit<PartView, 'id' | 'now'>): ComponentHealth {
  if (part.running) {
    // Whoever is refused cannot get a Lease either.
    if (part.isLockedOut) return 'refused';
    return part.role === 'standby' ? 'awaiting-lease' : 'working';
  }
  if (part.absence) return 'absent';
  if (part.isNodeOff) return 'off';
  if (part.role === 'electing') return 'electing';
  if (part.lacksCri) return 'silent';
  return part.isCrashing ? 'crashing' : 'stopped';
}

/** Undefined: the cluster does not list this component. */
export function healthIn(parts: readonly PartView[], id: string | undefined): ComponentHealth | undefined {
  const part = parts.find((one) => one.id === id);
  return part && healthOf(part);
}

/** Of a component that does not run: `is stopped`, `keeps crashing`. */
export const downPhrase = (health: ComponentHealth | undefined): string =>
  HEALTH_PHRASES[health === 'crashing' || health === 'electing' ? health : 'stopped'];
