import type { RouteId } from '../../app/contracts/lab/routes.ts';
import { routeNamed } from '../../app/shared/routes.ts';
import { bridge } from '../bridge/bridge.ts';
import { notices } from './notices.svelte.ts';

/** The learner's route through the course, as kept in the settings. */
class RouteState {
  id = $state<RouteId | 'all'>();
  readonly chosen = $derived(routeNamed(this.id));

  choose(id: RouteId | 'all'): Promise<void> {
    this.id = id;
    return notices.attempt(() => bridge.request('settings:set', { route: id }));
  }
}

export const route = new RouteState();
