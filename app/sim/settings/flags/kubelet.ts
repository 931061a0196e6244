import { flagTable } from '../flag-table.ts';

/** models cmd/kubelet/app/options: AddFlags, AddKubeletConfigFlags */
export const KUBELET_FLAGS = flagTable({
  program: 'kubelet',
  about: 'Runs the Pods of a node. A flag overrides the same setting in the file that --config names.',
  obeyed: {
    'anonymous-auth:bool': 'Serve requests without credentials as the user system:anonymous.',
    'authentication-token-webhook:bool': 'Check bearer tokens with the API server.',
    'authorization-mode': 'AlwaysAllow, or Webhook to ask the API server.',
    'bootstrap-kubeconfig': 'The kubeconfig for joining, used while --kubeconfig is missing.',
    'client-ca-file': 'The CA of client certificates.',
    'cluster-dns:list': 'The name servers of Pods.',
    'cluster-domain': "The cluster's DNS domain.",
    config: 'A KubeletConfiguration.',
    'container-runtime-endpoint': 'The socket of the container runtime.',
    'eviction-hard:list': 'Thresholds for evicting Pods, such as memory.available<100Mi.',
    'fail-swap-on:bool': 'Refuse to start while swap is on.',
    kubeconfig: 'The kubeconfig with which it calls the API server.',
    'max-pods:int': 'The most Pods on this node.',
    'node-labels:list': 'Labels for a Node that it registers.',
    'pod-manifest-path': 'The directory of static Pods.',
    'read-only-port:int': 'A port without TLS or authentication; 0 is none.',
    'resolv-conf': 'The file whose name servers and search domains Pods inherit.',
    'tls-cipher-suites:list': 'The cipher suites for TLS 1.2.',
    'tls-min-version': 'The oldest TLS version, such as VersionTLS13.',
    'v:level': 'How much it logs. 2 adds its decisions, and higher levels add nothing here.',
  },
  harmless: `application-metrics-count-limit:int authentication-token-webhook-cache-ttl:duration
    authorization-webhook-cache-authorized-ttl:duration authorization-webhook-cache-unauthorized-ttl:duration
    boot-id-file cgroup-root container-hints containerd containerd-namespace contention-profiling:bool
    enable-load-reader:bool event-burst:int event-qps:int event-storage-age-limit event-storage-event-limit
    fail-cgroupv1:bool global-housekeeping-interval:duration housekeeping-interval:duration
    kernel-memcg-notification:bool kube-api-burst:int kube-api-content-type kube-api-qps:int kubelet-cgroups
    lock-file log-cadvisor-usage:bool log-flush-frequency:duration log-json-info-buffer-size
    log-json-split-stream:bool log-text-info-buffer-size log-text-split-stream:bool machine-id-file
    make-iptables-util-chains:bool max-open-files:int oom-score-adj:int registry-burst:int registry-qps:int
    rotate-certificates:bool runtime-cgroups storage-driver-buffer-duration:duration storage-driver-db
    storage-driver-host storage-driver-password storage-driver-secure:bool storage-driver-table storage-driver-user
    system-cgroups vmodule volume-stats-agg-period:duration`,
  notSimulated: `address:ip=0.0.0.0 allowed-unsafe-sysctls:list cert-dir=/var/lib/kubelet/pki cgroup-driver=systemd
    cgroups-per-qos:bool=true cloud-provider config-dir container-log-max-files:int=5 container-log-max-size=10Mi
    cpu-cfs-quota:bool=true cpu-cfs-quota-period:duration=100ms cpu-manager-policy=none
    cpu-manager-policy-options:list cpu-manager-reconcile-period:duration=10s
    enable-controller-attach-detach:bool=true enable-debugging-handlers:bool=true enable-server:bool=true
    enforce-node-allocatable:list eviction-max-pod-grace-period:int eviction-minimum-reclaim:list
    eviction-pressure-transition-period:duration=5m0s eviction-soft:list eviction-soft-grace-period:list
    exit-on-lock-contention:bool=false experimental-allocatable-ignore-eviction:bool=false experimental-mounter-path
    feature-gates:list file-check-frequency:duration=20s hairpin-mode=promiscuous-bridge
    healthz-bind-address:ip=127.0.0.1 healthz-port:int=10248 hostname-override http-check-frequency:duration=20s
    image-credential-provider-bin-dir image-credential-provider-config image-gc-high-threshold:int=85
    image-gc-low-threshold:int=80 image-service-endpoint kube-reserved:list kube-reserved-cgroup
    local-storage-capacity-isolation:bool=true logging-format=text manifest-url manifest-url-header:list
    maximum-dead-containers:int=-1 maximum-dead-containers-per-container:int=1 memory-manager-policy=None
    minimum-container-ttl-duration:duration minimum-image-ttl-duration:duration=2m0s node-ip
    node-status-max-images:int=50 node-status-update-frequency:duration=10s pod-cidr pod-max-pids:int=-1
    pods-per-core:int port:int=10250 protect-kernel-defaults:bool=false provider-id qos-reserved:list
    register-node:bool=true register-with-taints reserved-cpus reserved-memory
    root-dir=/var/lib/kubelet rotate-server-certificates:bool=false runonce:bool=false
    runtime-request-timeout:duration=2m0s seccomp-default:bool=false serialize-image-pulls:bool=false
    streaming-connection-idle-timeout:duration=4h0m0s sync-frequency:duration=1m0s system-reserved:list
    system-reserved-cgroup tls-cert-file tls-private-key-file topology-manager-policy=none
    topology-manager-policy-options:list topology-manager-scope=container
    volume-plugin-dir=/usr/libexec/kubernetes/kubelet-plugins/volume/exec/`,
});
