// The kinds of Flux 2.8.
import { gitRepositories, kustomizations } from './types.ts';

const text = (description?: string, more?: object): object => ({ type: 'string', description, ...more });
const flag = (description?: string): object => ({ type: 'boolean', description });
const list = (items: object, description?: string): object => ({ type: 'array', items, description });
const fields = (properties: object, required?: string[], description?: string): object => ({
  type: 'object',
  properties,
  required,
  description,
});
const texts = (names: string): object => Object.fromEntries(names.split(' ').map((name) => [name, text()]));
const duration = (description: string): object => text(description, { pattern: '^([0-9]+(\\.[0-9]+)?(ms|s|m|h))+$' });
const INTEGER = { type: 'integer', format: 'int64' };
const ANY_OBJECT = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };
const TEXT_MAP = { type: 'object', additionalProperties: text() };
const REFERENCE = texts('apiVersion kind name namespace');

/** The API server accepts these, and the controller then says that they are not simulated. */
export const UNSIMULATED_FIELDS = {
  GitRepository: {
    secretRef: ANY_OBJECT,
    proxySecretRef: ANY_OBJECT,
    serviceAccountName: text(),
    verify: ANY_OBJECT,
    include: list(ANY_OBJECT),
    recurseSubmodules: flag(),
    sparseCheckout: list(text()),
  },
  Kustomization: {
    decryption: ANY_OBJECT,
    kubeConfig: ANY_OBJECT,
    postBuild: ANY_OBJECT,
    serviceAccountName: text(),
    healthCheckExprs: list(ANY_OBJECT),
    ignoreMissingComponents: flag(),
  },
};

const unsimulated = (schemas: Record<string, object>): object =>
  Object.fromEntries(
    Object.entries(schemas).map(([name, schema]) => [name, { ...schema, description: 'Not simulated.' }]),
  );

const REPOSITORY_SPEC = {
  url: text('The address of the repository, as lab git list prints it.', { pattern: '^(http|https|ssh)://.*$' }),
  ref: fields(
    texts('branch tag semver name commit'),
    undefined,
    'What to check out. The default is the branch master.',
  ),
  interval: duration('How often to look for a new commit.'),
  timeout: { ...duration('How long a Git operation may take.'), default: '60s' },
  ignore: text('Files to leave out, in the format of .gitignore.'),
  suspend: flag('While true, nothing is fetched.'),
  provider: text('Only generic is simulated.', { enum: ['generic', 'azure', 'github'] }),
  ...unsimulated(UNSIMULATED_FIELDS.GitRepository),
};

const SOURCE_KIND = text(undefined, { enum: ['OCIRepository', 'GitRepository', 'Bucket', 'ExternalArtifact'] });
const PATCH_TARGET = fields(texts('group version kind name namespace labelSelector annotationSelector'));

const KUSTOMIZATION_SPEC = {
  sourceRef: fields({ ...REFERENCE, kind: SOURCE_KIND }, ['kind', 'name'], 'The source that has the manifests.'),
  path: text('The folder to build. Without a kustomization.yaml, all YAML files in and below it are applied.'),
  interval: duration('How often to correct drift. A new commit is applied without waiting for it.'),
  retryInterval: duration('How soon to try again after a failure. The default is the interval.'),
  timeout: duration('How long to wait for health checks: at least 30s, and by default 30s less than the interval.'),
  prune: flag('Whether to delete objects that were applied earlier and are no longer in the source.'),
  deletionPolicy: text('What happens to the objects when this Kustomization is deleted.', {
    enum: ['MirrorPrune', 'Delete', 'WaitForTermination', 'Orphan'],
  }),
  suspend: flag('While true, no commit is applied and no drift is corrected.'),
  wait: flag('Whether to report Ready only when all applied objects are healthy.'),
  healthChecks: list(fields(REFERENCE, ['kind', 'name']), 'The objects to wait for, unless wait is true.'),
  force: { ...flag('Whether to replace an object when an immutable field changes.'), default: false },
  targetNamespace: text('The namespace for all objects. It is not created.', { minLength: 1, maxLength: 63 }),
  dependsOn: list(fields(texts('name namespace readyExpr'), ['name']), 'Kustomizations that must be ready first.'),
  commonMetadata: fields({ labels: TEXT_MAP, annotations: TEXT_MAP }, undefined, 'Added to every object.'),
  namePrefix: text('Put before the name of every object.'),
  nameSuffix: text('Put after the name of every object.'),
  images: list(fields(texts('name newName newTag digest'), ['name']), 'Images to replace.'),
  patches: list(fields({ patch: text(), target: PATCH_TARGET }, ['patch']), 'Further Kustomize patches.'),
  components: list(text(), 'Further Kustomize components, relative to the path.'),
  ...unsimulated(UNSIMULATED_FIELDS.Kustomization),
};

