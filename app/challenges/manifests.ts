// Objects that the scenarios of several challenges create.
import type { ObjectRef } from '../contracts/explain/object-ref.ts';
import type { KubeObject, Stored } from '../contracts/k8s/index.ts';
import type { Manifest } from './scenario-objects.ts';

/** It is on every node already, and does nothing. */
export const IDLE_IMAGE = 'registry.k8s.io/pause:3.10.2';

export const podSpec = (spec: object = {}): object => ({ containers: [{ name: 'main', image: IDLE_IMAGE }], ...spec });

export function pod(name: string, spec: object = {}, metadata: object = {}): Manifest {
  return { apiVersion: 'v1', kind: 'Pod', metadata: { name, ...metadata }, spec: podSpec(spec) };
}

export const namespace = (name: string): Manifest => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } });

export function refOf({ kind = '', metadata: { name, namespace } }: Stored<KubeObject>): ObjectRef {
  return { kind, name, namespace };
}

export const inDefault = (kind: string, name: string): ObjectRef => ({ kind, name, namespace: 'default' });
