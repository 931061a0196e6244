title: A name does not resolve
draw:
  - boxes:
      label: Can the client look up the API server?
      detail: nslookup kubernetes.default.svc.cluster.local
      below:
        - via: it can
          label: Check your name
          text: Is it spelled right, and is the Service in the client's namespace?
          tone: accent
        - via: it cannot
          label: Check the way to CoreDNS
          text: Look at the client's `resolv.conf`, and for a NetworkPolicy that blocks port 53.
          tone: warn
          below:
            - via: both are fine
              label: Check CoreDNS
              text: Look at its Pods and its Corefile.
              tone: warn
