# Somebody's Pod for trying things out, with the labels that they copied from the app.
apiVersion: v1
kind: Pod
metadata: { name: orders-preview, namespace: shop, labels: { app: orders } }
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: orders
      image: busybox:1.36
      command: [httpd, -f, -v, -p, "8080", -h, /tmp]
