// Who may import whom. Tests may look anywhere.
const TEST = '\\.test\\.ts$|/testing\\.ts$';
const NODE_LAYERS = 'Imports run one way: linux ← userland ← images ← container-runtime ← node.';
const rule = (name, from, to, comment) => ({
  name,
  comment,
  severity: 'error',
  from: { pathNot: TEST, ...from },
  to: { dependencyTypesNot: ['type-only'], ...to },
});
const TYPES_TOO = { dependencyTypesNot: [] };

/** A folder of `app/` imports only those before it. */
const HOST_LAYERS = ['grading', 'lab-server', 'workspaces', 'providers', 'course', 'challenges', 'practice'];

/** A feature of the window imports only those before it, also for types. An unlisted one stands alone. */
const FEATURE_LAYERS = [
  'not-simulated',
  'workspace',
  'terminal',
  'rehearsal',
  'editor',
  'clusters',
  'playground',
  'preview',
  'journey',
  'replay',
  'inside',
  'actions',
  'map',
  'objects',
  'timeline',
  'inspector',
  'traffic',
  'figure',
  'plan',
  'lab',
  'what-if',
  'reader',
  'challenge',
  'reference',
  'practice',
  'today',
  'exam',
  'help',
  'home',
  'palette',
  'settings',
];

const hostRules = HOST_LAYERS.slice(0, -1).map((layer, index) =>
  rule(
    'host-layers',
    { path: `^app/${layer}/` },
    { path: `^app/(${HOST_LAYERS.slice(index + 1).join('|')})/` },
    `Imports run one way: ${HOST_LAYERS.join(' ← ')}.`,
  ),
);
const featureRules = [
  ...FEATURE_LAYERS.map((layer, index) =>
    rule(
      'feature-layers',
      { path: `^renderer/features/(${layer})/` },
      { path: `^renderer/features/(?!(${FEATURE_LAYERS.slice(0, index + 1).join('|')})/)`, ...TYPES_TOO },
      'Features import each other in one direction: see FEATURE_LAYERS.',
    ),
  ),
  rule(
    'feature-layers',
    { path: `^renderer/features/(?!(?:${FEATURE_LAYERS.join('|')})/)([^/]+)/` },
    { path: '^renderer/features/', pathNot: '^renderer/features/$1/', ...TYPES_TOO },
    'List this feature in FEATURE_LAYERS.',
  ),
];

