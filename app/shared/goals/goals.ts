// The order of the course. A chapter may assume what its `needs` name: `npm run labs -- check --text` proves
// that those, and every term that it uses, come before it in each goal that has it.
import type { GoalId } from '../../contracts/lab/goals.ts';
import { challenge, FIRST_MOCK_EXAM, LAST_MOCK_EXAM, PLACEMENT, stage, task, whatIf, type Goal } from './goal.ts';
import { FIRST_HOUR_ROUND } from './what-if-rounds.ts';

/** Every goal begins with it, so it can be opened before one is chosen. */
export const FIRST_CHAPTER = 'first-app';
export const BASICS = [FIRST_CHAPTER, 'manifests', 'two-halves'];
export const SWITCH_ON_CHAPTER = 'switch-it-on';
/** The way in for a learner who has chosen no goal. */
export const FIRST_HOUR = stage(
  'Your first session',
  'say what each component of a cluster does, and what stops without it',
  [FIRST_CHAPTER, SWITCH_ON_CHAPTER, whatIf(FIRST_HOUR_ROUND)],
);
const EXAM_START = stage('Find your level', 'run an app from a manifest, and skip what you already know', [
  PLACEMENT,
  ...BASICS,
]);

const SHIP: Goal = {
  id: 'ship',
  title: 'Ship my app',
  stages: [
    stage('Run your own image', 'build an image, run it and find out why it crashes', [
      ...BASICS,
      'pods-and-debugging',
      'build-an-image',
    ]),
    stage('Give it settings and data', 'configure an app, and keep its files when its Pod is replaced', [
      'init-and-sidecars',
      'configmaps-and-secrets',
      'storage',
    ]),
    stage('Open the shop', 'put an app and its database on the internet', [
      'controllers',
      'a-service-is-a-query',
      'names',
      'doors-and-walls',
      'run-the-shop',
    ]),
    stage('Change it safely', 'release a new version without losing a request', [
      'roll-out',
      task('back-to-the-right-revision'),
      'probes',
      task('server-never-ready'),
      'change-the-shop',
    ]),
    stage('Keep it up', 'keep an app running under load and when a node fails', [
      'placement',
      'find-the-fault',
      'metrics-and-limits',
      'keep-the-shop-up',
    ]),
    stage('Go to a real cluster', 'push your image and deploy it to a cluster that you share', ['a-real-cluster']),
    stage('Run more than a web server', 'run scheduled jobs and databases, with the right resources', [
      'jobs-and-identity',
      'statefulsets',
      'limits-and-priority',
    ]),
    stage('Work in a team', 'package an app, release it gradually and limit who can reach it', [
      'packages-and-loops',
      'canary',
      'network-policies',
      'who-may',
    ]),
    stage('From a commit to a Pod', 'write a chart, automate a release, and investigate a past failure', [
      'package-the-shop',
      'release-from-a-pipeline',
      'let-git-drive',
      'last-night',
    ]),
  ],
};

const ARCHITECTURE: Goal = {
  id: 'architecture',
  title: 'Understand the architecture',
  stages: [
    FIRST_HOUR,
    stage('Follow a command', 'find the components, and name each one that a command passes through', [
      'two-halves',
      'manifests',
      'path-of-apply',
    ]),
    stage('Open the control plane', 'explain how the cluster repairs, decides and stores', [
      'controllers',
      'scheduler',
      'the-only-door',
      'the-only-memory',
      whatIf('what-if-control-plane'),
    ]),
    stage('Go down to the nodes', 'follow a Pod to its process, and a request to its Pod', [
      'heartbeats',
      'kubelet-and-runtime',
      'packet-rules',
      'the-cloud',
      whatIf('what-if-nodes'),
      'find-the-component',
    ]),
    stage('Follow names and data', 'explain how a Pod finds a Service, and where its files are kept', [
      'pods-and-debugging',
      'a-service-is-a-query',
      'names',
      'init-and-sidecars',
      'storage',
      whatIf('what-if-names-and-data'),
    ]),
    stage('See who calls whom', 'explain how the API server reaches a Pod, and what a Pod may ask of it', [
      'the-other-direction',
      'who-may',
    ]),
    stage('Take a cluster apart', 'repair a cluster, and build one from bare machines', [
      'broken-node',
      task('new-pods-pending'),
      'build-a-cluster',
      'kubeadm',
    ]),
    stage('Survive failures', 'build a control plane that survives the loss of a zone', [
      'when-machines-fail',
      'leader-and-majority',
      'a-control-plane-that-survives',
      whatIf('what-if-everything'),
    ]),
    stage('Build it yourself', 'replace a component with your own program', [
      challenge('build-scheduler'),
      challenge('build-replicas'),
      challenge('build-webhook'),
      'operators',
      challenge('build-operator'),
    ]),
  ],
  furtherReading: ['on-call', 'outages-that-spread', 'users-and-kubeconfig'],
};

