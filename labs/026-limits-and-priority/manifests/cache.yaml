apiVersion: apps/v1
kind: Deployment
metadata:
  name: cache
  namespace: default
spec:
  replicas: 1
  strategy: { type: Recreate }
  selector:
    matchLabels: { app: cache }
  template:
    metadata:
      labels: { app: cache }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: cache
          image: busybox:1.36
          command: [dd, if=/dev/zero, of=/dev/null, bs=150M]
          resources:
            requests: { cpu: 50m, memory: 64Mi }
            limits: { cpu: 100m, memory: 100Mi }
