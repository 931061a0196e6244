import type { Process } from '../../../linux/processes/process.ts';
import { controllers } from '../../../controllers/index.ts';
import { USUAL_SETTINGS as usual, type ControllerSettings } from '../../../controllers/settings.ts';
import { aggregate } from '../../../machinery/field-error.ts';
import { electionOf } from '../clients/election.ts';
import type { Reading } from '../clients/program.ts';
import type { CommandFlags } from '../../../settings/command-flags.ts';
import { StartUpError } from '../../../settings/errors.ts';
import { featureGatesOf } from '../feature-gates.ts';
import { passingOver } from '../part.ts';

/** Loops that a real manager knows by name, and this one does not have. */
const ABSENT = new Set(
  `cloud-node-lifecycle cloud-node-lifecycle-controller device-taint-eviction-controller kube-apiserver-serving-clustertrustbundle-publisher-controller node-route-controller
  podcertificaterequest-cleaner-controller route selinux-warning-controller service service-lb-controller storage-version-migrator-controller`.split(
    /\s+/,
  ),
);
/** A real loop with no pause costs a core; here it would cost the whole cluster its time. */
const SHORTEST_PERIOD_MS = 100;
/** What client-go takes in place of 0. */
const CLIENT_GO_QPS = 5;
const CLIENT_GO_BURST = 10;

/** models cmd/kube-controller-manager/app/options: Flags, Validate @throws FlagError, StartUpError */
export function readControllerManager(flags: CommandFlags, process: Process): Reading<ControllerSettings> {
  const featureGates = featureGatesOf(flags, passingOver(process));
  const keepsLeaseOnExit = !featureGates.includes('ControllerManagerReleaseLeaderElectionLockOnExit');
  const qps = flags.number('kube-api-qps', usual.kubeApiQps);
  const burst = flags.number('kube-api-burst', usual.kubeApiBurst);
  const settings: ControllerSettings = {
    controllers: flags.list('controllers') ?? ['*'],
    election: electionOf(flags, { ...usual.election!, keepsLeaseOnExit }),
    kubeApiQps: qps || CLIENT_GO_QPS,
    kubeApiBurst: burst > 0 ? burst : CLIENT_GO_BURST,
    nodeMonitorPeriodMs: Math.max(SHORTEST_PERIOD_MS, flags.duration('node-monitor-period', usual.nodeMonitorPeriodMs)),
    nodeMonitorGracePeriodMs: flags.duration('node-monitor-grace-period', usual.nodeMonitorGracePeriodMs),
    nodeStartupGracePeriodMs: flags.duration('node-startup-grace-period', usual.nodeStartupGracePeriodMs),
    nodeEvictionRate: flags.number('node-eviction-rate', usual.nodeEvictionRate),
    secondaryNodeEvictionRate: flags.number('secondary-node-eviction-rate', usual.secondaryNodeEvictionRate),
    unhealthyZoneThreshold: flags.number('unhealthy-zone-threshold', usual.unhealthyZoneThreshold),
    largeClusterSizeThreshold: flags.number('large-cluster-size-threshold', usual.largeClusterSizeThreshold),
    autoscalerSyncPeriodMs: Math.max(
      SHORTEST_PERIOD_MS,
      flags.duration('horizontal-pod-autoscaler-sync-period', usual.autoscalerSyncPeriodMs),
    ),
    autoscalerDownscaleStabilizationMs: flags.duration(
      'horizontal-pod-autoscaler-downscale-stabilization',
      usual.autoscalerDownscaleStabilizationMs,
    ),
    autoscalerTolerance: flags.number('horizontal-pod-autoscaler-tolerance', usual.autoscalerTolerance),
    terminatedPodThreshold: flags.number('terminated-pod-gc-threshold', usual.terminatedPodThreshold),
    maxEndpointsPerSlice: flags.number('max-endpoints-per-slice', usual.maxEndpointsPerSlice),
    clusterSigningDurationMs: flags.duration('cluster-signing-duration', usual.clusterSigningDurationMs),
    featureGates,
  };
  const known = new Set(['*', ...ABSENT, ...controllers.flatMap(({ name, flagNames = [name] }) => flagNames)]);
  const problems = settings.controllers
    .map((word) => word.replace(/^-/, ''))
    .filter((name) => !known.has(name))
    .map((name) => `${JSON.stringify(name)} is not in the list of known controllers`);
  const most = settings.maxEndpointsPerSlice;
  if (most < 1 || most > 1_000)
    problems.push(
      `max-endpoints-per-slice must not be ${most < 1 ? 'less than 1' : 'more than 1000'}, but got ${most}`,
    );
  if (problems.length > 0) throw new StartUpError(aggregate(problems));
  if (qps > 0 && burst <= 0)
    throw new StartUpError(
      'burst is required to be greater than 0 when RateLimiter is not set and QPS is set to greater than 0',
    );
  for (const word of settings.controllers) if (ABSENT.has(word)) passingOver(process)(`controller ${word}`);
  return { settings, kubeconfig: flags.text('kubeconfig') };
}
