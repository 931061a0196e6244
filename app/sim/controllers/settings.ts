import { usualElection, type Election } from '../client/leader-election.ts';
import type { FeatureGate } from '../machinery/feature-gates.ts';

/** What the command line of kube-controller-manager can change, named after its flags. models pkg/controller/apis/config */
export interface ControllerSettings {
  /** `name`: this loop; `-name`: not this one; `*`: all that are not off by default. The first word about a loop counts. */
  readonly controllers: readonly string[];
  readonly featureGates: readonly FeatureGate[];
  /** Undefined: it works without asking who else does. */
  readonly election: Election | undefined;
  /** Pods that each controller creates in a second, after a burst. A negative rate means no limit. */
  readonly kubeApiQps: number;
  readonly kubeApiBurst: number;
  readonly nodeMonitorPeriodMs: number;
  readonly nodeMonitorGracePeriodMs: number;
  readonly nodeStartupGracePeriodMs: number;
  /** Nodes a second, in each zone; the secondary one where a large zone is unhealthy. */
  readonly nodeEvictionRate: number;
  readonly secondaryNodeEvictionRate: number;
  /** The share of a zone's nodes, 0 to 1. */
  readonly unhealthyZoneThreshold: number;
  readonly largeClusterSizeThreshold: number;
  readonly autoscalerSyncPeriodMs: number;
  readonly autoscalerDownscaleStabilizationMs: number;
  readonly autoscalerTolerance: number;
  /** So many Pods that have ended are kept; 0 or less: all. */
  readonly terminatedPodThreshold: number;
  readonly maxEndpointsPerSlice: number;
  readonly clusterSigningDurationMs: number;
}

/** Upstream's defaults, with the loops that kubeadm asks for. */
export const USUAL_SETTINGS: ControllerSettings = {
  controllers: ['*', 'bootstrapsigner', 'tokencleaner'],
  featureGates: [],
  election: { ...usualElection('kube-controller-manager'), keepsLeaseOnExit: true },
  kubeApiQps: 20,
  kubeApiBurst: 30,
  nodeMonitorPeriodMs: 5_000,
  nodeMonitorGracePeriodMs: 50_000,
  nodeStartupGracePeriodMs: 60_000,
  nodeEvictionRate: 0.1,
  secondaryNodeEvictionRate: 0.01,
  unhealthyZoneThreshold: 0.55,
  largeClusterSizeThreshold: 50,
  autoscalerSyncPeriodMs: 15_000,
  autoscalerDownscaleStabilizationMs: 300_000,
  autoscalerTolerance: 0.1,
  terminatedPodThreshold: 12_500,
  maxEndpointsPerSlice: 100,
  clusterSigningDurationMs: 365 * 86_400_000,
};
