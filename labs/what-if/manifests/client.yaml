apiVersion: v1
kind: Pod
metadata: { name: client }
spec:
  nodeSelector: { kubernetes.io/hostname: "${WORKER_1}" }
  terminationGracePeriodSeconds: 1
  containers:
    - name: client
      image: busybox:1.36
      command:
        - sh
        - -c
        - |
          ${SCRIPT}
