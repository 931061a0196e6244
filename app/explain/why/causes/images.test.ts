import { expect, test } from 'vitest';
import type { Container, ContainerStatus, Pod, Stored } from '../../../contracts/k8s/index.ts';
import { REGISTRY_HOST } from '../../../shared/registry.ts';
import type { Investigation } from '../investigation.ts';
import { podOf, whyAbout } from '../testing.ts';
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

const NO_TAG = 'not found';
const NO_NAME = 'pull access denied (The simulator knows only well-known images.)';
const PUSHED = `${REGISTRY_HOST}/shop`;

test.each([
  [
    'shop:v3',
    NO_TAG,
    { name: 'shop:v1', isStandIn: false },
    /right, build it with "lab image build -t shop:v3 FOLDER"\.$/,
  ],
  ['shop:v3', NO_TAG, { name: 'shop:v1', isStandIn: true }, /right, add the image with "lab image add"\.$/],
  ['nginx:0', NO_TAG, { name: 'shop:v1', isStandIn: false }, /right, add the image with "lab image add"\.$/],
  [
    'cart:v1',
    NO_NAME,
    { name: 'shop:v1', isStandIn: false },
    /own app, build it with "lab image build .* a stand-in\.$/,
  ],
  [`${PUSHED}:v3`, NO_TAG, { name: `${PUSHED}:v1`, isStandIn: false }, /or build it with .* and push it/],
  [`${PUSHED}:v3`, NO_TAG, { name: `${PUSHED}:v3`, isStandIn: false }, /or push it/],
])('on the simulator, %s with the error "%s" beside %o', async (image, message, own, summary) => {
  const status = { ready: false, imageID: '', state: { waiting: { reason: 'ErrImagePull', message } } };
  const capabilities = { ownImages: { list: () => Promise.resolve([own]) } as never };
  const { causes } = await whyAbout([podOf('web', { container: { image }, status })], { capabilities });
  expect(causes.at(-1)?.summary).toMatch(summary);
});
