# The database. Its password is in the Secret db, which is not kept with these files.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: db
  namespace: shop
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 10Mi
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: db
  namespace: shop
  labels:
    app: db
spec:
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app: db
  template:
    metadata:
      labels:
        app: db
    spec:
      containers:
        - name: db
          image: busybox:1.36
          command: [sh, /programs/start-db]
          envFrom:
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
            - name: data
              mountPath: /data
            - name: programs
              mountPath: /programs
      volumes:
        - name: data
          persistentVolumeClaim:
            claimName: db
        - name: programs
          configMap:
            name: programs
---
apiVersion: v1
kind: Service
metadata:
  name: db
  namespace: shop
spec:
  selector:
    app: db
  ports:
    - port: 80
      targetPort: 8080
