import { expect, it } from 'vitest';
import type { ClusterEntry, ClusterSnapshot } from '../../../app/contracts/ipc/index.ts';
import { describe, shortNameOf, titleOf } from './words.ts';
import { INITIAL_RELEASE, KUBERNETES_MINOR } from '../../../app/contracts/kubernetes.ts';

const snapshot = (more: Partial<ClusterSnapshot>): ClusterSnapshot => ({
  provider: 'sim',
  state: 'running',
  message: '',
  version: INITIAL_RELEASE,
  revision: 1,
  nodes: [],
  pods: [],
  services: [],
  parts: [],
  ...more,
});
it.each<[Partial<ClusterSnapshot>, string]>([
  [{}, `simulated cluster ${INITIAL_RELEASE} · running`],
  [{ state: 'degraded' }, `simulated cluster ${INITIAL_RELEASE} · components stopped`],
  [{ provider: 'kind', name: 'one' }, `kind one ${INITIAL_RELEASE} · running`],
  [{ provider: 'context', name: 'prod', state: 'degraded' }, `prod ${INITIAL_RELEASE} · not connected`],
])('%j', (more, text) => expect(titleOf(snapshot(more))).toBe(text));

const entry = (more: Partial<ClusterEntry>): ClusterEntry => ({
  id: 'x',
  provider: 'kind',
  name: 'x',
  state: 'running',
  version: `v${KUBERNETES_MINOR}.1`,
  nodes: 3,
  where: 'containers on this computer',
  can: [],
  ...more,
});
it.each<[Partial<ClusterEntry>, string]>([
  [{}, `running · v${KUBERNETES_MINOR}.1 · 3 nodes · containers on this computer`],
  [{ state: 'partly', nodes: 1 }, `some nodes are off · v${KUBERNETES_MINOR}.1 · 1 node · containers on this computer`],
  [{ provider: 'context', state: 'unknown', version: '', nodes: undefined, where: 'https://x' }, 'https://x'],
  [{ problem: 'The user u is not in the kubeconfig.' }, 'The user u is not in the kubeconfig.'],
])('%j', (more, text) => expect(describe(entry(more))).toBe(text));

it.each(['arn:aws:eks:eu-west-1:000000000000:cluster/shop', 'gke_example_europe-west1-b_shop', 'shop'])(
  'shows the cluster’s own name for %s',
  (name) => expect(shortNameOf(snapshot({ provider: 'context', name }))).toBe('shop'),
);
