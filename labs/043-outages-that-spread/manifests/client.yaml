apiVersion: v1
kind: Pod
metadata: { name: client, namespace: default }
spec:
  containers: [{ name: client, image: "busybox:1.36", command: [sleep, 365d] }]