module.exports = {
  forbidden: [
    {
      name: 'no-circles',
      severity: 'error',
      from: { path: '^(app|renderer)/', pathNot: TEST },
      to: { circular: true, viaOnly: { dependencyTypesNot: ['type-only'] } },
    },
    rule(
      'contracts-import-nothing',
      { path: '^app/contracts/' },
      { path: '^(app/(?!contracts/)|renderer/|node:)' },
      'What crosses processes depends on nobody.',
    ),
    rule(
      'base-imports-contracts',
      { path: '^app/base/' },
      { path: '^(app/(?!base/|contracts/|shared/defect[.]ts)|renderer/)' },
      'The base knows no product.',
    ),
    rule(
      'renderer-imports-contracts',
      { path: '^renderer/' },
      { path: '^app/(?!contracts/|manifest/|shared/)' },
      'The window talks through the bridge.',
    ),
    rule(
      'manifest-runs-anywhere',
      { path: '^app/manifest/' },
      { path: '^(app/(?!manifest/|contracts/)|renderer/|node:)' },
      'The editor and the cluster host both check manifests.',
    ),
    rule(
      'shared-runs-anywhere',
      { path: '^app/shared/' },
      { path: '^(app/(?!shared/|contracts/)|renderer/|node:)' },
      'The window and the hosts both use it.',
    ),
    ...hostRules,
    ...featureRules,
    rule(
      'features-know-no-shell',
      { path: '^renderer/features/' },
      { path: '^renderer/shell/' },
      'The shell puts features together.',
    ),
    rule(
      'state-knows-no-feature',
      { path: '^renderer/(bridge|state|workspace|ui|diagram)/' },
      { path: '^renderer/(features|shell)/' },
      'What features share does not depend on them.',
    ),
    rule(
      'ui-knows-no-ipc',
      { path: '^renderer/ui/' },
      { path: '^renderer/(bridge|state|workspace|diagram)/' },
      'A part of the UI takes props.',
    ),
    rule(
      'app-imports-no-author-tools',
      { path: '^app/(hosts|main|preload)/' },
      { path: '^app/cli/' },
      'The shipped app does not contain the author’s tools.',
    ),
    rule(
      'only-hosts-wire',
      {
        path: '^app/(sim|kind|contexts|terminal|explain|grading|lab-server|workspaces|providers|course|challenges|practice)/',
      },
      { path: '^app/(main|preload|hosts|cli)/' },
      'Areas do not know who starts them.',
    ),
    rule(
      'sim-stands-alone',
      { path: '^app/sim/' },
      { path: '^app/(kind|contexts|terminal|grading|course)/' },
      'Areas do not know each other.',
    ),
    rule(
      'providers-stand-alone',
      { path: '^app/(kind|contexts)/' },
      { path: '^app/(sim|terminal|grading|course)/' },
      'A provider knows the port, not its neighbours.',
    ),
    rule(
      'machinery-and-etcd-at-the-bottom',
      { path: '^app/sim/(machinery|etcd)/' },
      { path: '^app/sim/(?!machinery/|etcd/)' },
      'Nothing above may be needed below.',
    ),
    rule('machinery-knows-no-store', { path: '^app/sim/machinery/' }, { path: '^app/sim/etcd/' }, 'Machinery is pure.'),
    rule(
      'resources-and-client-on-machinery',
      { path: '^app/sim/(resources|client)/([^/]+)' },
      { path: '^app/sim/(?!machinery/|resources/|client/)' },
      'Kinds and clients stand on machinery.',
    ),
    rule(
      'components-only-know-the-api',
      { path: '^app/sim/(controllers|scheduler|cloud-controller|kube-proxy)/' },
      { path: '^app/sim/(apiserver(-loops)?|etcd|kubelet|linux|userland|images|node|container-runtime)/' },
      'Parts meet at the API only.',
    ),
    rule(
      'apiserver-loops-use-the-door',
      { path: '^app/sim/apiserver-loops/' },
      {
        path: '^app/sim/(apiserver/|etcd|controllers|scheduler|kubelet|kube-proxy|linux/|userland/|images/|node/|container-runtime|network)',
      },
      'Loops inside the API server go through its door too.',
    ),
    rule(
      'kubelet-speaks-cri',
      { path: '^app/sim/kubelet/' },
      {
        path: '^app/sim/(apiserver|etcd|controllers|scheduler|linux/|userland/|images/|node/|container-runtime/(?!cri\\.ts))',
      },
      'The kubelet knows the runtime by its interface.',
    ),
    rule(
      'apiserver-knows-the-store-interface',
      { path: '^app/sim/apiserver/' },
      {
        path: '^app/sim/(etcd/(?!store\\.ts)|client|apiserver-loops|controllers|scheduler|kubelet|kube-proxy|linux/|userland/|images/|node/|container-runtime|network)',
      },
      'The API server serves; it knows no component.',
    ),
    rule(
      'linux-at-the-bottom',
      { path: '^app/sim/linux/' },
      { path: '^app/sim/(userland|images|container-runtime|node)/' },
      NODE_LAYERS,
    ),
    rule(
      'userland-on-linux',
      { path: '^app/sim/userland/' },
      { path: '^app/sim/(images|container-runtime|node)/' },
      NODE_LAYERS,
    ),
    rule(
      'images-on-userland',
      { path: '^app/sim/images/' },
      { path: '^app/sim/(container-runtime|node)/' },
      NODE_LAYERS,
    ),
    rule('runtime-below-node', { path: '^app/sim/container-runtime/' }, { path: '^app/sim/node/' }, NODE_LAYERS),
    rule(
      'explain-knows-the-port',
      { path: '^app/explain/' },
      { path: '^app/(?!explain/|cluster/|base/|manifest/|shared/|contracts/)' },
      'Explanations work on every provider.',
    ),
  ],
  options: {
    doNotFollow: { path: 'node_modules' },
    exclude: { path: '(^|/)(out|node_modules|\\.cache)/' },
    tsPreCompilationDeps: true,
    tsConfig: { fileName: 'tsconfig.base.json' },
    enhancedResolveOptions: { extensions: ['.ts', '.js', '.mjs', '.json'] },
  },
};
