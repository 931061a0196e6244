// @vitest-environment happy-dom
import { fireEvent, render, screen } from '@testing-library/svelte/pure';
import { expect, test } from 'vitest';
import type { ClusterSnapshot, OpenWorkspace } from '../../../app/contracts/ipc/index.ts';
import { COMPONENT_NAMES } from '../../../app/contracts/lab/view.ts';
import { useFakeBridge, workspaceOf } from '../../testing.ts';
import type { PlaygroundActions } from './playground-actions.ts';
import PlaygroundPane from './PlaygroundPane.svelte';

function textOn(clusterId: OpenWorkspace['clusterId'], cluster: Partial<ClusterSnapshot> = {}): string {
  useFakeBridge();
  const playgrounds = { samples: () => Promise.resolve([]) } as unknown as PlaygroundActions;
  const workspace = workspaceOf('playground', { clusterId });
  render(PlaygroundPane, { workspace, cluster, playgrounds, ontype() {}, onreset() {} });
  return screen.getByRole('article').textContent;
}

test('on kind, it suggests running and reaching an app, and no rewinding', () => {
  const text = textOn('kind/dev');
  expect(text).toMatch(/Run your own app[^]*kubectl port-forward service[^]*kind export kubeconfig --name dev/);
  expect(text).not.toContain('rewind');
});

test('on the simulator, it suggests rewinding', () => {
  expect(textOn('sim')).toContain('rewind time');
});

test('a read-only context gets a guide to its components, and no command that it would refuse', async () => {
  const components = COMPONENT_NAMES.map((name) => ({
    name,
    place: 'outside' as const,
    where: `The provider runs ${name}.`,
    state: name === 'kube-scheduler' ? ('failing' as const) : ('unknown' as const),
    brief: 'stale Lease',
    evidence: 'Nobody renews its Lease.',
    command: `kubectl get lease ${name}`,
  }));
  const text = textOn('context/work', { isReadOnly: true, architecture: { components, hidden: 'Nodes are hidden.' } });
  expect(text).toMatch(
    /Failing\s+outside your nodes · stale Lease[^]*runs kube-scheduler[^]*get lease kube-scheduler[^]*Nodes are hidden/,
  );
  expect(text).not.toMatch(/kubectl (create|expose|port-forward)/);
  expect(screen.getByRole('status').textContent).toBe('Failing: kube-scheduler');
  expect(screen.queryByRole('link', { name: 'Chapter on etcd' })).toBeNull();
  await fireEvent.click(screen.getByRole('button', { name: /^etcd/, expanded: false }));
  expect(screen.getByRole('link', { name: 'Chapter on etcd' }).getAttribute('href')).toContain('the-only-memory');
});
