title: Installed is not yet running
try: Restart the kubelet after its package was upgraded.
cluster: { workers: 1 }
choices:
  THEN:
    label: The kubelet is
    options:
      - { label: only installed, value: "" }
      - { label: also restarted, value: systemctl daemon-reload && systemctl restart kubelet }
run:
  - node: control-plane
    command: apt-get install -y --allow-change-held-packages kubeadm && kubeadm upgrade apply -y ${SIMULATED_VERSION_LATEST}
  - { node: worker-1, command: apt-get install -y --allow-change-held-packages kubeadm kubelet kubectl }
  - { node: worker-1, command: "${THEN}" }
  - wait: 15s
  - { as: reported, cel: "nodes.filter(n, n.metadata.name == 'worker-1')[0].status.nodeInfo.kubeletVersion" }
  - { as: worker, inside: { node: worker-1, part: setup } }
draw:
  - node: { of: worker }
outcomes:
  - for: { THEN: only installed }
    claim: reported == 'v${SIMULATED_VERSION}'
    say: "**The old program still runs**, and the node reports {{ reported }}."
  - for: { THEN: also restarted }
    claim: reported == 'v${SIMULATED_VERSION_LATEST}'
    say: "**systemd has started the new program**, and the node reports {{ reported }}."