const CKA: Goal = {
  id: 'cka',
  title: 'Pass the CKA',
  exam: 'cka',
  stages: [
    EXAM_START,
    stage('Run workloads', 'debug, configure and update an application', [
      'pods-and-debugging',
      task('errors-to-a-file'),
      'init-and-sidecars',
      task('log-file-to-stdout'),
      'controllers',
      'roll-out',
      task('last-working-revision'),
      'configmaps-and-secrets',
      task('change-frozen-settings'),
    ]),
    stage('Open the control plane', 'explain what each component does with a Pod', [
      'path-of-apply',
      'scheduler',
      'the-only-door',
      'the-only-memory',
      'heartbeats',
      'kubelet-and-runtime',
      task('pod-without-control-plane'),
    ]),
    stage('Connect applications', 'publish a Service, and repair it when it does not answer', [
      'a-service-is-a-query',
      'packet-rules',
      'the-cloud',
      task('publish-on-node-port'),
      task('service-no-answer'),
      'names',
      task('lookups-fail'),
    ]),
    stage('Route and restrict traffic', 'write an Ingress, an HTTPRoute and a NetworkPolicy', [
      'doors-and-walls',
      task('ingress-two-backends'),
      task('ingress-to-gateway'),
      'network-policies',
      task('admit-one-client'),
    ]),
    stage('Store data', 'give a Pod a volume, and keep its data', [
      'probes',
      'storage',
      task('new-default-class'),
      task('claim-stays-pending'),
      task('recover-retained-volume'),
    ]),
    stage('Place and scale Pods', 'decide where Pods run, and how many', [
      'placement',
      task('dedicate-a-node'),
      'find-the-fault',
      'jobs-and-identity',
      'statefulsets',
      'metrics-and-limits',
      task('heaviest-pod'),
      task('autoscale-with-window'),
      'limits-and-priority',
    ]),
    stage('Grant access and install add-ons', 'give out permissions, and install with Helm or Kustomize', [
      'who-may',
      'users-and-kubeconfig',
      task('pipeline-access'),
      'packages-and-loops',
      task('install-addon-with-helm'),
      'operators',
      task('document-custom-resources'),
    ]),
    stage('Repair and build a cluster', 'repair a node, and create and upgrade a cluster', [
      'find-the-component',
      'broken-node',
      task('node-not-ready'),
      task('kubectl-refused'),
      'build-a-cluster',
      task('create-a-cluster'),
      task('no-node-is-ready'),
      'kubeadm',
      task('upgrade-control-plane-node'),
      FIRST_MOCK_EXAM,
    ]),
    stage('Keep a cluster up', 'restore etcd, and run a highly available control plane', [
      'on-call',
      task('restore-cluster-state'),
      'when-machines-fail',
      'outages-that-spread',
      'leader-and-majority',
      'a-control-plane-that-survives',
      task('replace-control-plane-node'),
      LAST_MOCK_EXAM,
    ]),
  ],
};

