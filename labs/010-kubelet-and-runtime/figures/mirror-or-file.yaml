title: The kubelet runs what the file says
try: Delete the mirror Pod, then the file, and compare the containers.
cluster: { workers: 1 }
choices:
  DELETE:
    label: You delete
    options:
      - { label: nothing, value: "", with: { ON_NODE: "" } }
      - { label: the mirror Pod, value: kubectl delete pod clock-worker-1 --wait=false, with: { ON_NODE: "" } }
      - { label: the file, value: "", with: { ON_NODE: rm /etc/kubernetes/manifests/clock.yaml } }
run:
  - kubectl run wiki --image=nginx:1.27
  - node: worker-1
    command: >-
      echo '{apiVersion: v1, kind: Pod, metadata: {name: clock}, spec: {containers: [{name: clock, image: "nginx:1.27"}]}}'
      > /etc/kubernetes/manifests/clock.yaml
  - wait: 40s
  - { as: before, node: worker-1, command: crictl ps -q --name clock }
  - ${DELETE}
  - { node: worker-1, command: "${ON_NODE}" }
  - wait: 5s
  - { as: after, node: worker-1, command: crictl ps -q --name clock }
  - { as: listed, cel: "pods.exists(p, named(p, 'default', 'clock-worker-1'))" }
  - { as: worker, inside: { node: worker-1, part: pods } }
draw:
  - node: { of: worker }
outcomes:
  - for: { DELETE: nothing }
    claim: listed && after.output != ''
    say: "**The kubelet has two sources.** `wiki` comes from the API server, and `clock` from a file."
  - for: { DELETE: the mirror Pod }
    claim: listed && after.output == before.output
    say: "**The same container still runs.** The kubelet has only made a new mirror Pod."
  - for: { DELETE: the file }
    claim: "!listed && after.output == ''"
    say: "**The container has stopped**, and the kubelet has removed its mirror Pod."
