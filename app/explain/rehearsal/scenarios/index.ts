import type { ScenarioId } from '../../../contracts/explain/rehearsal.ts';
import { drain, upgrade } from './drain.ts';
import { load } from './load.ts';
import { nodeLoss, zoneLoss } from './node-loss.ts';
import { badRelease, rollout } from './release.ts';
import type { Scenario } from './scenario.ts';

export const SCENARIOS: Readonly<Record<ScenarioId, Scenario>> = {
  rollout,
  'bad-release': badRelease,
  drain,
  'node-loss': nodeLoss,
  load,
  upgrade,
  'zone-loss': zoneLoss,
};
