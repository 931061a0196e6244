import type { Moment, Remedy } from '../why/finding.ts';

/** The ids of the chapters that teach each cure. */
export const CURES: Readonly<Record<Remedy['topic'], string>> = {
  readiness: 'change-the-shop',
  liveness: 'keep-the-shop-up',
  shutdown: 'change-the-shop',
  strategy: 'roll-out',
  spreading: 'keep-the-shop-up',
  budget: 'keep-the-shop-up',
  state: 'keep-the-shop-up',
  capacity: 'keep-the-shop-up',
};

/** Why a scenario ended as it did. */
export interface Cause {
  readonly summary: string;
  readonly cure?: Remedy['topic'];
  readonly advice?: string | undefined;
  readonly moments?: readonly Moment[];
}
