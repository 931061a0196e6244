import type { Scope } from './scope.ts';

export interface ClaimView {
  readonly namespace: string;
  readonly name: string;
  /** `Pending`, `Bound`, `Lost`, `Terminating`, or `Missing` for a claim that a Pod names and nobody made. */
  readonly status: string;
  readonly size: string;
  readonly accessModes: readonly string[];
}

export interface VolumeView {
  readonly name: string;
  readonly status: string;
  readonly size: string;
  readonly reclaimPolicy: string;
  readonly accessModes?: readonly string[] | undefined;
  /** Where its data lies: `Folder on worker-1`. */
  readonly place: string;
  /** Its data is a folder on a node: on `node`, or else wherever its Pod runs. */
  readonly isOnNode?: boolean;
  readonly node?: string | undefined;
  /** The only zone in which it can be attached. */
  readonly zone?: string | undefined;
}

/** One way from Pods to the data that outlives them. Any link of it can be missing. */
export interface StorageChain {
  /** The names of the Pods that mount the claim. */
  readonly pods: readonly string[];
  readonly claim?: ClaimView;
  readonly volume?: VolumeView;
  readonly storageClass?: { readonly name: string; readonly exists: boolean; readonly waitsForPod: boolean };
}

export interface StorageRequests {
  /** Of the present, or of a revision. */
  'storage:view': [
    Scope & { readonly revision?: number | undefined; readonly isListed?: boolean | undefined },
    readonly StorageChain[],
  ];
}
