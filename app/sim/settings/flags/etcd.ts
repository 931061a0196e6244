import { flagTable } from '../flag-table.ts';

/** models go.etcd.io/etcd/server/embed: Config.AddFlags */
export const ETCD_FLAGS = flagTable({
  program: 'etcd',
  about: 'Stores keys and values for the API server.',
  parser: 'go',
  obeyed: {
    'cert-file': 'The certificate that it shows to clients.',
    'cipher-suites:list': 'The cipher suites for TLS 1.2.',
    'client-cert-auth:bool': 'Require a client certificate.',
    'data-dir': 'The directory of its data.',
    'force-new-cluster:bool': 'Go on as the only member.',
    'initial-cluster': 'The members of a new cluster.',
    'initial-cluster-state': 'new, or existing for a member that joins.',
    'key-file': 'The key of that certificate.',
    'listen-client-urls:list': 'Where it listens for clients.',
    'quota-backend-bytes:int': 'The size at which it stops taking writes.',
    'tls-max-version': 'TLS1.2 or TLS1.3.',
    'tls-min-version': 'TLS1.2 or TLS1.3.',
    'trusted-ca-file': 'The CA of client certificates. With it, a certificate is required too.',
  },
  harmless: `auth-token auth-token-ttl:int backend-batch-interval backend-batch-limit:int backend-bbolt-freelist-type
    bcrypt-cost:int bootstrap-defrag-threshold-megabytes compact-hash-check-time:duration compaction-batch-limit:int
    compaction-sleep-interval:duration corrupt-check-time:duration downgrade-check-time enable-log-rotation:bool
    experimental-bootstrap-defrag-threshold-megabytes experimental-compact-hash-check-enabled:bool
    experimental-compact-hash-check-time:duration experimental-compaction-batch-limit:int
    experimental-compaction-sleep-interval:duration experimental-corrupt-check-time:duration
    experimental-downgrade-check-time experimental-initial-corrupt-check:bool experimental-memory-mlock:bool
    experimental-txn-mode-write-with-shared-buffer:bool experimental-warning-apply-duration:duration
    experimental-watch-progress-notify-interval:duration grpc-keepalive-interval:duration
    grpc-keepalive-min-time:duration grpc-keepalive-timeout:duration initial-cluster-token
    initial-election-tick-advance:bool log-format log-level log-outputs log-rotation-config-json logger
    max-concurrent-streams max-snapshots:int max-wals:int memory-mlock:bool metrics pre-vote:bool
    raft-read-timeout:duration raft-write-timeout:duration self-signed-cert-validity:int
    snapshot-catchup-entries:int snapshot-count:int socket-reuse-address:bool socket-reuse-port:bool
    unsafe-no-fsync:bool v2-deprecation wal-dir warning-apply-duration:duration
    warning-unary-request-duration:duration watch-progress-notify-interval:duration`,
  notSimulated: `advertise-client-urls auto-compaction-mode=periodic auto-compaction-retention=0 auto-tls:bool=false
    client-cert-allowed-hostname client-cert-file client-crl-file client-key-file config-file cors discovery
    discovery-endpoints discovery-fallback=proxy discovery-proxy discovery-srv discovery-srv-name discovery-token
    distributed-tracing-address distributed-tracing-instance-id distributed-tracing-sampling-rate:int=0
    distributed-tracing-service-name=etcd election-timeout:int=1000 enable-distributed-tracing:bool=false
    enable-grpc-gateway:bool enable-pprof:bool=false experimental-distributed-tracing-address
    experimental-distributed-tracing-instance-id experimental-distributed-tracing-sampling-rate:int=0
    experimental-distributed-tracing-service-name=etcd experimental-enable-distributed-tracing:bool=false
    experimental-enable-lease-checkpoint:bool=false experimental-enable-lease-checkpoint-persist:bool=false
    experimental-peer-skip-client-san-verification:bool=false experimental-stop-grpc-service-on-defrag:bool
    feature-gates heartbeat-interval:int=100 host-whitelist initial-advertise-peer-urls
    listen-client-http-urls listen-metrics-urls=http://127.0.0.1:2381 listen-peer-urls max-learners:int
    max-request-bytes:int=1572864 max-txn-ops:int=128 name peer-auto-tls:bool=false peer-cert-allowed-cn
    peer-cert-allowed-hostname peer-cert-file=/etc/kubernetes/pki/etcd/peer.crt peer-client-cert-auth:bool=true
    peer-client-cert-file peer-client-key-file peer-crl-file peer-key-file=/etc/kubernetes/pki/etcd/peer.key
    peer-skip-client-san-verification:bool=false peer-trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt
    strict-reconfig-check:bool=true`,
});
