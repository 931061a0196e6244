# Each pair differs in one thing. A round asks the first situation, and a miss brings its twin.
# Saved results hold the pair’s id and the situation’s place in it, so keep both.
- id: from-number-to-container
  name: Who turns a number into running Pods
  chapter: switch-it-on
  section: From one record to more
  situations: [no-scheduler-scale-up, no-controllers-scale-up]
- id: rule-and-pods
  name: Who keeps a Service’s rule up to date
  chapter: switch-it-on
  section: Let requests in
  situations: [no-proxy-new-pods, no-proxy-more-pods]
- id: serve-or-repair
  name: What the control plane is for
  chapter: switch-it-on
  section: Pull the plug
  situations: [no-control-plane-power-loss, power-loss]
- id: restart-or-replace
  name: Which repairs need the scheduler
  chapter: scheduler
  section: One field, written once
  situations: [no-scheduler-delete, no-scheduler-crash]
- id: stored-or-done
  name: Who turns a stored change into Pods
  chapter: controllers
  section: A chain of controllers
  situations: [no-controllers-scale-down, no-scheduler-scale-down]
- id: what-a-change-needs
  name: Which outages keep a change from taking effect
  chapter: two-halves
  section: Why does everything go through the API server?
  situations: [no-controllers-delete-service, no-etcd-delete-service]
- id: reported-or-running
  name: What a Pod’s status says about its container
  chapter: kubelet-and-runtime
  section: A node looks after itself
  situations: [no-runtime-delete, no-runtime-crash]
- id: connections
  name: When a Service chooses a Pod
  chapter: packet-rules
  section: When one Pod gets all the work
  situations: [scale-up-one-connection, scale-up-new-connections]
- id: load-balancer
  name: What a cloud’s load balancer knows
  chapter: the-cloud
  section: Three types of Service
  situations: [no-cloud-new-pods, no-cloud-new-node-port]
- id: dns-is-a-service
  name: What a lookup of a name depends on
  chapter: names
  section: How a name is resolved
  situations: [new-dns-proxy-near, new-dns-proxy-far]
- id: data-and-nodes
  name: Where a Pod with a volume can be replaced
  chapter: storage
  section: Request storage
  situations: [no-kubelet-local-volume, no-kubelet-empty-dir]
- id: who-notices
  name: Who notices that a node is gone
  chapter: heartbeats
  section: The first minute
  situations: [no-controllers-power-loss, no-scheduler-power-loss]
- id: old-rules
  name: What a node does with rules that are out of date
  chapter: packet-rules
  section: Why rules on every node?
  situations: [no-proxy-wrong-selector, no-proxy-scale-down]
- id: long-outage
  name: What a node can do without the API server
  chapter: when-machines-fail
  section: Without the control plane
  situations: [no-api-reboot, no-api-kubelet-restart]
- id: cut-off
  name: What a node that is cut off still believes
  chapter: when-machines-fail
  section: A node that is cut off
  situations: [cut-off-delete-there, cut-off-delete-elsewhere]
