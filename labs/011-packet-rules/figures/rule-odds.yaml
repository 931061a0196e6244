title: The rules for a Service with three Pods
run:
  - kubectl create deployment wiki --image=nginx:1.27 --replicas=3
  - kubectl expose deployment wiki --port=80
  - wait: 10s
  - as: choice
    node: worker-1
    command: iptables-save | grep 'wiki ->' | grep -oE '(probability .*)?-j KUBE-SEP-.{4}'
  - as: rewrite
    node: worker-1
    command: iptables-save | grep 'wiki.*DNAT' | sed -E 's/-A (.{13}).*DNAT.* /\1 DNAT /'
draw:
  - text:
      of: choice
      label: First, the Service's rules choose a Pod
      notes:
        - { mark: "probability [[0.33333333349]]", say: "A third of the new connections jump (`-j`) to the first Pod's own list of rules, its chain." }
        - { mark: "probability [[0.50000000000]]", say: "Half of the rest go to the second Pod's chain. The last rule takes what is left." }
  - text:
      of: rewrite
      label: Then that Pod's chain changes the address
      notes:
        - { mark: "[[DNAT]] 10.", say: "This puts the Pod's address in place of the cluster IP." }
links: [KUBE-SEP-GYA2, KUBE-SEP-Y6YE, KUBE-SEP-5EYW]
outcomes:
  - claim: >-
      size(choice.lines) == 3 && size(rewrite.lines) == 3 && choice.lines[0].contains('0.333') &&
      choice.lines[1].contains('0.500') && !choice.lines[2].contains('probability')
    say: "**Each Pod has the same chance.** They do not take turns, so a few requests in a row may well reach the same one."
