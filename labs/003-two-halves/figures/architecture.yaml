title: The architecture of Kubernetes
try: Follow a request, or choose a component to see what stops without it.
choices:
  STOP:
    label: Without
    options:
      - { label: nothing, value: "", with: { PART: "" } }
      - { label: the API server, value: lab component stop kube-apiserver, with: { PART: kube-apiserver } }
      - { label: etcd, value: lab component stop etcd, with: { PART: etcd } }
      - { label: the scheduler, value: lab component stop kube-scheduler, with: { PART: kube-scheduler } }
      - label: the controller manager
        value: lab component stop kube-controller-manager
        with: { PART: kube-controller-manager }
      - label: the cloud controller manager
        value: lab component stop cloud-controller-manager
        with: { PART: cloud-controller-manager }
      - label: the kubelet
        value: lab component stop kubelet/worker-1 && lab component stop kubelet/worker-2
        with: { PART: kubelet }
      - label: the container runtime
        value: lab component stop container-runtime/worker-1 && lab component stop container-runtime/worker-2
        with: { PART: container-runtime }
      - label: kube-proxy
        value: lab component stop kube-proxy/worker-1 && lab component stop kube-proxy/worker-2
        with: { PART: kube-proxy }
      - label: CoreDNS
        value: kubectl scale deployment coredns -n kube-system --replicas=0
        with: { PART: dns }
      - label: metrics-server
        value: kubectl scale deployment metrics-server -n kube-system --replicas=0
        with: { PART: metrics }
      - label: the Ingress controller
        value: kubectl scale deployment gateway -n orrery-gateway --replicas=0
        with: { PART: ingress }
files:
  before.yaml: |
    apiVersion: v1
    kind: Service
    metadata: { name: web }
    spec: { type: LoadBalancer, selector: { app: web }, ports: [{ port: 80 }] }
    ---
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: { name: web }
    spec: { defaultBackend: { service: { name: web, port: { number: 80 } } } }
    ---
    apiVersion: v1
    kind: Pod
    metadata: { name: client }
    spec:
      nodeName: worker-1
      containers: [{ name: client, image: "busybox:1.36", command: [sleep, "3600"] }]
  web.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web }
    spec:
      replicas: 2
      selector: { matchLabels: { app: web } }
      template:
        metadata: { labels: { app: web } }
        spec: { containers: [{ name: web, image: "nginx:1.27" }] }
  after.yaml: |
    apiVersion: v1
    kind: Pod
    metadata: { name: single, labels: { new: pod } }
    spec: { containers: [{ name: web, image: "nginx:1.27" }] }
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: later }
    spec:
      selector: { matchLabels: { new: replica } }
      template:
        metadata: { labels: { new: replica } }
        spec: { containers: [{ name: web, image: "nginx:1.27" }] }
    ---
    apiVersion: v1
    kind: Service
    metadata: { name: second, labels: { new: service } }
    spec: { type: LoadBalancer, clusterIP: 10.96.0.80, selector: { app: web }, ports: [{ port: 80 }] }
run:
  # The three flows. An outage hides the objects, so addresses are written out; the first claim proves them.
  - kubectl apply -f before.yaml
  - wait: 30s
  - as: listed
    command: lab component list | cut -d' ' -f1 | cut -d/ -f1 | sort -u
  - kubectl apply -f web.yaml
  - wait: 30s
  - { as: applyHops, hops: kubectl apply }
  - as: visitHops
    command: lab http 172.18.255.201 internet --trace --json | grep -o '"path":[^]]*' | grep -o '[[,]"[a-z]*' | cut -c3-
  - kubectl logs client
  - { as: logHops, hops: kubectl logs }
  # The outage. It is observed before a silent node becomes NotReady.
  - ${STOP}
  - wait: 8s
  - { as: names, http: { url: "http://web.default" }, times: 1 }
  - { as: change, command: "! kubectl create -f after.yaml --validate=false > /dev/null 2>&1" }
  - { command: pkill -9 sleep, node: worker-1 }
  - wait: 20s
  - { as: restart, command: "! pgrep sleep > /dev/null", node: worker-1 }
  - { as: visit, http: { url: "http://172.18.255.201", node: internet }, times: 1 }
  - { as: ingress, http: { url: "http://172.18.255.200", node: internet }, times: 1 }
  - { as: route, http: { url: "http://10.96.0.80" }, times: 1 }
  - { as: logs, command: "! kubectl logs deployment/web 2> /dev/null | grep nginx > /dev/null" }
  - { as: top, command: "! kubectl top node worker-1 > /dev/null 2>&1" }
  - as: made
    command: >-
      ! kubectl get pods,services -l new --no-headers 2> /dev/null
      -o custom-columns=A:.metadata.labels.new,B:.spec.nodeName,C:.status.phase,D:.status.loadBalancer.ingress[0].ip
