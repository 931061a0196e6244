import { expect, it } from 'vitest';
import type { Ingress } from '../../../../contracts/k8s/index.ts';
import { ingress } from './definition.ts';

const annotated: Ingress = { metadata: { annotations: { 'kubernetes.io/ingress.class': 'nginx' } } };

it('warns of the class annotation only in a new Ingress without the field', () => {
  expect(ingress.warnings?.(annotated)).toEqual([expect.stringContaining('is deprecated')]);
  expect(ingress.warnings?.({ ...annotated, spec: { ingressClassName: 'nginx' } })).toEqual([]);
  expect(ingress.warnings?.(annotated, annotated)).toEqual([]);
});

it('warns of an address in the status that could be written shorter', () => {
  const served = { status: { loadBalancer: { ingress: [{ ip: '2001:db8:0:0::1' }] } } };
  expect(ingress.warnings?.(served, {})).toEqual([expect.stringContaining('canonical format ("2001:db8::1")')]);
  expect(ingress.warnings?.(served, served)).toEqual([]);
});
