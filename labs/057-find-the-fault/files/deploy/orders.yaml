# The web app. Its password is in the Secret db, which is not kept with these files.
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders
  namespace: shop
data:
  DB_HOST: db
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: orders
  namespace: shop
  labels:
    app: orders
spec:
  replicas: 2
  selector:
    matchLabels:
      app: orders
  template:
    metadata:
      labels:
        app: orders
    spec:
      containers:
        - name: orders
          image: busybox:1.36
          command: [sh, /programs/start-orders]
          env:
            - name: RELEASE
              value: "2"
            - name: PORT
              value: "8080"
          envFrom:
            - configMapRef:
                name: orders
            - secretRef:
                name: db
          resources:
            requests:
              cpu: 20m
          readinessProbe:
            httpGet:
              path: /healthz
              port: 8080
            periodSeconds: 2
          volumeMounts:
            - name: programs
              mountPath: /programs
      volumes:
        - name: programs
          configMap:
            name: programs
---
apiVersion: v1
kind: Service
metadata:
  name: orders
  namespace: shop
spec:
  selector:
    app: orders
  ports:
    - port: 80
      targetPort: 8080
