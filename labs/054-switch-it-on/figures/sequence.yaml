title: Switch a cluster on
try: This is a recording. Go through its switches in order, and see how far the app gets.
choices:
  STARTED:
    label: Switch on
    options:
      - { label: nothing, value: "", with: { API: "", STOP: "" } }
      - { label: + etcd and API server, value: "", with: { API: &api lab component start etcd kube-apiserver, STOP: "" } }
      - { label: + controller manager, value: lab component start kube-controller-manager, with: &on { API: *api, STOP: "" } }
      - { label: + scheduler, value: lab component start kube-controller-manager kube-scheduler, with: *on }
      - { label: + runtime, value: lab component start kube-controller-manager kube-scheduler container-runtime, with: *on }
      - { label: + kubelet, value: lab component start kube-controller-manager kube-scheduler container-runtime kubelet, with: *on }
      - label: + kube-proxy
        value: lab component start kube-controller-manager kube-scheduler container-runtime kubelet kube-proxy
        with: *on
      - { label: + cloud controller, value: &all lab component start control-plane container-runtime kubelet kube-proxy, with: *on }
      - { label: − control plane, value: *all, with: { API: *api, STOP: lab component stop control-plane } }
files:
  app.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: hello }
    spec:
      replicas: 2
      selector: { matchLabels: { app: hello } }
      template:
        metadata: { labels: { app: hello } }
        spec: { containers: [{ name: nginx, image: "nginx:1.27" }] }
    ---
    apiVersion: v1
    kind: Service
    metadata: { name: hello }
    spec: { type: LoadBalancer, clusterIP: 10.96.0.80, selector: { app: hello }, ports: [{ port: 80 }] }
run:
  # Everything is observed before a silent node becomes NotReady. An outage hides the objects, so addresses are written out.
  - lab component stop kube-proxy kubelet container-runtime cloud-controller-manager kube-scheduler kube-controller-manager
  - lab component stop kube-apiserver etcd
  - ${API}
  - wait: 3s
  - { as: applied, command: "! kubectl apply -f app.yaml > /dev/null 2>&1" }
  - ${STARTED}
  - wait: 25s
  - as: pods
    command: "! kubectl get pods --no-headers -o custom-columns=A:.status.phase,B:.spec.nodeName 2> /dev/null | sort"
  - ${STOP}
  - wait: 3s
  - { as: asked, command: "! kubectl get nodes > /dev/null 2>&1" }
  - { as: inside, http: { url: "http://10.96.0.80" }, times: 1 }
  - { as: outside, http: { url: "http://172.18.255.201", node: internet }, times: 1 }
draw:
  - path:
      stops:
        - label: kubectl gets an answer
          detail: "{{ asked.code == 0 ? 'yes' : 'refused' }}"
          tone: "{{ asked.code == 0 ? 'apiserver' : 'quiet' }}"
        - label: The app is stored
          via: etcd
          detail: "{{ applied.code == 0 ? 'yes' : 'not yet' }}"
          tone: "{{ applied.code == 0 ? 'etcd' : 'quiet' }}"
        - label: Two Pods exist
          via: controller manager
          detail: "{{ pods.output != '' ? 'yes' : 'not yet' }}"
          tone: "{{ pods.output != '' ? 'controller' : 'quiet' }}"
        - label: Each Pod has a node
          via: scheduler
          detail: "{{ pods.output.contains('worker') ? 'yes' : 'not yet' }}"
          tone: "{{ pods.output.contains('worker') ? 'scheduler' : 'quiet' }}"
        - label: The Pods run
          via: kubelet and container runtime
          detail: "{{ pods.output.contains('Running') ? 'yes' : 'not yet' }}"
          tone: "{{ pods.output.contains('Running') ? 'kubelet' : 'quiet' }}"
        - label: The Service answers
          via: kube-proxy
          detail: "{{ inside.failed == 0 ? 'yes' : 'not yet' }}"
          tone: "{{ inside.failed == 0 ? 'proxy' : 'quiet' }}"
        - label: Visitors get the page
          via: cloud-controller-manager
          detail: "{{ outside.failed == 0 ? 'yes' : 'not yet' }}"
          tone: "{{ outside.failed == 0 ? 'cloud' : 'quiet' }}"
outcomes:
  - for: { STARTED: nothing }
    claim: applied.code != 0 && asked.code != 0
    say: "**kubectl is refused.** It talks to one program, the API server, and that is off."
  - for: { STARTED: + etcd and API server }
    claim: applied.code == 0 && pods.output == ''
    say: "**The app is stored, and nothing runs.** An object is only a record."
  - for: { STARTED: + controller manager }
    claim: size(pods.lines) == 2 && !pods.output.contains('worker')
    say: "**Two Pods appear.** A controller turns one record into others."
  - for: { STARTED: + scheduler }
    claim: pods.output.contains('worker') && !pods.output.contains('Running')
    say: "**Each Pod has a node, and still waits.** Scheduling only writes a name."
  - for: { STARTED: + runtime }
    claim: pods.output.contains('worker') && !pods.output.contains('Running')
    say: "**Nothing changes.** The container runtime runs nothing until it is asked."
  - for: { STARTED: + kubelet }
    claim: pods.output.contains('Running') && inside.failed == 1
    say: "**The Pods run.** Each node's kubelet fetches its own work."
  - for: { STARTED: + kube-proxy }
    claim: inside.failed == 0 && outside.failed == 1
    say: "**The Service answers inside the cluster.** It is a rule on each node."
  - for: { STARTED: + cloud controller }
    claim: outside.failed == 0 && asked.code == 0
    say: "**Visitors get the page,** through a load balancer at the cloud provider."
  - for: { STARTED: − control plane }
    claim: outside.failed == 0 && asked.code != 0
    say: "**kubectl is refused, and visitors are still served.** Their requests never pass through the control plane."
