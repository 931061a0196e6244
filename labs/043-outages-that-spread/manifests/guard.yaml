apiVersion: v1
kind: Namespace
metadata: { name: policy }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: guard, namespace: policy }
spec:
  replicas: 1
  strategy: { type: Recreate }
  selector:
    matchLabels: { app: guard }
  template:
    metadata:
      labels: { app: guard }
    spec:
      containers:
        - name: guard
          image: openpolicyagent/opa:1.4.2
          ports: [{ containerPort: 8443 }]
---
apiVersion: v1
kind: Service
metadata: { name: guard, namespace: policy }
spec:
  selector: { app: guard }
  ports: [{ port: 443, targetPort: 8443 }]
