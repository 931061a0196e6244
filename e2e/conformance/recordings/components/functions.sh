# What survey.txt uses. The recorder and the test add the nodes' names: $PLANE, $ONE and $TWO.
PKI=/etc/kubernetes/pki
MANIFESTS=/etc/kubernetes/manifests
API=https://127.0.0.1:6443
SYSTEM=api/v1/namespaces/kube-system
DEFAULT=api/v1/namespaces/default
APPS=apis/apps/v1/namespaces
ADMIN='--cert /root/admin.crt --key /root/admin.key'
ETCD_CLIENT="--cacert $PKI/etcd/ca.crt --cert $PKI/etcd/healthcheck-client.crt --key $PKI/etcd/healthcheck-client.key"

prepare() {
  grep client-certificate-data /etc/kubernetes/super-admin.conf | awk '{print $2}' | base64 -d > /root/admin.crt
  grep client-key-data /etc/kubernetes/super-admin.conf | awk '{print $2}' | base64 -d > /root/admin.key
  mkdir -p /root/original
  cp $MANIFESTS/*.yaml /root/original/
}

# has PATTERN: whether a line of the input matches.
has() { if [ "$(grep -ciE -e "$1")" -gt 0 ]; then echo yes; else echo no; fi; }
# status CURL-ARGUMENT…: 000 if nothing answers.
status() { curl -s -m 5 -o /dev/null -w '%{http_code}\n' "$@"; }
body() { curl -s -m 5 "$@"; echo; }
# statuses BASE PATH…
statuses() { base=$1; shift; for one in "$@"; do echo "$one $(status -k $base$one)"; done; }

api() { target=$1; shift; curl -sk -m 10 $ADMIN "$@" "$API/$target"; }
get() { api "$1" | jq -r "$2"; }
create() { api "$1" -H 'Content-Type: application/json' -d "$2"; }
change() { api "$1" -X PATCH -H 'Content-Type: application/merge-patch+json' -d "$2"; }
remove() { api "$1" -X DELETE; }
exists() { [ "$(get "$1" .kind)" != Status ]; }
whether() { if "$@"; then echo yes; else echo no; fi; }
is_ready() { [ "$(condition "$1" | cut -d' ' -f1)" = True ]; }
condition() { get "$1" '.status.conditions[]? | select(.type == "Ready") | "\(.status) \(.reason // "")"'; }
reasons() { get "$1/events?fieldSelector=involvedObject.name=$2" '[.items[].reason] | unique | join(" ")'; }
# pod NAME [FIELDS OF THE CONTAINER [FIELDS OF THE SPEC]]
pod() { create $DEFAULT/pods "{\"metadata\":{\"name\":\"$1\"},\"spec\":{$3\"containers\":[{$2\"name\":\"$1\",\"image\":\"nginx:1.27\"}]}}"; }
deployment() {
  create $APPS/$1/deployments "{\"metadata\":{\"name\":\"$2\"},\"spec\":{\"selector\":{\"matchLabels\":{\"app\":\"$2\"}},
    \"template\":{\"metadata\":{\"labels\":{\"app\":\"$2\"}},\"spec\":{\"containers\":[{\"name\":\"$2\",\"image\":\"nginx:1.27\"}]}}}}"
}
service() { create $DEFAULT/services "{\"metadata\":{\"name\":\"$1\"},\"spec\":{\"selector\":{\"app\":\"web\"},\"ports\":[{\"port\":80}]}}"; }
# static_pod NAME NAMESPACE [FIELDS OF THE CONTAINER [FIELDS OF THE SPEC]]
static_pod() {
  mkdir -p $MANIFESTS
  echo "{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"metadata\":{\"name\":\"$1\",\"namespace\":\"$2\"},
    \"spec\":{$4\"containers\":[{$3\"name\":\"$1\",\"image\":\"nginx:1.27\"}]}}" > /root/static.yaml
  mv /root/static.yaml $MANIFESTS/$1.yaml
}

# Of a control plane component, by its name.
mirror() { get $SYSTEM/pods/$1-$PLANE "$2"; }
restarts() { mirror $1 '.status.containerStatuses[0].restartCount'; }
probe() { mirror $1 ".spec.containers[0].$2 | \"\(.httpGet.scheme) \(.httpGet.path) every \(.periodSeconds) s, \(.failureThreshold) failures\""; }
logs() { api "$SYSTEM/pods/$1-$PLANE/log$2"; }
log_files() { cat /var/log/pods/kube-system_$1-*/*/*.log; }
runs() { crictl ps --name "$1" -q | has .; }
lease() { get apis/coordination.k8s.io/v1/namespaces/kube-system/leases/$1 ".spec.$2"; }
take_away() { mv $MANIFESTS/$1.yaml /root/; }
put_back() { cp /root/original/$1.yaml /root/next.yaml; mv /root/next.yaml $MANIFESTS/$1.yaml; }
verbose() { sed "s/^    - $1\$/&\n    - --v=2/" /root/original/$1.yaml > /root/next.yaml; mv /root/next.yaml $MANIFESTS/$1.yaml; }
leads() { logs $1 | grep -qi 'acquired lease'; }
is_whole() {
  for one in etcd kube-apiserver kube-scheduler kube-controller-manager; do is_ready $SYSTEM/pods/$one-$PLANE || return 1; done
  for one in 10257 10259; do [ "$(status -k https://127.0.0.1:$one/healthz)" = 200 ] || return 1; done
}

journal() { journalctl -u $1 --no-pager; }
# note NAME VALUE, and later: changed NAME VALUE
note() { echo "$2" > /root/noted-$1; }
changed() { whether [ "$(cat /root/noted-$1)" != "$2" ]; }
# mark UNIT, and later: since_mark UNIT
mark() { note $1 "$(journal $1 | wc -l)"; }
since_mark() { journal $1 | tail -n +$(($(cat /root/noted-$1) + 1)); }
# Without kind's own file, kubeadm would give kube-proxy settings that a node in a container may not make.
addon() { if [ -f /kind/kubeadm.conf ]; then kubeadm init phase addon $1 --config /kind/kubeadm.conf; else kubeadm init phase addon $1; fi; }
