import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createTestApiServer, type TestApiServer } from '../testing.ts';

const MAPS = '/api/v1/namespaces/default/configmaps';
const MERGE = 'application/merge-patch+json';
const STRATEGIC = 'application/strategic-merge-patch+json';
const JSON_PATCH = 'application/json-patch+json';
const DEPLOYMENTS = '/apis/apps/v1/namespaces/default/deployments';
const LONG = 'x'.repeat(64);
const PODS = '/api/v1/namespaces/default/pods';
const podWith = (container: object): object => ({
  metadata: { name: 'p' },
  spec: { containers: [{ name: 'c', image: 'i', ...container }] },
});

/** Words of a real server for requests that it refuses; read in its source, or recorded. */
describe('refusals', () => {
  let api: TestApiServer;
  beforeAll(async () => {
    api = await createTestApiServer();
    await api.admin.send({
      method: 'POST',
      path: '/api/v1/namespaces/default/serviceaccounts',
      body: { metadata: { name: 'default' } },
      cause: [],
    });
    await api.admin.send({
      method: 'POST',
      path: MAPS,
      body: { metadata: { name: 'a' }, data: { b: '1', a: '2' } },
      cause: [],
    });
  });
  afterAll(() => api.dispose());

  const refusal = async (method: string, path: string, body?: unknown, contentType?: string): Promise<string> => {
    const [plain, query] = path.split('?');
    const request = {
      method: method as 'GET',
      path: plain!,
      ...(query ? { query: Object.fromEntries(new URLSearchParams(query)) } : {}),
      ...(body === undefined ? {} : { body }),
      ...(contentType ? { contentType } : {}),
      cause: [],
    };
    return api.admin.send(request).then(
      () => 'accepted',
      (error: Error) => error.message,
    );
  };

  it.each([
    [{ hostname: 1.1 }, 'string, got &value.valueUnstructured{Value:1.1}'],
    [{ hostname: ['a', 1] }, 'string, got &value.valueUnstructured{Value:[]interface {}{"a", 1}}'],
    [{ hostname: { a: 'b' } }, 'string, got &value.valueUnstructured{Value:map[string]interface {}{"a":"b"}}'],
    [{ hostPID: 'x' }, 'boolean, got &{x}'],
    [{ priority: true }, 'numeric (int or float), got bool'],
    [{ priority: [1] }, 'numeric (int or float), got []interface {}'],
    [{ volumes: { a: 'b' } }, 'list, got &{map[a:b]}'],
    [{ securityContext: 'x' }, 'map, got &{x}'],
    [{ overhead: { cpu: [1] } }, 'any scalar, got &{[1]}'],
  ])('server-side apply of %j', async (spec, words) => {
    const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a' }, spec };
    const message = await refusal('PATCH', `${PODS}/a?fieldManager=test`, pod, 'application/apply-patch+yaml');
    expect(message).toContain(`: expected ${words}`);
  });

  it.each([
    [
      'a JSON patch that is text',
      JSON_PATCH,
      'nonsense',
      'error decoding patch: json: cannot unmarshal string into Go value of type []handlers.jsonPatchOp',
    ],
    ['no strategic patch at all', STRATEGIC, null, 'accepted'],
    ['no merge patch at all', MERGE, null, 'Invalid JSON Patch'],
    [
      'a bad finalizer',
      MERGE,
      { metadata: { finalizers: ['/x'] } },
      'ConfigMap "a" is invalid: metadata.finalizers: Invalid value: "/x": prefix part must be non-empty',
    ],
    [
      'an unqualified finalizer',
      MERGE,
      { metadata: { finalizers: ['x'] } },
      'ConfigMap "a" is invalid: metadata.finalizers[0]: Invalid value: "x": name is neither a standard finalizer name nor is it fully qualified',
    ],
    [
      'a merge patch for a version that nobody ever had',
      MERGE,
      { apiVersion: 'v2' },
      expect.stringContaining(
        'no kind "ConfigMap" is registered for version "v2" in scheme "pkg/api/legacyscheme/scheme.go:30"',
      ),
    ],
    [
      'text for a map in a strategic patch',
      STRATEGIC,
      { data: 'x' },
      ' "" is invalid: patch: Invalid value: "map[data:x]": cannot restore map from string',
    ],
    [
      'text for a struct in a strategic patch',
      STRATEGIC,
      { metadata: { managedFields: 'x' } },
      ' "" is invalid: patch: Invalid value: "map[metadata:map[managedFields:x]]": cannot restore slice from string',
    ],
  ])('%s', async (_, contentType, patch, message) =>
    expect(await refusal('PATCH', `${MAPS}/a`, patch, contentType)).toEqual(message),
  );

  const ends = (...types: string[]): object => ({ conditions: types.map((type) => ({ type, status: 'True' })) });
  it.each([
    [
      '/api/v1/namespaces/default/services',
      { spec: { type: 'LoadBalancer', ports: [{ port: 80 }] } },
      { loadBalancer: { ingress: [{ ip: 'x' }, { hostname: '1.1.1.1' }] } },
      '[status.loadBalancer.ingress[0].ip: Invalid value: "x": must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff), status.loadBalancer.ingress[1].hostname: Invalid value: "1.1.1.1": must be a DNS name, not an IP address]',
    ],
    [
      '/api/v1/namespaces/default/services',
      { spec: { ports: [{ port: 80 }] } },
      { loadBalancer: { ingress: [{ ip: '1.2.3.4' }] } },
      "status.loadBalancer.ingress: Forbidden: may only be used when `spec.type` is 'LoadBalancer'",
    ],
    [
      '/apis/batch/v1/namespaces/default/jobs',
      {
        spec: {
          suspend: true,
          template: { spec: { restartPolicy: 'Never', containers: [{ name: 'c', image: 'i' }] } },
        },
      },
      ends('Complete'),
      '[status.completionTime: Required value: completionTime is required for Complete jobs, status.conditions: Invalid value: cannot set Complete=True condition without the SuccessCriteriaMet=true condition, status.startTime: Required value: startTime is required for finished job]',
    ],
    [
      '/apis/policy/v1/namespaces/default/poddisruptionbudgets',
      { spec: { minAvailable: 1 } },
      { currentHealthy: -1 },
      'status.currentHealthy: Invalid value: -1: must be greater than or equal to 0',
    ],
    [
      PODS,
      { spec: { containers: [{ name: 'c', image: 'i' }] } },
      {
        containerStatuses: [
          {
            name: 'c',
            user: { linux: { uid: -1, gid: 5 } },
            allocatedResourcesStatus: [{ name: 'gpu', resources: [{ resourceID: 'x', health: 'Bad' }] }],
          },
        ],
      },
      '[status.containerStatuses[0].user.linux.uid: Invalid value: -1: must be between 0 and 2147483647, inclusive, status.containerStatuses[0].allocatedResourcesStatus[0].name: Invalid value: "gpu": must match one of the container\'s resource requests, status.containerStatuses[0].allocatedResourcesStatus[0].resources[0].health: Unsupported value: "Bad": supported values: "Healthy", "Unhealthy", "Unknown"]',
    ],
    [
      PODS,
      { spec: { containers: [{ name: 'c', image: 'i' }] } },
      { extendedResourceClaimStatus: { requestMappings: [] } },
      '[status.extendedResourceClaimStatus.requestMappings: Required value: at least one request mapping is required, status.extendedResourceClaimStatus.resourceClaimName: Required value]',
    ],
    [
      '/api/v1/namespaces',
      {},
      { phase: 'Odd' },
      'status.Phase: Invalid value: "Odd": may only be \'Active\' if `deletionTimestamp` is empty',
    ],
  ])('a status of %s that cannot be', async (path, body, status, problem) => {
    const name = `s-${problem.length}`;
    await api.admin.send({ method: 'POST', path, body: { ...body, metadata: { name } }, cause: [] });
    expect(await refusal('PATCH', `${path}/${name}/status`, { status }, MERGE)).toContain(
      `"${name}" is invalid: ${problem}`,
    );
  });

  it('applies without a name only to what is there', async () => {
    const nameless = (name: string): Promise<string> =>
      refusal(
        'PATCH',
        `${MAPS}/${name}?fieldManager=m`,
        { apiVersion: 'v1', kind: 'ConfigMap', data: { c: '3' } },
        'application/apply-patch+yaml',
      );
    expect([await nameless('a'), await nameless('none')]).toEqual([
      'accepted',
      'the name of the object (none based on URL) was undeterminable: name must be provided',
    ]);
  });

  it('reads other versions of a kind, also those that are no longer served', async () => {
    const path = '/apis/networking.k8s.io/v1/namespaces/default/ingresses';
    await api.admin.send({
      method: 'POST',
      path,
      body: { metadata: { name: 'old' }, spec: { defaultBackend: { service: { name: 'web', port: { number: 80 } } } } },
      cause: [],
    });
    expect(
      await refusal(
        'PATCH',
        `${path}/old`,
        { apiVersion: 'extensions/v1beta1', spec: { ingressClassName: 'x' } },
        MERGE,
      ),
    ).toBe('accepted');
    expect(await refusal('POST', path, { apiVersion: 'extensions/v1beta1', kind: 'Ingress' })).toBe(
      'the API version in the data (extensions/v1beta1) does not match the expected API version (networking.k8s.io/v1)',
    );
    expect(await refusal('POST', path, { apiVersion: 'apps/v1beta1', kind: 'StatefulSet' })).toBe(
      'StatefulSet in version "v1beta1" cannot be handled as a Ingress: converting (v1beta1.StatefulSet) to (networking.Ingress): unknown conversion',
    );
  });

  it('sorts what a JSON patch took apart', async () => {
    expect(await refusal('PATCH', `${MAPS}/a`, [{ op: 'add', path: '/data/c', value: 5 }], JSON_PATCH)).toContain(
      '\\"data\\":{\\"a\\":\\"2\\",\\"b\\":\\"1\\",\\"c\\":5}',
    );
  });

  it.each([
    [
      'GET',
      '/api/v1/persistentvolumes?fieldSelector=x=y',
      undefined,
      '"x" is not a known field selector: only "metadata.name", "metadata.namespace"',
    ],
    [
      'POST',
      '/api/v1/namespaces/default/secrets',
      { metadata: { name: 'big' }, data: { a: 'AAAA'.repeat(350_000) } },
      'Secret "big" is invalid: data: Too long: may not be more than 1048576 bytes',
    ],
    [
      'POST',
      '/apis/storage.k8s.io/v1/storageclasses',
      {
        metadata: { name: 's' },
        provisioner: 'p',
        allowedTopologies: [{ matchLabelExpressions: [{ key: 'zone', values: [] }] }],
      },
      'StorageClass.storage.k8s.io "s" is invalid: allowedTopologies[0].matchLabelExpressions[0].values: Required value',
    ],
    [
      'POST',
      DEPLOYMENTS,
      {
        metadata: { name: 'd' },
        spec: { selector: { matchLabels: { a: LONG } }, template: { metadata: { labels: { a: 'b' } } } },
      },
      `Deployment.apps "d" is invalid: [spec.selector.matchLabels: Invalid value: "${LONG}": must be no more than 63 bytes, spec.selector: Invalid value: {"matchLabels":{"a":"${LONG}"}}: invalid label selector]`,
    ],
    [
      'POST',
      '/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations',
      {
        metadata: { name: 'w' },
        webhooks: [
          {
            name: 'a.example.com',
            sideEffects: 'None',
            admissionReviewVersions: ['v1'],
            clientConfig: { url: 'https://x' },
            matchConditions: [{ name: 'a', expression: '1' }],
          },
        ],
      },
      'ValidatingWebhookConfiguration.admissionregistration.k8s.io "w" is invalid: webhooks[0].matchConditions[0].expression: Invalid value: "1": must evaluate to bool but got int',
    ],
    [
      'POST',
      PODS,
      {
        metadata: { name: 'p' },
        spec: { containers: [{ name: 'c', image: 'i' }], dnsConfig: { searches: ['_tcp.example.com', '-x'] } },
      },
      expect.stringContaining(
        "spec.dnsConfig.searches[1]: Invalid value: \"-x\": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '_', '-' or '.',",
      ),
    ],
    [
      'POST',
      '/api/v1/namespaces/default/services',
      { metadata: { name: 's' }, spec: { type: 'LoadBalancer', loadBalancerClass: '/x', ports: [{ port: 80 }] } },
      'Service "s" is invalid: spec.loadBalancerClass: Invalid value: "/x": prefix part must be non-empty',
    ],
    [
      'POST',
      '/apis/networking.k8s.io/v1/namespaces/default/ingresses',
      { metadata: { name: 'i' }, spec: { defaultBackend: { service: { name: '1-web', port: { number: 80 } } } } },
      'accepted',
    ],
    [
      'POST',
      PODS,
      podWith({ resources: { claims: [{ name: 'gpu' }] } }),
      'Pod "p" is invalid: spec.containers[0].resources.claims[0]: Not found: "gpu": must be one of the names in pod.spec.resourceClaims which is empty',
    ],
    [
      'DELETE',
      `${MAPS}/a?propagationPolicy=Foreground&orphanDependents=true`,
      undefined,
      'DeleteOptions.meta.k8s.io "" is invalid: propagationPolicy: Invalid value: "Foreground": orphanDependents and deletionPropagation cannot be both set',
    ],
    ['POST', `${PODS}/x/eviction`, {}, 'name in URL does not match name in Eviction object'],
    [
      'POST',
      PODS,
      podWith({ image: ' i' }),
      'Pod "p" is invalid: spec.containers[0].image: Invalid value: " i": must not have leading or trailing whitespace',
    ],
    [
      'POST',
      PODS,
      podWith({ restartPolicy: 'Maybe' }),
      'Pod "p" is invalid: spec.containers[0].restartPolicy: Unsupported value: "Maybe": supported values: "Always", "Never", "OnFailure"',
    ],
    [
      'POST',
      PODS,
      podWith({ terminationMessagePolicy: 'X' }),
      'Pod "p" is invalid: spec.containers[0].terminationMessagePolicy: Unsupported value: "X": supported values: "File", "FallbackToLogsOnError"',
    ],
    [
      'POST',
      PODS,
      podWith({ resizePolicy: [{ resourceName: 'gpu', restartPolicy: 'NotRequired' }] }),
      'Pod "p" is invalid: spec.containers[0].resizePolicy: Unsupported value: "gpu": supported values: "cpu", "memory"',
    ],
  ])('%s %s', async (method, path, body, message) => expect(await refusal(method, path, body)).toEqual(message));
});
