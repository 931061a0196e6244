apiVersion: v1
kind: Service
metadata:
  name: public
  namespace: default
spec:
  type: LoadBalancer
  selector: { app: web }
  ports: [{ port: 80 }]
