import type { ObjectDescription } from './health.ts';
import type { ObjectRef } from './object-ref.ts';
import type { Scope } from './scope.ts';

/** A stored object that wants no Pods, such as a ConfigMap. */
export interface StoredRecord extends ObjectDescription {
  readonly ref: ObjectRef;
  readonly resourceVersion: string;
}

export interface RecordRequests {
  /** Of the present, or of a revision. */
  'records:view': [
    Scope & {
      readonly revision?: number | undefined;
      readonly isListed?: boolean | undefined;
      readonly named?: readonly string[] | undefined;
    },
    readonly StoredRecord[],
  ];
}
