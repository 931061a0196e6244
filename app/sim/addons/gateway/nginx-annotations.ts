import { NGINX_PREFIX } from '../../../base/k8s/nginx-paths.ts';
import type { NotSimulated } from '../../../contracts/explain/not-simulated.ts';
import type { Ingress, IngressClass } from '../../../contracts/k8s/index.ts';

const NGINX_CONTROLLERS = ['k8s.io/ingress-nginx', 'nginx.org/ingress-controller'];
const CONTROLLER_ANNOTATION =
  /^([\w.-]*ingress\.kubernetes\.io|nginx\.org|cert-manager\.io|konghq\.com|haproxy\.org)\//;

const BODY_SIZE_ANNOTATIONS = [`${NGINX_PREFIX}proxy-body-size`, 'nginx.org/client-max-body-size'];
const DEFAULT_BODY_BYTES = 2 ** 20;

/** nginx's `client_max_body_size`: 0 is no limit, and the controller ignores a value that is no size, such as `8Mi`. */
export function maxBodyBytes({ metadata }: Ingress): number {
  const value = BODY_SIZE_ANNOTATIONS.map((key) => metadata?.annotations?.[key]).find(Boolean) ?? '';
  const [, digits, unit = ''] = /^(\d+)([kmg]?)$/.exec(value.trim().toLowerCase()) ?? [];
  if (digits === undefined) return DEFAULT_BODY_BYTES;
  return Number(digits) * 1024 ** ['', 'k', 'm', 'g'].indexOf(unit) || Infinity;
}

export function classNameOf({ metadata, spec }: Ingress): string | undefined {
  return spec?.ingressClassName ?? metadata?.annotations?.['kubernetes.io/ingress.class'];
}

/** No IngressClass `nginx` is installed, because Helm would refuse to replace it. */
export function isForNginx(ingress: Ingress, ingressClass: IngressClass | undefined): boolean {
  return ingressClass
    ? NGINX_CONTROLLERS.includes(ingressClass.spec?.controller ?? '')
    : classNameOf(ingress) === 'nginx';
}

export function ignoredAnnotations({ metadata }: Ingress): NotSimulated[] {
  const isObeyed = (name: string, value: string): boolean =>
    name === 'rewrite-target' || name === 'use-regex' || (name.endsWith('ssl-redirect') && value === 'false');
  return Object.entries(metadata?.annotations ?? {})
    .filter(([key]) => !BODY_SIZE_ANNOTATIONS.includes(key))
    .filter(([key, value]) => CONTROLLER_ANNOTATION.test(key) && !isObeyed(key.replace(NGINX_PREFIX, ''), value))
    .map(([key]) => ({
      kind: 'annotation',
      what: `the annotation ${key}`,
      remedy: 'It has no effect here. It needs a real cluster with its controller.',
    }));
}
