import type { Addon } from '../addon.ts';
import { controllerProgram } from './controller.ts';
import { fluxCrds } from './crds.ts';
import { kustomizeController } from './kustomize-controller.ts';
import { sourceController } from './source-controller.ts';
import { gitRepositories } from './types.ts';

const namespace = 'flux-system';
const RBAC = 'rbac.authorization.k8s.io';

const imageOf = (name: string): string => `docker.io/orrery/${name}:1.0`;

function controllerManifests(name: string, role: string): object[] {
  const labels = { app: name };
  const containers = [
    { name: 'manager', image: imageOf(name), resources: { requests: { cpu: '50m', memory: '64Mi' } } },
  ];
  const spec = { serviceAccountName: name, priorityClassName: 'system-cluster-critical', containers };
  return [
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name, namespace } },
    {
      apiVersion: `${RBAC}/v1`,
      kind: 'ClusterRoleBinding',
      metadata: { name: `flux-${name}` },
      roleRef: { apiGroup: RBAC, kind: 'ClusterRole', name: role },
      subjects: [{ kind: 'ServiceAccount', name, namespace }],
    },
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name, namespace, labels: { 'app.kubernetes.io/part-of': 'flux' } },
      spec: {
        strategy: { type: 'Recreate' },
        selector: { matchLabels: labels },
        template: { metadata: { labels }, spec },
      },
    },
  ];
}

export const fluxAddon: Addon = {
  name: 'flux',
  isOptIn: true,
  get manifests() {
    const rules = [
      { apiGroups: [gitRepositories.group], resources: ['*'], verbs: ['*'] },
      { apiGroups: [''], resources: ['events'], verbs: ['create', 'patch'] },
    ];
    return [
      ...fluxCrds(),
      { apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } },
      { apiVersion: `${RBAC}/v1`, kind: 'ClusterRole', metadata: { name: 'flux-sources' }, rules },
      ...controllerManifests(sourceController.name, 'flux-sources'),
      ...controllerManifests(kustomizeController.name, 'cluster-admin'),
    ];
  },
  images: [imageOf(sourceController.name), imageOf(kustomizeController.name)],
  programs: (doors) => ({
    [sourceController.name]: controllerProgram(sourceController, doors),
    [kustomizeController.name]: controllerProgram(kustomizeController, doors),
  }),
};
