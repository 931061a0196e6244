import type { Analyzer } from '../finding.ts';
import { apiServiceAnalyzer } from './api-service.ts';
import { appliedReplicasAnalyzer } from './applied-replicas.ts';
import { autoscalerMaximumAnalyzer } from './autoscaler-maximum.ts';
import { autoscalerAnalyzer } from './autoscaler.ts';
import { blamedAnalyzer } from './blamed.ts';
import { claimAnalyzer } from './claim.ts';
import { controlPlaneNamespaceAnalyzer, controlPlaneNodeAnalyzer, controlPlanePodAnalyzer } from './control-plane.ts';
import { cronJobAnalyzer } from './cron-job.ts';
import { customResourceAnalyzer } from './custom-resource.ts';
import { daemonSetAnalyzer } from './daemon-set.ts';
import { deletionAnalyzer } from './deletion.ts';
import { deploymentAnalyzer } from './deployment.ts';
import { disruptionBudgetAnalyzer } from './disruption-budget.ts';
import { fluxAnalyzer } from './flux.ts';
import { gatewayRouteAnalyzer } from './gateway-route.ts';
import { gatewayAnalyzer } from './gateway.ts';
import { ingressAnalyzer } from './ingress.ts';
import { jobAnalyzer } from './job.ts';
import { loadBalancerAnalyzer } from './load-balancer.ts';
import { missedRunsAnalyzer } from './missed-runs.ts';
import { networkPolicyAnalyzer } from './network-policy.ts';
import { nodeAnalyzer } from './node.ts';
import { podAnalyzer } from './pod.ts';
import { replicaSetAnalyzer } from './replica-set.ts';
import { rivalWritersAnalyzer } from './rival-writers.ts';
import { roleBindingAnalyzer } from './role-binding.ts';
import { roleAnalyzer } from './role.ts';
import { runningPodAnalyzer } from './running-pod.ts';
import { serviceAccountAnalyzer } from './service-account.ts';
import { serviceNameAnalyzer } from './service-name.ts';
import { serviceNodesAnalyzer } from './service-nodes.ts';
import { serviceRulesAnalyzer } from './service-rules.ts';
import { serviceAnalyzer } from './service.ts';
import { sharedDataAnalyzer } from './shared-data.ts';
import { statefulSetAnalyzer } from './stateful-set.ts';
import { staticPodAnalyzer } from './static-pod.ts';
import { unmountedClaimAnalyzer } from './unmounted-claim.ts';
import { volumeAnalyzer } from './volume.ts';
import { webhookAnalyzer } from './webhook.ts';

/** The first analyzer that finds a cause answers. To add one, write a file in this folder and list it here. */
export const ANALYZERS: readonly Analyzer[] = [
  deletionAnalyzer,
  staticPodAnalyzer,
  controlPlanePodAnalyzer,
  sharedDataAnalyzer,
  podAnalyzer,
  runningPodAnalyzer,
  unmountedClaimAnalyzer,
  deploymentAnalyzer,
  replicaSetAnalyzer,
  statefulSetAnalyzer,
  daemonSetAnalyzer,
  jobAnalyzer,
  cronJobAnalyzer,
  missedRunsAnalyzer,
  loadBalancerAnalyzer,
  serviceAnalyzer,
  serviceRulesAnalyzer,
  serviceNameAnalyzer,
  serviceNodesAnalyzer,
  ingressAnalyzer,
  gatewayAnalyzer,
  gatewayRouteAnalyzer,
  networkPolicyAnalyzer,
  claimAnalyzer,
  volumeAnalyzer,
  controlPlaneNodeAnalyzer,
  controlPlaneNamespaceAnalyzer,
  nodeAnalyzer,
  disruptionBudgetAnalyzer,
  autoscalerAnalyzer,
  autoscalerMaximumAnalyzer,
  rivalWritersAnalyzer,
  appliedReplicasAnalyzer,
  apiServiceAnalyzer,
  webhookAnalyzer,
  roleAnalyzer,
  roleBindingAnalyzer,
  serviceAccountAnalyzer,
  fluxAnalyzer,
  blamedAnalyzer,
  customResourceAnalyzer,
];
