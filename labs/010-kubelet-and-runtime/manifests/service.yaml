apiVersion: v1
kind: Pod
metadata:
  name: spare
  namespace: default
  labels: { app: web }
spec:
  nodeName: ${WORKER_2}
  containers:
    - name: nginx
      image: nginx:1.27
      ports: [{ containerPort: 80 }]
---
apiVersion: v1
kind: Service
metadata:
  name: web
  namespace: default
spec:
  selector: { app: web }
  ports: [{ port: 80 }]
