# Prints a tar archive of all that a kind node knows of its components. It follows functions.sh.
cd "$(mktemp -d)" || exit 1
date -u +%FT%T > time.txt
# The links keep the last lines of a container whose Pod is removed later.
mkdir -p /var/log/kept && cp -aln /var/log/pods/. /var/log/kept/
cp -a /var/log/kept pod-logs
find /var/log/pods /var/log/containers -not -type d > log-files.txt
cp -a $MANIFESTS manifests
crictl ps -a > containers.txt
for unit in kubelet containerd; do
  journal $unit > $unit.journal
  systemctl status $unit --no-pager > $unit.status
done

# ask BASE CURL-ARGUMENTS PATH…
ask() {
  base=$1 arguments=$2
  shift 2
  for one in "$@"; do
    echo "### curl $arguments $base$one"
    curl -sS -i -m 3 $arguments "$base$one" 2>&1 | grep -v _bucket | head -n 400
    echo
  done
}
{
  ask http://127.0.0.1:10248 '' '/healthz?verbose'
  ask http://127.0.0.1:10256 '' /healthz /livez
  ask http://127.0.0.1:10249 '' /healthz /proxyMode
} > ports.txt

if [ "$(hostname)" = "$PLANE" ]; then
  {
    ask $API -k '/livez?verbose' '/readyz?verbose'
    ask http://127.0.0.1:2381 '' /health '/livez?verbose' '/readyz?verbose'
    ask https://127.0.0.1:10259 -k '/healthz?verbose' '/livez?verbose' '/readyz?verbose'
    ask https://127.0.0.1:10257 -k '/healthz?verbose'
  } >> ports.txt
  admin() { kubectl --kubeconfig /etc/kubernetes/super-admin.conf --request-timeout=5s "$@" 2>&1; }
  if admin get nodes,pods,leases -A -o wide > objects.txt; then
    admin get nodes,pods,leases -A -o yaml > objects.yaml
    admin get events -A --sort-by=.metadata.creationTimestamp -o wide > events.txt
  fi
fi
tar -c .
