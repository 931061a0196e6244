import { flagTable } from '../flag-table.ts';
import { DEFAULT_PLUGINS, OPTIONAL_PLUGINS } from '../admission-plugins.ts';
import { CIPHER_SUITES, TLS_VERSIONS } from '../tls-settings.ts';

/** models cmd/kube-apiserver/app/options: Flags */
export const API_SERVER_FLAGS = flagTable({
  program: 'kube-apiserver',
  about: 'Serves the Kubernetes API, and stores its objects in etcd.',
  obeyed: {
    'admission-control-config-file': 'An AdmissionConfiguration, with the settings of admission plug-ins.',
    'anonymous-auth:bool': 'Serve requests without credentials as the user system:anonymous (default true).',
    'audit-log-compress:bool': 'Compress rotated audit logs.',
    'audit-log-maxage:int': 'Days to keep rotated audit logs.',
    'audit-log-maxbackup:int': 'How many rotated audit logs to keep.',
    'audit-log-maxsize:int': 'Megabytes at which the audit log is rotated.',
    'audit-log-path': 'The audit log; - is standard output.',
    'audit-policy-file': 'A Policy that says which requests are audited.',
    'authentication-config': 'An AuthenticationConfiguration, which can limit anonymous requests to some paths.',
    'authorization-config': 'An AuthorizationConfiguration, in place of --authorization-mode.',
    'authorization-mode:list':
      'Authorizers, in order: AlwaysAllow, AlwaysDeny, ABAC, Webhook, RBAC, Node (default AlwaysAllow).',
    'client-ca-file': 'The CA of client certificates.',
    'disable-admission-plugins:list': 'Default admission plug-ins to turn off.',
    'enable-admission-plugins:list': `Admission plug-ins to run besides the default ones (${DEFAULT_PLUGINS.join(', ')}). The others are: ${OPTIONAL_PLUGINS.join(', ')}.`,
    'enable-bootstrap-token-auth:bool': 'Accept bootstrap tokens.',
    'encryption-provider-config': 'An EncryptionConfiguration, which says how resources are encrypted in etcd.',
    'encryption-provider-config-automatic-reload:bool': 'Read that file again every minute.',
    'etcd-cafile': "The CA of etcd's certificate.",
    'etcd-certfile': 'The client certificate for etcd.',
    'etcd-keyfile': 'The key of that certificate.',
    'etcd-servers:list': 'The URLs of etcd.',
    'feature-gates:list': 'NAME=true or NAME=false. The log names gates that are not simulated.',
    'runtime-config:list': 'API versions to serve. The log names those that are not simulated.',
    'service-node-port-range': 'The ports for NodePort Services (default 30000-32767).',
    'tls-cert-file': 'The serving certificate. It is read when the server starts.',
    'tls-private-key-file': 'The key of the serving certificate.',
    'tls-cipher-suites:list': `The cipher suites for TLS 1.2: ${CIPHER_SUITES.join(', ')}.`,
    'tls-min-version': `The oldest TLS version: ${TLS_VERSIONS.join(', ')}.`,
    'token-auth-file': 'Static tokens, as lines of token,user,uid,"group,group".',
  },
  harmless: `allow-metric-labels allow-metric-labels-manifest apiserver-count:int audit-log-batch-buffer-size:int
    audit-log-batch-max-size:int audit-log-batch-max-wait:duration audit-log-batch-throttle-burst:int
    audit-log-batch-throttle-enable:bool audit-log-batch-throttle-qps:float audit-log-mode
    authentication-token-webhook-cache-ttl:duration authorization-webhook-cache-authorized-ttl:duration
    authorization-webhook-cache-unauthorized-ttl:duration cert-dir contention-profiling:bool
    default-watch-cache-size:int delete-collection-workers:int disabled-metrics:list enable-aggregator-routing:bool
    etcd-count-metric-poll-period:duration etcd-db-metric-poll-interval:duration etcd-healthcheck-timeout:duration
    etcd-readycheck-timeout:duration goaway-chance:float http2-max-streams-per-connection:int
    kubelet-preferred-address-types:list kubelet-timeout:duration lease-reuse-duration-seconds:int
    livez-grace-period:duration log-flush-frequency:duration log-json-info-buffer-size log-json-split-stream:bool
    log-text-info-buffer-size log-text-split-stream:bool permit-address-sharing:bool permit-port-sharing:bool
    proxy-client-cert-file proxy-client-key-file requestheader-allowed-names:list requestheader-client-ca-file
    requestheader-extra-headers-prefix:list requestheader-group-headers:list requestheader-uid-headers:list
    requestheader-username-headers:list show-hidden-metrics-for-version shutdown-delay-duration:duration
    shutdown-send-retry-after:bool shutdown-watch-termination-grace-period:duration
    storage-initialization-timeout:duration v:level vmodule watch-cache:bool watch-cache-sizes:list`,
  notSimulated: `admission-control:list advertise-address:ip aggregator-reject-forwarding-redirect:bool=true
    allow-privileged:bool=true api-audiences:list audit-log-format=json audit-log-truncate-enabled:bool=false
    audit-log-truncate-max-batch-size:int=10485760 audit-log-truncate-max-event-size:int=102400
    audit-log-version=audit.k8s.io/v1 audit-webhook-batch-buffer-size:int=10000 audit-webhook-batch-max-size:int=400
    audit-webhook-batch-max-wait:duration=30s audit-webhook-batch-throttle-burst:int=15
    audit-webhook-batch-throttle-enable:bool=true audit-webhook-batch-throttle-qps:float=10
    audit-webhook-config-file audit-webhook-initial-backoff:duration=10s audit-webhook-mode=batch
    audit-webhook-truncate-enabled:bool=false audit-webhook-truncate-max-batch-size:int=10485760
    audit-webhook-truncate-max-event-size:int=102400 audit-webhook-version=audit.k8s.io/v1
    authentication-token-webhook-config-file authentication-token-webhook-version=v1beta1 authorization-policy-file
    authorization-webhook-config-file authorization-webhook-version=v1beta1 bind-address:ip=0.0.0.0
    coordinated-leadership-lease-duration:duration=15s coordinated-leadership-renew-deadline:duration=10s
    coordinated-leadership-retry-period:duration=2s cors-allowed-origins:list debug-socket-path
    default-not-ready-toleration-seconds:int=300 default-unreachable-toleration-seconds:int=300
    disable-http2-serving:bool=false egress-selector-config-file emulated-version:list
    emulation-forward-compatible:bool=false enable-garbage-collector:bool=true enable-logs-handler:bool=false
    enable-priority-and-fairness:bool=true endpoint-reconciler-type=lease etcd-compaction-interval:duration=5m0s
    etcd-prefix=/registry etcd-servers-overrides:list event-ttl:duration=1h0m0s external-hostname
    identity-lease-duration-seconds:int identity-lease-renew-interval-seconds:int kubelet-certificate-authority
    kubelet-client-certificate=/etc/kubernetes/pki/apiserver-kubelet-client.crt
    kubelet-client-key=/etc/kubernetes/pki/apiserver-kubelet-client.key kubelet-port:int kubelet-read-only-port:int
    kubernetes-service-node-port:int logging-format=text max-connection-bytes-per-sec:int
    max-mutating-requests-inflight:int=200 max-requests-inflight:int=400 min-compatibility-version
    min-request-timeout:int=1800 oidc-ca-file oidc-client-id oidc-groups-claim oidc-groups-prefix oidc-issuer-url
    oidc-required-claim:list oidc-signing-algs:list oidc-username-claim=sub oidc-username-prefix peer-advertise-ip
    peer-advertise-port peer-ca-file profiling:bool=false request-timeout:duration=1m0s
    runtime-config-emulation-forward-compatible:bool=false secure-port:int=6443
    service-account-extend-token-expiration:bool=true
    service-account-issuer:list=https://kubernetes.default.svc.cluster.local service-account-jwks-uri
    service-account-key-file:list=/etc/kubernetes/pki/sa.pub service-account-lookup:bool=true
    service-account-max-token-expiration:duration service-account-signing-endpoint
    service-account-signing-key-file=/etc/kubernetes/pki/sa.key service-cluster-ip-range=10.96.0.0/16
    storage-backend=etcd3 storage-media-type=application/vnd.kubernetes.protobuf
    strict-transport-security-directives:list
    tls-curve-preferences:list tls-sni-cert-key
    tracing-config-file`,
});
