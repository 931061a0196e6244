title: How far does a request get?
try: Create the same ConfigMap in three ways.
choices:
  FLAG:
    label: Send it
    options:
      - { label: as is, value: "", with: { SHOWN: "" } }
      - { label: as a guest, value: --as=guest, with: { SHOWN: --as=guest } }
      - { label: elsewhere, value: -n nowhere, with: { SHOWN: -n nowhere } }
run:
  - { as: sent, command: "! kubectl create configmap menu ${FLAG}" }
draw:
  - path:
      stops:
        - { label: kubectl, detail: "create configmap menu ${SHOWN}" }
        - { label: Authentication, via: Who is asking?, tone: apiserver }
        - label: Authorization
          via: May they do this?
          tone: apiserver
          fails: "{{ sent.output.contains('cannot create') ? 'User guest cannot create configmaps.' : '' }}"
        - label: Admission
          via: Is this object acceptable?
          tone: apiserver
          fails: "{{ sent.output.contains('not found') ? 'That namespace does not exist.' : '' }}"
        - { label: etcd, via: Store it., tone: etcd }
outcomes:
  - for: { FLAG: as is }
    claim: sent.code == 0
    say: "**Stored.** Even an administrator's request goes through all three checks."
  - for: { FLAG: as a guest }
    claim: sent.output.contains('User "guest" cannot create')
    say: "**Nobody has allowed this user to do that.** What the ConfigMap holds plays no part."
  - for: { FLAG: elsewhere }
    claim: sent.output.contains('namespaces "nowhere" not found')
    say: "**You may create ConfigMaps, but not this one.** Admission judges the object, and can reject an administrator too."