draw:
  - architecture:
      components: "{{ listed.lines }}"
      parts:
        kube-apiserver: { does: "Checks each API call, and tells watchers what changed.", chapter: the-only-door }
        etcd: { does: Stores every object. Only the API server uses it., chapter: the-only-memory }
        kube-scheduler: { does: Chooses a node for each new Pod., chapter: scheduler }
        kube-controller-manager: { does: Corrects what differs from the desired state., chapter: controllers }
        cloud-controller-manager: { does: Asks the cloud provider for load balancers., chapter: the-cloud }
        kubelet: { does: Keeps this node's Pods running., chapter: kubelet-and-runtime }
        container-runtime: { does: Downloads images and runs containers., chapter: kubelet-and-runtime }
        kube-proxy: { does: Writes the network rules for Services., chapter: packet-rules }
        dns: { does: Turns a Service's name into its address., chapter: names }
        network:
          does: Gives Pods addresses, and connects them.
          chapter: kubelet-and-runtime
          unrecorded: A node without a network plug-in is NotReady, and its new Pods get no address.
        ingress: { does: Sends web requests to apps by host and path., chapter: doors-and-walls }
        storage:
          does: Creates disks, and mounts them for Pods.
          chapter: storage
          unrecorded: Without a storage driver, a new Pod that needs a disk waits. Mounted disks stay in use.
        metrics: { does: Collects CPU and memory use from the kubelets., chapter: metrics-and-limits }
      flows:
        - label: kubectl apply
          say: Controllers, the scheduler, kubelets and kube-proxy watch the API server, and act on what changes.
          recorded: "{{ applyHops }}"
          steps:
            - title: Request
              say: kubectl sends your Deployment to the API server, and talks to nothing else.
              hops: [kubectl]
              lines: [kubectl]
            - title: Store
              say: The API server checks it and stores it in etcd. kubectl is done, but nothing runs yet.
              hops: [kube-apiserver, etcd]
              lines: [store]
            - title: Schedule
              say: Controllers create a ReplicaSet and its Pods. Then the scheduler picks a node for each.
              hops: [kube-controller-manager, kube-scheduler]
              lines: [scheduler, controllers]
            - title: Start
              say: That node's kubelet sees the Pod, has the runtime start it, and reports its status.
              hops: [kubelet, container-runtime, kubelet]
              lines: [kubelet, runtime, container]
            - title: Route
              say: If a Service selects the Pod, a controller lists it, and kube-proxy updates the rules.
              hops: [kube-controller-manager, kube-proxy]
              lines: [proxy, rules, controllers]
        - label: A visitor's request
          say: A visitor never touches the control plane. Your app keeps serving even if the control plane fails.
          recorded: "{{ visitHops.lines }}"
          steps:
            - title: Arrive
              say: The visitor connects to the load balancer that the cloud provider runs for your Service.
              hops: [visitors]
              lines: [visit]
            - title: Pick a node
              say: The load balancer passes the connection to any healthy node.
              hops: [balancer]
              lines: [forward]
            - title: Pick a Pod
              say: The node's rules choose a ready Pod, here or on another node. kube-proxy wrote them earlier, and carries no traffic itself.
              hops: [rules, pod]
              lines: [deliver]
        - label: kubectl logs
          say: Here the direction is reversed. The API server calls the kubelet, as it also does for exec and port-forward.
          recorded: "{{ logHops }}"
          steps:
            - title: Request
              say: kubectl asks the API server for the Pod, and then for its log. It never connects to a node.
              hops: [kubectl, kube-apiserver, kubectl]
              lines: [kubectl]
            - title: Call the node
              say: etcd holds the Pod, but not its log. The API server calls the kubelet of the Pod's node, on port 10250.
              hops: [kube-apiserver]
              lines: [call]
            - title: Read
              say: The kubelet asks the runtime where the container's log file is, reads it, and sends the lines back the same way.
              hops: [kubelet, kube-apiserver]
              lines: [runtime]
  - outage:
      of: ${PART}
      works:
        Serving existing Services: "{{ visit.failed == 0 }}"
        Serving an Ingress: "{{ ingress.failed == 0 }}"
        Finding Services by name: "{{ names.failed == 0 }}"
        Restarting containers: "{{ restart.code == 0 }}"
        Storing changes: "{{ change.code == 0 }}"
        Creating a Deployment's Pods: "{{ made.output.contains('replica') }}"
        Giving new Pods a node: "{{ made.output.matches('pod +worker') }}"
        Starting new Pods: "{{ made.output.matches('pod .*Running') }}"
        Routing new Services: "{{ route.failed == 0 }}"
        Creating load balancers: "{{ made.output.matches('service .*172') }}"
        Reading logs: "{{ logs.code == 0 }}"
        Showing CPU use: "{{ top.code == 0 }}"
outcomes:
  - for: { STOP: nothing }
    claim: >-
      [visit, ingress, names, route].all(r, r.failed == 0) && [restart, change, logs, top].all(c, c.code == 0)
      && ['replica', 'pod +worker.*Running', 'service .*172'].all(p, made.output.matches(p))
    say: Everything works.
  - for: { STOP: the API server }
    claim: change.code != 0 && logs.code != 0 && visit.failed == 0 && restart.code == 0
    say: kubectl fails, and nothing can be changed. Pods keep serving, and crashed containers still restart.
  - for: { STOP: etcd }
    claim: change.code != 0 && visit.failed == 0
    say: The API server cannot store anything, and requests to it time out. Pods keep serving.
  - for: { STOP: the scheduler }
    claim: made.output.matches('pod +<none> +Pending') && visit.failed == 0
    say: New Pods are accepted, but stay Pending with no node. Running Pods are not affected.
  - for: { STOP: the controller manager }
    claim: "!made.output.contains('replica') && route.failed == 1 && made.output.matches('pod .*Running')"
    say: Deployments create no Pods, and Services find no new ones. A Pod that you create still starts.
  - for: { STOP: the cloud controller manager }
    claim: "!made.output.contains('172') && visit.failed == 0"
    say: A new Service of type LoadBalancer stays pending. Existing ones keep working.
  - for: { STOP: the kubelet }
    claim: "!made.output.contains('Running') && restart.code != 0 && logs.code != 0 && visit.failed == 0"
    say: Containers run on, but Services drop them after a minute. None starts or restarts, and logs fail.
  - for: { STOP: the container runtime }
    claim: made.output.matches('pod +worker.*Pending') && restart.code != 0 && logs.code != 0 && visit.failed == 0
    say: Containers carry on, but none starts or restarts. The kubelet soon reports the node NotReady.
  - for: { STOP: kube-proxy }
    claim: route.failed == 1 && visit.failed == 0
    say: The node's rules keep working, but are not updated for new Services or Pods.
  - for: { STOP: CoreDNS }
    claim: names.failed == 1 && route.failed == 0
    say: Pods cannot look up names, of Services or of outside hosts. Addresses still work.
  - for: { STOP: metrics-server }
    claim: top.code != 0 && visit.failed == 0
    say: "`kubectl top` has no figures to show. Autoscalers that go by CPU or memory stop scaling."
  - for: { STOP: the Ingress controller }
    claim: ingress.failed == 1 && visit.failed == 0
    say: This controller is also the proxy, so its Ingresses fail. A cloud's load balancer would carry on.
limit: >-
  Recorded on Orrery's simulator, early in each outage. After about a minute, a node without its kubelet
  becomes NotReady, and Services stop using its Pods. A control plane node also has a kubelet, a runtime and
  kube-proxy, which are not drawn.
