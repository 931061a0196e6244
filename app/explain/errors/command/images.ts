import { closest } from '../../../base/text/similar.ts';
import type { Deployment, KubeObject, Pod } from '../../../contracts/k8s/index.ts';

/** Where the usual images listen, unless they are configured otherwise. */
const DEFAULT_PORTS = new Map(Object.entries({ nginx: 80, httpd: 80, redis: 6379, postgres: 5432 }));
export const USUAL_IMAGES = ['busybox', 'alpine', ...DEFAULT_PORTS.keys()];

const repositoryOf = (image: string): string => image.replace(/(:[\w.-]+)?(@.*)?$/, '');

export const misspelledImage = (image: string): string | undefined =>
  USUAL_IMAGES.includes(repositoryOf(image)) ? undefined : closest(repositoryOf(image), USUAL_IMAGES);

/** Of a Pod, or of a workload's template. */
export function containersOf(object: KubeObject | undefined): NonNullable<Pod['spec']>['containers'] {
  const { spec } = (object ?? {}) as Deployment & Pod;
  return (spec?.template?.spec ?? spec)?.containers ?? [];
}

/** The port that an object's containers declare, or else the one that their only image uses. */
export function portOf(object: KubeObject | undefined): number | undefined {
  const containers = containersOf(object);
  const declared = containers.flatMap(({ ports = [] }) => ports)[0]?.containerPort;
  const [only] = containers;
  if (declared || !only || containers.length > 1) return declared;
  const isConfigured =
    only.command ?? only.args ?? only.volumeMounts?.find(({ mountPath }) => /^\/(etc|usr\/local)\//.test(mountPath));
  return isConfigured ? undefined : DEFAULT_PORTS.get(repositoryOf(only.image ?? ''));
}
