title: How to read a line of a log
run:
  - { as: log, command: kubectl logs -n kube-system kube-scheduler-control-plane }
draw:
  - text:
      of: log
      keep: [Starting Kubernetes Scheduler]
      squeeze: true
      notes:
        - { mark: "[[I]]0", say: "`I` is information, `W` a warning and `E` an error. The date and time follow." }
        - { mark: Starting Kubernetes Scheduler, say: "The message comes after the `]`. You can skip the file name before it." }
outcomes:
  - claim: log.output.contains('Starting Kubernetes Scheduler')
    say: "**A healthy component says little.** Most of its lines are from its start."
