import { expect, test } from 'vitest';
import { canApply, draftPath, kubectlCommand, withDefaultExtension } from './paths.ts';

test.each([
  ['/w/pod.yaml', '/w', 'bash', '-f pod.yaml'],
  ['/work/pod.yaml', '/w', 'bash', '-f /work/pod.yaml'],
  ['/w/kustomization.yaml', '/w', 'bash', '-k .'],
  ['/w/a,b.yaml', '/w', 'bash', `-f '"a,b.yaml"'`],
  ["/w/it's $(x).yaml", '/w', 'zsh', String.raw`-f 'it'\''s $(x).yaml'`],
  ["/w/it's.yaml", '/w', 'fish', String.raw`-f 'it\'s.yaml'`],
  ["C:\\w/base/it's.yaml", 'C:\\w', 'powershell', "-f 'base/it''s.yaml'"],
] as const)('applying %s from %s in %s', (file, cwd, shell, flags) => {
  expect(kubectlCommand('apply', file, cwd, shell)).toBe(`kubectl apply ${flags}`);
});

test('the draft of an outside file never takes the name of another file', () => {
  expect(draftPath('/a/pod.yaml', ['pod.yaml'])).toBe('unsaved-pod.yaml');
  expect(draftPath('/b/pod.yaml', ['unsaved-pod.yaml', 'unsaved-2-pod.yaml'])).toBe('unsaved-3-pod.yaml');
});

test.each(['web', 'v1.2/web', 'profile'])('the new file %s is a manifest', (name) => {
  expect(withDefaultExtension(name)).toBe(`${name}.yaml`);
});

test.each(['app/Dockerfile', '.env', 'web.yml', 'base/', ''])('the name "%s" gets no extension', (name) => {
  expect(withDefaultExtension(name)).toBe(name);
});

test.each([
  ['pod.yaml', 'kind: Pod', true],
  ['pod.json', '{"apiVersion": "v1"}', true],
  ['base/kustomization.yaml', 'resources: []', true],
  ['patch.yaml', 'spec: { replicas: 2 }', false],
  ['shop/Chart.yaml', 'apiVersion: v2', false],
  ['shop/templates/pod.yaml', 'kind: {{ .Values.kind }}', false],
])('Apply is offered for %s with "%s": %s', (path, text, isOffered) => {
  expect(canApply(path, text)).toBe(isOffered);
});
