apiVersion: apps/v1
kind: Deployment
metadata: { name: orders, namespace: default }
spec:
  replicas: 4
  # The workers have no room for an extra Pod.
  strategy:
    rollingUpdate: { maxSurge: 0, maxUnavailable: 2 }
  selector:
    matchLabels: { app: orders }
  template:
    metadata:
      labels: { app: orders }
    spec:
      terminationGracePeriodSeconds: 2
      containers:
        - name: orders
          image: nginx:1.27
          command: [sh, -c, "sleep 12; exec nginx -g 'daemon off;'"]
          resources:
            requests: { cpu: 1500m }
          readinessProbe:
            httpGet: { path: /, port: 80 }
            periodSeconds: 2
---
apiVersion: v1
kind: Service
metadata: { name: orders, namespace: default }
spec:
  selector: { app: orders }
  ports: [{ port: 80 }]
