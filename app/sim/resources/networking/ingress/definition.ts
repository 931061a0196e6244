import { isDeepStrictEqual } from 'node:util';
import type { Ingress } from '../../../../contracts/k8s/index.ts';
import { defineResource } from '../../definition.ts';
import { addressWarnings } from '../../shared/addresses.ts';
import { objectAge, objectName } from '../../shared/ages.ts';
import { columnsOf } from '../../shared/columns.ts';
import { bumpGeneration, startGeneration } from '../../shared/generation.ts';
import { validateEntryPoints } from '../../shared/validate-load-balancer.ts';
import { INGRESS_CLASS_ANNOTATION, validateIngress } from './validation.ts';

export const ingress = defineResource<Ingress>({
  group: 'networking.k8s.io',
  version: 'v1',
  kind: 'Ingress',
  plural: 'ingresses',
  singular: 'ingress',
  scope: 'Namespaced',
  shortNames: ['ing'],
  schema: 'io.k8s.api.networking.v1.Ingress',
  storage: 'ingress',
  deleteReturns: 'status',

  prepareForCreate(object) {
    startGeneration(object);
    object.status = { loadBalancer: {} };
  },
  prepareForUpdate(next, previous) {
    next.status = previous.status!;
    bumpGeneration(next, previous);
  },
  validate: validateIngress,
  warnings: ingressWarnings,

  columns: columnsOf<Ingress>('networking.k8s.io/v1/ingresses', [
    objectName,
    (object) => object.spec?.ingressClassName ?? '<none>',
    hostsText,
    (object) =>
      (object.status?.loadBalancer?.ingress ?? [])
        .map((point) => point.ip || point.hostname || '')
        .filter(Boolean)
        .join(','),
    (object) => ((object.spec?.tls ?? []).length > 0 ? '80, 443' : '80'),
    objectAge,
  ]),
  subresources: { status: { validate: ({ status }) => validateEntryPoints(status?.loadBalancer?.ingress) } },
});

/** models the Ingress strategy: WarningsOnCreate, and WarningsOnUpdate of its status */
function ingressWarnings({ metadata, spec, status }: Readonly<Ingress>, previous?: Readonly<Ingress>): string[] {
  if (previous) {
    // An update of the Ingress itself keeps the status, and warns of nothing.
    const points = isDeepStrictEqual(status, previous.status) ? [] : (status?.loadBalancer?.ingress ?? []);
    return points.flatMap(({ ip = '' }, index) => addressWarnings(`status.loadBalancer.ingress[${index}]`, ip));
  }
  return metadata?.annotations?.[INGRESS_CLASS_ANNOTATION] !== undefined && spec?.ingressClassName === undefined
    ? [`annotation "${INGRESS_CLASS_ANNOTATION}" is deprecated, please use 'spec.ingressClassName' instead`]
    : [];
}

/** At most three, then how many more. models printers: formatHosts */
function hostsText(object: Readonly<Ingress>): string {
  const hosts = (object.spec?.rules ?? []).map((rule) => rule.host ?? '').filter(Boolean);
  if (hosts.length === 0) return '*';
  return hosts.length > 3 ? `${hosts.slice(0, 3).join(',')} + ${hosts.length - 3} more...` : hosts.join(',');
}