function status(own: object, initial: object = { observedGeneration: -1 }): object {
  const conditions = list(
    fields({ ...texts('type status reason message lastTransitionTime'), observedGeneration: INTEGER }),
  );
  return {
    ...fields({ conditions, observedGeneration: INTEGER, lastHandledReconcileAt: text(), ...own }),
    default: initial,
  };
}

const COLUMNS = [
  { name: 'Age', type: 'date', jsonPath: '.metadata.creationTimestamp' },
  { name: 'Ready', type: 'string', jsonPath: '.status.conditions[?(@.type=="Ready")].status' },
  { name: 'Status', type: 'string', jsonPath: '.status.conditions[?(@.type=="Ready")].message' },
];

function definition(
  { group, version, resource, kind }: Record<'group' | 'version' | 'resource' | 'kind', string>,
  properties: object,
  shortNames?: string[],
  additionalPrinterColumns = COLUMNS,
): object {
  const schema = {
    openAPIV3Schema: fields({ ...texts('apiVersion kind'), metadata: { type: 'object' }, ...properties }),
  };
  const versions = [
    { name: version, served: true, storage: true, subresources: { status: {} }, schema, additionalPrinterColumns },
  ];
  const crd = {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${resource}.${group}`, labels: { 'app.kubernetes.io/part-of': 'flux' } },
    spec: { group, scope: 'Namespaced', names: { kind, plural: resource, shortNames }, versions },
  };
  // Drops what is undefined.
  return JSON.parse(JSON.stringify(crd)) as object;
}

const OTHER_KINDS = [
  ['source', 'v1', 'OCIRepository HelmRepository HelmChart Bucket ExternalArtifact'],
  ['helm', 'v2', 'HelmRelease'],
  ['notification', 'v1', 'Receiver'],
  ['notification', 'v1beta3', 'Alert Provider'],
  ['image', 'v1', 'ImageRepository ImagePolicy ImageUpdateAutomation'],
] as const;

const SHORT_NAMES: Readonly<Record<string, string[]>> = {
  HelmRelease: ['hr'],
  HelmChart: ['hc'],
  HelmRepository: ['helmrepo'],
  OCIRepository: ['ocirepo'],
};

/** It needs no controller: the default of its status says that it is not simulated. */
function unsimulatedKind(area: string, version: string, kind: string): object {
  const message = `${kind} is not simulated. Of Flux's kinds, only GitRepository and Kustomization are.`;
  const ready = {
    type: 'Ready',
    status: 'False',
    reason: 'NotSimulated',
    message,
    lastTransitionTime: '1970-01-01T00:00:00Z',
  };
  const resource = `${kind.toLowerCase().replace(/y$/, 'ie')}s`;
  const properties = { spec: ANY_OBJECT, status: status({}, { conditions: [ready] }) };
  return definition({ group: `${area}.toolkit.fluxcd.io`, version, resource, kind }, properties, SHORT_NAMES[kind]);
}

export const fluxCrds = (): object[] => [
  definition(
    gitRepositories,
    {
      spec: fields(REPOSITORY_SPEC, ['interval', 'url']),
      status: status({ artifact: ANY_OBJECT, observedIgnore: text() }),
    },
    ['gitrepo'],
    [{ name: 'URL', type: 'string', jsonPath: '.spec.url' }, ...COLUMNS],
  ),
  definition(
    kustomizations,
    {
      spec: fields(KUSTOMIZATION_SPEC, ['interval', 'prune', 'sourceRef']),
      status: status({
        ...texts('lastAppliedRevision lastAttemptedRevision'),
        inventory: ANY_OBJECT,
        history: list(ANY_OBJECT),
      }),
    },
    ['ks'],
  ),
  ...OTHER_KINDS.flatMap(([area, version, kinds]) =>
    kinds.split(' ').map((kind) => unsimulatedKind(area, version, kind)),
  ),
];
