apiVersion: v1
kind: Pod
metadata: { name: typo, namespace: default }
spec:
  nodeName: ${WORKER_1}
  containers: [{ name: nginx, image: "nginx:v1.27" }]
