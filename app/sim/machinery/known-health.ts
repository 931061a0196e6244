// A component knows how it would answer a probe, so the kubelet need not send one that passes.
import type { Event } from '../../base/lifecycle/index.ts';

/** Where an HTTP probe goes. */
export interface ProbedUrl {
  readonly host: string;
  readonly port: number;
  readonly path: string;
  readonly tls: boolean;
}

export interface KnownHealth {
  /** False also when it does not know. Such a probe is sent. */
  passes(url: ProbedUrl): boolean;
  /** Fires when an answer may have changed. */
  readonly onDidChange?: Event<unknown> | undefined;
}

const byProcess = new WeakMap<object, KnownHealth>();

/** Call it before the process first waits for anything. */
export const declareHealth = (process: object, health: KnownHealth): void => void byProcess.set(process, health);

export const knownHealthOf = (process: object): KnownHealth | undefined => byProcess.get(process);
