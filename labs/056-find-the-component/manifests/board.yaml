# A dashboard. It reads from the Kubernetes API, so unlike most apps it fails at once without the control plane.
apiVersion: v1
kind: ServiceAccount
metadata: { name: board }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: board }
rules: [{ apiGroups: [""], resources: [pods], verbs: [list] }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: board }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: board }
subjects: [{ kind: ServiceAccount, name: board, namespace: default }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: board, labels: { app: board } }
spec:
  selector: { matchLabels: { app: board } }
  template:
    metadata: { labels: { app: board } }
    spec:
      serviceAccountName: board
      nodeSelector: { kubernetes.io/hostname: "${WORKER_1}" }
      containers:
        - name: nginx
          image: "nginx:1.27"
          command:
            - sh
            - -c
            - |
              account=/var/run/secrets/kubernetes.io/serviceaccount
              page=/usr/share/nginx/html/index.html
              echo 'server { listen 80; root /usr/share/nginx/html; location / { try_files /index.html =503; } }' > /etc/nginx/conf.d/default.conf
              while true; do
                if curl -fs -m 3 -o /tmp/pods --cacert $account/ca.crt -H "Authorization: Bearer $(cat $account/token)" \
                  https://$KUBERNETES_SERVICE_HOST/api/v1/namespaces/default/pods; then
                  echo "Running Pods: $(grep -o '"phase": *"Running"' /tmp/pods | wc -l)" > $page
                else
                  rm -f $page
                fi
                sleep 5
              done &
              exec nginx -g 'daemon off;'
---
apiVersion: v1
kind: Service
metadata: { name: board, labels: { app: board } }
spec:
  selector: { app: board }
  ports: [{ port: 80 }]
