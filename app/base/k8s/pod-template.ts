import type { PodSpec } from '../../contracts/k8s/index.ts';

/** Admission adds other fields to a Pod. One of these that the template lacks was removed from it. */
const ONLY_FROM_TEMPLATE = ['command', 'args', 'readinessProbe', 'livenessProbe', 'startupProbe'] as const;

function contains(whole: unknown, part: unknown): boolean {
  if (typeof part !== 'object' || part === null) return whole === part;
  const fields = (whole ?? {}) as Readonly<Record<string, unknown>>;
  return Object.entries(part).every(([key, value]) => contains(fields[key], value));
}

/** Whether a Pod may have been made from this template. */
export function followsTemplate(pod: PodSpec | undefined, template: PodSpec | undefined): boolean {
  const hasMore = template?.containers.some((container, index) =>
    ONLY_FROM_TEMPLATE.some((key) => pod?.containers[index]?.[key] && !container[key]),
  );
  return !hasMore && contains(pod, template) && contains(template?.nodeSelector, pod?.nodeSelector ?? {});
}
