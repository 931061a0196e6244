title: From a field to its path
files:
  pair.yaml: |
    apiVersion: v1
    kind: Pod
    metadata: { name: pair }
    spec:
      containers:
        - { name: server, image: "nginx:1.27" }
        - { name: worker, image: "busybox:1.36", command: [sh, -c, exit 1] }
run:
  - kubectl apply -f pair.yaml
  - wait: 25s
  - { as: whole, command: kubectl get pod pair -o yaml }
  - { as: picked, command: "kubectl get pod pair -o jsonpath='{.status.containerStatuses[*].ready}'" }
draw:
  - text:
      of: whole
      keep: ["status: +0", "containerStatuses:", " ready:"]
      notes:
        - mark: "containerStatuses[[:]]"
          say: A list with one item for each container, so the path needs `[*]` here.
  - text: { of: picked }
links: [containerStatuses, ["[[ready]]:", ".[[ready]]"]]
outcomes:
  - claim: picked.output == 'true false'
    say: "**One value for each container, and the second is not ready.** Put the path in single quotes, so that your shell leaves it alone."
