// @vitest-environment happy-dom
import { expect, onTestFinished, test, vi } from 'vitest';
import { keepNames } from './keep-names.ts';

const kept = (): string[] => [...document.querySelectorAll('[translate=no]')].map(({ textContent }) => textContent);

function show(html: string): void {
  document.body.innerHTML = `<main><div class="prose">${html}</div></main>`;
  onTestFinished(keepNames(document.body));
}

test('commands, components and kinds are kept from a translator, and ordinary words are not', () => {
  const text =
    'The kubelet and kube-proxy serve Pods of a ReplicaSet, an HTTPRoute or a ClusterIP on a node. APIs differ.';
  show(`<p>${text}</p><code>kubectl get pods</code>`);
  expect(kept()).toEqual(['kubelet', 'kube-proxy', 'Pods', 'ReplicaSet', 'HTTPRoute', 'ClusterIP', 'kubectl get pods']);
  expect(document.querySelector('p')!.textContent).toBe(text);
});

test('what is drawn later is kept too', async () => {
  show('');
  document.querySelector('.prose')!.innerHTML = '<p>A Service</p><pre>kind: Pod</pre>';
  await vi.waitFor(() => expect(kept()).toEqual(['Service', 'kind: Pod']));
});
