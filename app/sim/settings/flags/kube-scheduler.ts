import { flagTable } from '../flag-table.ts';

/** models cmd/kube-scheduler/app/options: Flags */
export const SCHEDULER_FLAGS = flagTable({
  program: 'kube-scheduler',
  about: 'Assigns Pods to nodes.',
  obeyed: {
    'authentication-kubeconfig': 'The kubeconfig for checking tokens.',
    'authorization-kubeconfig': 'The kubeconfig for checking permissions.',
    'bind-address:ip': 'The address of its health port (default 0.0.0.0).',
    'client-ca-file': 'The CA of client certificates.',
    config: 'A KubeSchedulerConfiguration. With it, --kubeconfig is ignored.',
    'feature-gates:list': 'NAME=true or NAME=false. The log names gates that are not simulated.',
    kubeconfig: 'The kubeconfig with which it calls the API server.',
    'leader-elect:bool': 'Work only while holding the Lease (default true).',
    'leader-elect-lease-duration:duration': 'How long others wait before they take the Lease.',
    'leader-elect-renew-deadline:duration': 'How long the leader tries to renew it.',
    'leader-elect-resource-name': 'The name of the Lease.',
    'leader-elect-resource-namespace': 'The namespace of the Lease.',
    'leader-elect-retry-period:duration': 'The time between attempts.',
    'secure-port:int': 'Its health port.',
    'tls-cipher-suites:list': 'The cipher suites for TLS 1.2.',
    'tls-min-version': 'The oldest TLS version, such as VersionTLS13.',
    'v:level': 'How much it logs. 2 adds its decisions, and higher levels add nothing here.',
  },
  harmless: `allow-metric-labels allow-metric-labels-manifest authentication-token-webhook-cache-ttl:duration
    authorization-webhook-cache-authorized-ttl:duration authorization-webhook-cache-unauthorized-ttl:duration
    cert-dir contention-profiling:bool disabled-metrics:list http2-max-streams-per-connection:int
    kube-api-content-type log-flush-frequency:duration log-json-info-buffer-size log-json-split-stream:bool
    log-text-info-buffer-size log-text-split-stream:bool permit-address-sharing:bool permit-port-sharing:bool
    requestheader-allowed-names:list requestheader-client-ca-file requestheader-extra-headers-prefix:list
    requestheader-group-headers:list requestheader-uid-headers:list requestheader-username-headers:list
    show-hidden-metrics-for-version vmodule`,
  notSimulated: `authentication-skip-lookup:bool=false authentication-tolerate-lookup-failure:bool=true
    authorization-always-allow-paths:list disable-http2-serving:bool=false emulated-version:list
    kube-api-burst:int=100 kube-api-qps:float=50 leader-elect-resource-lock=leases logging-format=text master
    min-compatibility-version pod-max-in-unschedulable-pods-duration:duration=5m0s profiling:bool=false
    tls-cert-file tls-curve-preferences:list tls-private-key-file tls-sni-cert-key write-config-to`,
});
