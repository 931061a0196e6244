import { flagTable } from '../flag-table.ts';

/** models cmd/kube-controller-manager/app/options: Flags */
export const CONTROLLER_MANAGER_FLAGS = flagTable({
  program: 'kube-controller-manager',
  about: 'Runs the built-in controllers.',
  obeyed: {
    'authentication-kubeconfig': 'The kubeconfig for checking tokens.',
    'authorization-kubeconfig': 'The kubeconfig for checking permissions.',
    'bind-address:ip': 'The address of its health port (default 0.0.0.0).',
    'client-ca-file': 'The CA of client certificates.',
    'cluster-signing-duration:duration': 'How long signed certificates last.',
    'controllers:list': 'The controllers to run: * for the default ones, NAME to add one, -NAME to leave one out.',
    'feature-gates:list': 'NAME=true or NAME=false. The log names gates that are not simulated.',
    'horizontal-pod-autoscaler-downscale-stabilization:duration': 'How long an autoscaler waits before it scales down.',
    'horizontal-pod-autoscaler-sync-period:duration': 'How often autoscalers are evaluated.',
    'horizontal-pod-autoscaler-tolerance:float': 'The deviation that an autoscaler accepts.',
    'kube-api-burst:int': 'How many Pods a controller creates at once (default 30). Other requests never wait.',
    'kube-api-qps:float': 'How many Pods it then creates a second (default 20).',
    kubeconfig: 'The kubeconfig with which it calls the API server.',
    'large-cluster-size-threshold:int': 'Up to this many nodes, an unhealthy zone evicts nothing.',
    'leader-elect:bool': 'Work only while holding the Lease (default true).',
    'leader-elect-lease-duration:duration': 'How long others wait before they take the Lease.',
    'leader-elect-renew-deadline:duration': 'How long the leader tries to renew it.',
    'leader-elect-resource-name': 'The name of the Lease.',
    'leader-elect-resource-namespace': 'The namespace of the Lease.',
    'leader-elect-retry-period:duration': 'The time between attempts.',
    'max-endpoints-per-slice:int': 'The size of an EndpointSlice.',
    'node-eviction-rate:float': 'Failed nodes to empty per second.',
    'node-monitor-grace-period:duration': 'How long a node may be silent.',
    'node-monitor-period:duration': 'How often nodes are checked.',
    'node-startup-grace-period:duration': 'How long a new node may be silent.',
    'root-ca-file': 'The CA that Pods get.',
    'secondary-node-eviction-rate:float': 'The same in an unhealthy zone.',
    'secure-port:int': 'Its health port.',
    'service-account-private-key-file': 'The key that signs tokens in Secrets.',
    'terminated-pod-gc-threshold:int': 'How many finished Pods are kept.',
    'tls-cipher-suites:list': 'The cipher suites for TLS 1.2.',
    'tls-min-version': 'The oldest TLS version, such as VersionTLS13.',
    'unhealthy-zone-threshold:float': 'The share of failed nodes that makes a zone unhealthy.',
    'v:level': 'How much it logs. 2 adds its decisions, and higher levels add nothing here.',
  },
  harmless: `allow-metric-labels allow-metric-labels-manifest authentication-token-webhook-cache-ttl:duration
    authorization-webhook-cache-authorized-ttl:duration authorization-webhook-cache-unauthorized-ttl:duration
    cert-dir concurrent-cron-job-syncs:int concurrent-daemonset-syncs:int concurrent-deployment-syncs:int
    concurrent-device-taint-eviction-syncs:int concurrent-endpoint-syncs:int concurrent-ephemeralvolume-syncs:int
    concurrent-gc-syncs:int concurrent-horizontal-pod-autoscaler-syncs:int concurrent-job-syncs:int
    concurrent-namespace-syncs:int concurrent-rc-syncs:int concurrent-replicaset-syncs:int
    concurrent-resource-claim-syncs:int concurrent-resource-quota-syncs:int concurrent-service-endpoint-syncs:int
    concurrent-service-syncs:int concurrent-serviceaccount-token-syncs:int concurrent-statefulset-syncs:int
    concurrent-ttl-after-finished-syncs:int concurrent-validating-admission-policy-status-syncs:int
    contention-profiling:bool disabled-metrics:list http2-max-streams-per-connection:int kube-api-content-type
    log-flush-frequency:duration log-json-info-buffer-size log-json-split-stream:bool log-text-info-buffer-size
    log-text-split-stream:bool min-resync-period:duration mirroring-concurrent-service-endpoint-syncs:int
    permit-address-sharing:bool permit-port-sharing:bool requestheader-allowed-names:list
    requestheader-client-ca-file requestheader-extra-headers-prefix:list requestheader-group-headers:list
    requestheader-uid-headers:list requestheader-username-headers:list show-hidden-metrics-for-version vmodule`,
  notSimulated: `allocate-node-cidrs:bool=true attach-detach-reconcile-sync-period:duration=1m0s
    authentication-skip-lookup:bool=false authentication-tolerate-lookup-failure:bool=false
    authorization-always-allow-paths:list cidr-allocator-type=RangeAllocator cloud-config cloud-provider
    cluster-cidr=10.244.0.0/16 cluster-name=kubernetes cluster-signing-cert-file=/etc/kubernetes/pki/ca.crt
    cluster-signing-key-file=/etc/kubernetes/pki/ca.key cluster-signing-kube-apiserver-client-cert-file
    cluster-signing-kube-apiserver-client-key-file cluster-signing-kubelet-client-cert-file
    cluster-signing-kubelet-client-key-file cluster-signing-kubelet-serving-cert-file
    cluster-signing-kubelet-serving-key-file cluster-signing-legacy-unknown-cert-file
    cluster-signing-legacy-unknown-key-file configure-cloud-routes:bool=true controller-shutdown-timeout:duration
    controller-start-interval:duration disable-attach-detach-reconcile-sync:bool=false
    disable-force-detach-on-timeout:bool=false disable-http2-serving:bool=false emulated-version:list
    enable-dynamic-provisioning:bool=true enable-garbage-collector:bool=true enable-hostpath-provisioner:bool=false
    enable-leader-migration:bool=false endpoint-updates-batch-period:duration
    endpointslice-updates-batch-period:duration external-cloud-volume-plugin
    flex-volume-plugin-dir=/usr/libexec/kubernetes/kubelet-plugins/volume/exec/
    horizontal-pod-autoscaler-cpu-initialization-period:duration=5m0s
    horizontal-pod-autoscaler-initial-readiness-delay:duration=30s
    leader-elect-resource-lock=leases leader-migration-config
    legacy-service-account-token-clean-up-period:duration=8760h0m0s logging-format=text master
    min-compatibility-version mirroring-endpointslice-updates-batch-period:duration
    mirroring-max-endpoints-per-subset:int=1000 namespace-sync-period:duration=5m0s node-cidr-mask-size:int
    node-cidr-mask-size-ipv4:int node-cidr-mask-size-ipv6:int node-sync-period:duration profiling:bool=false
    pv-recycler-increment-timeout-nfs:int=30 pv-recycler-minimum-timeout-hostpath:int=60
    pv-recycler-minimum-timeout-nfs:int=300 pv-recycler-pod-template-filepath-hostpath
    pv-recycler-pod-template-filepath-nfs pv-recycler-timeout-increment-hostpath:int=30
    pvclaimbinder-sync-period:duration=15s resource-quota-sync-period:duration=5m0s
    route-reconciliation-period:duration=10s service-cluster-ip-range=10.96.0.0/16 tls-cert-file
    tls-curve-preferences:list tls-private-key-file tls-sni-cert-key use-service-account-credentials:bool=true`,
});
