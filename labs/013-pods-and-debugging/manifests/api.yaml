apiVersion: apps/v1
kind: Deployment
metadata:
  name: api
  namespace: default
spec:
  replicas: 1
  selector:
    matchLabels: { app: api }
  template:
    metadata:
      labels: { app: api }
    spec:
      containers:
        - name: api
          image: busybox:1.36
          command: [sh, /app/api.sh]
          volumeMounts: [{ name: program, mountPath: /app }]
      volumes: [{ name: program, configMap: { name: api-program } }]
