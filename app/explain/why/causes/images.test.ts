import { expect, test } from 'vitest';
import type { Container, ContainerStatus, Pod, Stored } from '../../../contracts/k8s/index.ts';
import type { Investigation } from '../investigation.ts';
import { imageUnavailable } from './images.ts';

const pod = { kind: 'Pod', metadata: { name: 'web', namespace: 'default' } } as Stored<Pod>;
const withoutEvents = { events: () => [], cluster: { provider: 'sim', capability() {} } } as unknown as Investigation;

test.each([
  ['nginx:1.27', 'nginx:1.277', 'previous image'],
  ['nginx:1.277', 'nginx:1.277', 'does not exist in the simulated registry'],
  ['nginx', 'nginx:latest', 'does not exist'],
  ['nginx:1@sha256:ab', 'nginx@sha256:ab', 'does not exist'],
])('image %s with an error about %s: %s', (image, failed, summary) => {
  const message = `failed to pull and unpack image "docker.io/library/${failed}": not found`;
  const status = { state: { waiting: { reason: 'ErrImagePull', message } } } as ContainerStatus;
  expect(imageUnavailable(pod, { name: 'web', image }, status, withoutEvents)?.summary).toContain(summary);
});

const OFFLINE = 'dial tcp: lookup registry.example: no such host';
const ONLINE = 'pull access denied, repository does not exist or may require authorization';

test.each([
  ['hello:v1', 'IfNotPresent', OFFLINE, /cannot be reached\. If you built it .* "lab image add hello:v1"\.$/],
  ['hello:v1', 'IfNotPresent', ONLINE, /refuses .* "lab image add hello:v1"\.$/],
  ['hello', 'Always', ONLINE, /"lab image add hello", and use a version tag/],
  ['mine', 'Always', OFFLINE, /^The node has image mine, but imagePullPolicy: Always/],
  ['mine', 'Always', ONLINE, /^The node has image mine, but imagePullPolicy: Always/],
])('on kind, %s with the policy %s and the error "%s"', (image, imagePullPolicy, message, summary) => {
  const node = { status: { images: [{ names: ['docker.io/library/mine:latest'] }] } };
  const onKind = { events: () => [], cluster: { provider: 'kind' }, objects: { get: () => node } };
  const status = { state: { waiting: { reason: 'ErrImagePull', message } } } as ContainerStatus;
  const container = { name: 'web', image, imagePullPolicy } as Container;
  expect(imageUnavailable(pod, container, status, onKind as unknown as Investigation)?.summary).toMatch(summary);
});