const CKAD: Goal = {
  id: 'ckad',
  title: 'Pass the CKAD',
  exam: 'ckad',
  stages: [
    EXAM_START,
    stage('Build and debug', 'build an image, and debug a Pod with several containers', [
      'pods-and-debugging',
      task('log-before-a-restart'),
      'build-an-image',
      task('first-release-of-an-image'),
      'init-and-sidecars',
      task('page-before-start'),
    ]),
    stage('Configure and update', 'give an application its settings, and roll out a change', [
      'configmaps-and-secrets',
      task('one-more-config-file'),
      task('credentials-out-of-manifest'),
      'controllers',
      'roll-out',
      task('update-within-bounds'),
    ]),
    stage('Connect applications', 'publish an application, and limit who can reach it', [
      'a-service-is-a-query',
      'names',
      task('backend-moved-away'),
      'doors-and-walls',
      task('website-and-api-hosts'),
      'network-policies',
      task('fit-the-existing-policies'),
    ]),
    stage('Release safely', 'check an application’s health, and release it gradually', [
      'probes',
      task('three-health-checks'),
      'canary',
      task('share-for-new-version'),
    ]),
    stage('Choose the workload', 'run Jobs and StatefulSets, and keep their data', [
      'storage',
      task('uploads-and-cache'),
      'placement',
      'find-the-fault',
      'jobs-and-identity',
      task('daily-report'),
      'statefulsets',
    ]),
    stage('Set limits and permissions', 'size a container, and give it only the rights that it needs', [
      'metrics-and-limits',
      task('hungriest-container'),
      'limits-and-priority',
      task('replicas-are-missing'),
      'who-may',
      task('application-is-forbidden'),
      task('lock-down-a-worker'),
      'users-and-kubeconfig',
      FIRST_MOCK_EXAM,
    ]),
    stage('Package and extend', 'use Helm, Kustomize and custom resources', [
      'packages-and-loops',
      task('release-with-own-values'),
      task('overlay-with-settings'),
      'operators',
      task('unfamiliar-resource'),
      task('manifest-from-old-cluster'),
      LAST_MOCK_EXAM,
    ]),
  ],
};

const CKS: Goal = {
  id: 'cks',
  title: 'Pass the CKS',
  exam: 'cks',
  stages: [
    EXAM_START,
    stage('Build and run workloads', 'harden an image, and handle its Secrets', [
      'pods-and-debugging',
      'build-an-image',
      task('slim-down-an-image'),
      'init-and-sidecars',
      'configmaps-and-secrets',
      task('replace-a-leaked-password'),
      'controllers',
      'roll-out',
    ]),
    stage('Restrict traffic', 'serve a site with TLS, and isolate a namespace', [
      'a-service-is-a-query',
      'names',
      'doors-and-walls',
      task('serve-a-site-with-tls'),
      'network-policies',
      task('close-a-tenant'),
      task('shield-a-node-endpoint'),
    ]),
    stage('Run a cluster', 'work on a node, and upgrade it', [
      'the-only-door',
      'the-only-memory',
      'heartbeats',
      'kubelet-and-runtime',
      'broken-node',
      task('close-a-host-port'),
      'kubeadm',
      task('patch-a-worker'),
    ]),
    stage('Control access', 'decide who may do what, and which Pods are admitted', [
      'who-may',
      task('trim-permissions'),
      task('restrict-a-namespace'),
      task('freeze-the-containers'),
      'users-and-kubeconfig',
      'three-gates',
      task('permit-one-registry'),
    ]),
    stage('Harden the cluster', 'close the control plane and nodes, and encrypt Secrets', [
      'harden-the-cluster',
      task('who-gets-an-answer'),
      task('ports-of-a-node'),
      task('secrets-on-disk'),
    ]),
    stage('Confine workloads', 'confine a container, and check what it is made of', [
      'confine-workloads',
      task('confine-file-access'),
      task('untrusted-workload'),
      task('trace-a-package'),
      task('check-the-downloads'),
      task('benchmark-a-worker'),
      FIRST_MOCK_EXAM,
    ]),
    stage('Detect an intrusion', 'find an attacker with Falco and the audit log', [
      'investigate',
      task('catch-it-in-the-act'),
      task('follow-the-audit-log'),
      LAST_MOCK_EXAM,
    ]),
  ],
};

/** Every built-in chapter is in at least one. */
export const GOALS: Readonly<Record<GoalId, Goal>> = {
  ship: SHIP,
  architecture: ARCHITECTURE,
  cka: CKA,
  ckad: CKAD,
  cks: CKS,
};
