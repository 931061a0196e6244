// @vitest-environment happy-dom
import { render, screen } from '@testing-library/svelte/pure';
import { expect, test } from 'vitest';
import type { OpenWorkspace } from '../../../app/contracts/ipc/index.ts';
import { useFakeBridge, workspaceOf } from '../../testing.ts';
import type { PlaygroundActions } from './playground-actions.ts';
import PlaygroundPane from './PlaygroundPane.svelte';

function textOn(clusterId: OpenWorkspace['clusterId']): string {
  useFakeBridge();
  const playgrounds = { samples: () => Promise.resolve([]) } as unknown as PlaygroundActions;
  const workspace = workspaceOf('playground', { clusterId });
  render(PlaygroundPane, { workspace, playgrounds, ontype() {}, onreset() {} });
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
