title: A rule can outlive its Pod
try: One of two Pods is replaced. Compare the Service with this node's rule.
choices:
  PROXY:
    label: Meanwhile, kube-proxy
    options:
      - { label: runs, value: "" }
      - { label: is stopped, value: lab component stop kube-proxy/worker-1 }
run:
  - kubectl run wiki-a --image=nginx:1.27 -l app=wiki
  - kubectl run wiki-b --image=nginx:1.27 -l app=wiki
  - kubectl expose pod wiki-a --name=wiki --port=80
  - wait: 10s
  - ${PROXY}
  - kubectl delete pod wiki-b --wait=false
  - wait: 5s
  - kubectl run wiki-c --image=nginx:1.27 -l app=wiki
  - wait: 10s
  - { as: worker, inside: { node: worker-1, part: network } }
  - { as: requests, http: { url: "http://wiki.default", node: worker-1 }, times: 12 }
draw:
  - node: { of: worker, details: [wiki] }
outcomes:
  - for: { PROXY: runs }
    claim: requests.failed == 0 && 'wiki-c' in requests.pods
    say: "**kube-proxy has rewritten the rule.** All {{ requests.sent }} requests from this node got an answer."
  - for: { PROXY: is stopped }
    claim: requests.failed > 0 && !('wiki-c' in requests.pods)
    say: "**The kernel still applies the old rule.** {{ requests.failed }} of {{ requests.sent }} requests went to a Pod that is gone."
