# Model-written mistakes, with what bash, kubectl and helm printed for them against the simulator.
files:
  overlay/base/kustomization.yaml: "resources: [app.yaml]\n"
  overlay/base/app.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: hello\nspec:\n  template:\n    spec:\n      containers:\n        - name: nginx\n          image: nginx:1.27\n"
  overlay/test/kustomization.yaml: "resources: [../base]\nnamePrefix: test-\npatches:\n  - path: memory.yaml\n"
  overlay/test/memory.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: hello\nspec:\n  template:\n    spec:\n      containers:\n        - name: web\n"
  overlay/flux/sync.yaml: "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata:\n  name: site\nspec:\n  interval: 30\n  sourceRef: { kind: GitRepository, name: site }\n"
  overlay/flux/mixed.yaml: "apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\nmetadata:\n  name: site\nspec:\n  interval: 30\n  sourceRef: { kind: GitRepository, name: site }\n"
  overlay/ci.yaml: "serviceAccount: ci\nnamespace: shop\nsteps: [kubectl rollout status deployment/cart]\nonFailure: [kubectl rollout undo deployment/cart]\n"
  overlay/copies/map.yaml: "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: size\ndata:\n  size: large\n"
  overlay/copies/map_old.yaml: "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: size\ndata:\n  size: small\n"
  startup.yaml: |
    spec:
      replicas: 2
  no-dash.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: solo
    spec:
      containers:
        name: nginx
          image: nginx:1.27
  pod.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: web
    spec:
      containers:
        - name: app
          image: nginx:1.27
  two.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: two
    spec:
      containers:
        - name: app
          image: nginx:1.27
        - name: side
          image: busybox:1.36
          command: [sleep, "3600"]
  pending.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: pending
    spec:
      nodeSelector:
        disk: none
      containers:
        - name: app
          image: nginx:1.27
  ready.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: ready
    spec:
      minReadySeconds: 5s
      selector:
        matchLabels:
          app: ready
      template:
        metadata:
          labels:
            app: ready
        spec:
          containers:
            - name: app
              image: nginx:1.27
  port.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: app
          image: nginx:1.27
          port: 80
  tabs.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
    	name: t
    spec:
      containers:
        - name: app
          image: nginx:1.27
  labels.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: blog
    spec:
      selector:
        matchLabels:
          app: blog
      template:
        metadata:
          labels:
            app: blogs
        spec:
          containers:
            - name: app
              image: nginx:1.27
  version.yaml: |
    apiVersion: v1
    kind: Deployment
    metadata:
      name: v
    spec:
      selector:
        matchLabels:
          app: v
      template:
        metadata:
          labels:
            app: v
        spec:
          containers:
            - name: app
              image: nginx:1.27
  old.yaml: |
    apiVersion: extensions/v1beta1
    kind: Deployment
    metadata:
      name: v
    spec:
      selector:
        matchLabels:
          app: v
      template:
        metadata:
          labels:
            app: v
        spec:
          containers:
            - name: app
              image: nginx:1.27
  podversion.yaml: |
    apiVersion: apps/v1
    kind: Pod
    metadata:
      name: v
    spec:
      containers:
        - name: app
          image: nginx:1.27
  kindcase.yaml: |
    apiVersion: apps/v1
    kind: deployment
    metadata:
      name: v
    spec:
      selector:
        matchLabels:
          app: v
      template:
        metadata:
          labels:
            app: v
        spec:
          containers:
            - name: app
              image: nginx:1.27
  kindtypo.yaml: |
    apiVersion: apps/v1
    kind: Deploymnet
    metadata:
      name: v
    spec:
      selector:
        matchLabels:
          app: v
      template:
        metadata:
          labels:
            app: v
        spec:
          containers:
            - name: app
              image: nginx:1.27
  nokind.yaml: |
    apiVersion: v1
    metadata:
      name: v
    spec:
      containers:
        - name: app
          image: nginx:1.27
  apiversion.yaml: |
    apiversion: v1
    kind: Pod
    metadata:
      name: v
    spec:
      containers:
        - name: app
          image: nginx:1.27
  crd.yaml: |
    apiVersion: cert-manager.io/v1
    kind: Certificate
    metadata:
      name: c
  noname.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      labels:
        app: v
    spec:
      containers:
        - name: app
          image: nginx:1.27
  upper.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: My_Pod
    spec:
      containers:
        - name: app
          image: nginx:1.27
  noimage.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: v
    spec:
      containers:
        - name: app
  nodash.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: v
    spec:
      containers:
        name: app
        image: nginx:1.27
  extradash.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: v
    spec:
      containers:
        - name: app
        - image: nginx:1.27
  indent.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: v
    spec:
      containers:
        - name: app
           image: nginx:1.27
  outdent.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: v
    spec:
      containers:
        - name: app
        image: nginx:1.27
  nospace.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: v
    spec:
      containers:
        - name: app
          image:nginx:1.27
  nospace2.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name:v
    spec:
      containers:
        - name: app
          image: nginx:1.27
  toplevel.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: v
    spec:
    containers:
        - name: app
          image: nginx:1.27
  container.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: v
    spec:
      container:
        - name: app
          image: nginx:1.27
  env.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: v
    spec:
      containers:
        - name: app
          image: nginx:1.27
          env:
            - name: PORT
              value: 8080
  envmap.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: v
    spec:
      containers:
        - name: app
          image: nginx:1.27
          env:
            PORT: "8080"
  quotedport.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: v
    spec:
      containers:
        - name: app
          image: nginx:1.27
          ports:
            - containerPort: "80"
  command.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: v
    spec:
      containers:
        - name: app
          image: nginx:1.27
          command: sleep 3600
  memory.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: v
    spec:
      containers:
        - name: app
          image: nginx:1.27
          resources:
            limits:
              memory: 128MB
  requests.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: v
    spec:
      containers:
        - name: app
          image: nginx:1.27
          resources:
            requests:
              cpu: 2
            limits:
              cpu: 1
  mount.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: v
    spec:
      volumes:
        - name: data
          emptyDir: {}
      containers:
        - name: app
          image: nginx:1.27
          volumeMounts:
            - name: date
              mountPath: /d
  dupname.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: v
    spec:
      containers:
        - name: app
          image: nginx:1.27
        - name: app
          image: nginx:1.27
  policy.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: v
    spec:
      containers:
        - name: app
          image: nginx:1.27
          imagePullPolicy: always
  probe.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: v
    spec:
      containers:
        - name: app
          image: nginx:1.27
          livenessProbe:
            periodSeconds: 5
  labelbool.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: v
      labels:
        public: true
    spec:
      containers:
        - name: app
          image: nginx:1.27
  labelspace.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: v
      labels:
        app: my app
    spec:
      containers:
        - name: app
          image: nginx:1.27
  ns.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: v
      namespace: shop
    spec:
      containers:
        - name: app
          image: nginx:1.27
  nons.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: v
      namespace: staging
    spec:
      containers:
        - name: app
          image: nginx:1.27
  sa.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: v
    spec:
      serviceAccountName: robot
      containers:
        - name: app
          image: nginx:1.27
  changed.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: web
    spec:
      containers:
        - name: app
          image: nginx:1.27
          env:
            - name: A
              value: b
  selector.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: hello
    spec:
      selector:
        matchLabels:
          app: other
      template:
        metadata:
          labels:
            app: other
        spec:
          containers:
            - name: app
              image: nginx:1.27
  noselector.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: v
    spec:
      template:
        metadata:
          labels:
            app: v
        spec:
          containers:
            - name: app
              image: nginx:1.27
  flatselector.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: v
    spec:
      selector:
        app: v
      template:
        metadata:
          labels:
            app: v
        spec:
          containers:
            - name: app
              image: nginx:1.27
  depcontainers.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: v
    spec:
      selector:
        matchLabels:
          app: v
      template:
        metadata:
          labels:
            app: v
        containers:
          - name: app
            image: nginx:1.27
  restart.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: v
    spec:
      selector:
        matchLabels:
          app: v
      template:
        metadata:
          labels:
            app: v
        spec:
          restartPolicy: Never
          containers:
            - name: app
              image: nginx:1.27
  job.yaml: |
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: j
    spec:
      template:
        spec:
          containers:
            - name: app
              image: busybox:1.36
  nodeport.yaml: |
    apiVersion: v1
    kind: Service
    metadata:
      name: s
    spec:
      type: NodePort
      ports:
        - port: 80
          nodePort: 80
  clusterport.yaml: |
    apiVersion: v1
    kind: Service
    metadata:
      name: s
    spec:
      ports:
        - port: 80
          nodePort: 30080
  type.yaml: |
    apiVersion: v1
    kind: Service
    metadata:
      name: s
    spec:
      type: Nodeport
      ports:
        - port: 80
  matchlabels.yaml: |
    apiVersion: v1
    kind: Service
    metadata:
      name: s
    spec:
      selector:
        matchLabels:
          app: a
      ports:
        - port: 80
  twoports.yaml: |
    apiVersion: v1
    kind: Service
    metadata:
      name: s
    spec:
      ports:
        - port: 80
        - port: 443
  secret.yaml: |
    apiVersion: v1
    kind: Secret
    metadata:
      name: s
    data:
      password: hunter2!
  cm.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: s
    data:
      port: 80
  cmspec.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: s
    spec:
      data:
        a: b
  empty.yaml: ""
  quote.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: v
    spec:
      containers:
        - name: app
          image: "nginx:1.27
  cron.yaml: |
    apiVersion: batch/v1
    kind: CronJob
    metadata:
      name: c
    spec:
      schedule: */5 * * * *
  nbsp.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: v
    spec:
      containers:
        - name: app
          image: nginx:1.27
  pvc.yaml: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: c
    spec:
      accessModes: [ReadWriteOnce]
  ingress.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata:
      name: i
    spec:
      rules:
        - http:
            paths:
              - path: /
                backend:
                  service:
                    name: s
                    port:
                      number: 80
  fence.yaml: |
    ```yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: v
    spec:
      containers:
        - name: app
          image: nginx:1.27
    ```
  stale.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: hello
      resourceVersion: "1"
    spec:
      selector:
        matchLabels:
          app: hello
      template:
        metadata:
          labels:
            app: hello
        spec:
          containers:
            - name: app
              image: nginx:1.27
  run.sh: |
    echo hi
  manifests/site.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: site
    spec:
      containers:
        - name: app
          image: nginx:1.27
  chart/Chart.yaml: |
    apiVersion: v2
    name: site
    version: 0.1.0
  chart/values.yaml: |
    greeting: hi
  chart/templates/cm.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: {{ .Release.Name }}
    data:
      greeting: {{ .Values.greeting | quote }}
  broken/Chart.yaml: |
    apiVersion: v2
    name: broken
    version: 0.1.0
  broken/templates/cm.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: b
    data:
      tag: {{ .Values.image.tag }}
  b-metadata.yaml: |
    apiVersion: v1
    kind: Pod
    metdata:
      name: v
    spec:
      containers:
        - name: app
          image: nginx:1.27
  b-image.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: v
    spec:
      containers:
        - name: app
          imge: nginx:1.27
  b-replicas.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: v
    replicas: 3
    spec:
      selector:
        matchLabels:
          app: v
      template:
        metadata:
          labels:
            app: v
        spec:
          containers:
            - name: app
              image: nginx:1.27
  b-podreplicas.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: v
    spec:
      replicas: 3
      containers:
        - name: app
          image: nginx:1.27
  b-labels.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: v
    labels:
      app: a
    spec:
      containers:
        - name: app
          image: nginx:1.27
  b-labellist.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: v
      labels:
        - app: a
    spec:
      containers:
        - name: app
          image: nginx:1.27
  b-labeleq.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: v
      labels:
        app=a
    spec:
      containers:
        - name: app
          image: nginx:1.27
  b-volumes.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: v
    spec:
      containers:
        - name: app
          image: nginx:1.27
          volumes:
            - name: d
              emptyDir: {}
  b-mounts.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: v
    spec:
      containers:
        - name: app
          image: nginx:1.27
      volumeMounts:
        - name: d
          mountPath: /d
  b-ports.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: v
    spec:
      containers:
        - name: app
          image: nginx:1.27
          ports:
            - 80
  b-portmap.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: v
    spec:
      containers:
        - name: app
          image: nginx:1.27
          ports:
            - containerPort: 70000
  b-targetport.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: v
    spec:
      containers:
        - name: app
          image: nginx:1.27
          ports:
            - port: 80
  b-args.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: v
    spec:
      containers:
        - name: app
          image: nginx:1.27
          command: [sleep, 3600]
  b-limit.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: v
    spec:
      containers:
        - name: app
          image: nginx:1.27
          resources:
            memory: 128Mi
  b-noseparator.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: web
    spec:
      containers:
        - name: app
          image: nginx:1.27
    apiVersion: v1
    kind: Service
    metadata:
      name: s
    spec:
      ports:
        - port: 8a
  b-second.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: web
    spec:
      containers:
        - name: app
          image: nginx:1.27
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: s
    spec:
      ports:
        port: 80
  b-noports.yaml: |
    apiVersion: v1
    kind: Service
    metadata:
      name: s
    spec:
      selector:
        app: a
  b-protocol.yaml: |
    apiVersion: v1
    kind: Service
    metadata:
      name: s
    spec:
      ports:
        - port: 80
          protocol: HTTP
  b-nocontainers.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: v
    spec: {}
  b-nolabels.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: v
    spec:
      selector:
        matchLabels:
          app: v
      template:
        spec:
          containers:
            - name: app
              image: nginx:1.27
  b-negative.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: v
    spec:
      replicas: -1
      selector:
        matchLabels:
          app: v
      template:
        metadata:
          labels:
            app: v
        spec:
          containers:
            - name: app
              image: nginx:1.27
  b-existing.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: hello
    spec:
      replicas: "3"
      selector:
        matchLabels:
          app: hello
      template:
        metadata:
          labels:
            app: hello
        spec:
          containers:
            - name: app
              image: nginx:1.27
  b-existing2.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: hello
    spec:
      replica: 3
      selector:
        matchLabels:
          app: hello
      template:
        metadata:
          labels:
            app: hello
        spec:
          containers:
            - name: app
              image: nginx:1.27
  b-cronversion.yaml: |
    apiVersion: batch/v1beta1
    kind: CronJob
    metadata:
      name: c
  b-appv1.yaml: |
    apiVersion: app/v1
    kind: Deployment
    metadata:
      name: v
    spec:
      selector:
        matchLabels:
          app: v
      template:
        metadata:
          labels:
            app: v
        spec:
          containers:
            - name: app
              image: nginx:1.27
  b-upperv.yaml: |
    apiVersion: V1
    kind: Pod
    metadata:
      name: v
    spec:
      containers:
        - name: app
          image: nginx:1.27
  b-plural.yaml: |
    apiVersion: v1
    kind: Pods
    metadata:
      name: v
    spec:
      containers:
        - name: app
          image: nginx:1.27
  b-nameindent.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
    name: v
    spec:
      containers:
        - name: app
          image: nginx:1.27
  b-curly.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: v
    spec:
      containers:
        - name: app
          image: nginx:1.27
          command: [“sleep”, “3600”
  b-access.yaml: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: c
    spec:
      accessModes: [RWO]
      resources:
        requests:
          storage: 1Gi
  b-role.yaml: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata:
      name: r
    rules:
      - resources: [pods]
        verbs: [get]
  b-oldingress.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata:
      name: i
    spec:
      defaultBackend:
        serviceName: s
        servicePort: 80
  b-text.yaml: |
    hello world
  b-cname.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: v
    spec:
      containers:
        - name: My App
          image: nginx:1.27
  b-json.json: |
    {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"j"},}
  b-toleration.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: v
    spec:
      tolerations:
        - key: a
          operator: Exists
          value: b
      containers:
        - name: app
          image: nginx:1.27
  badvalues.yaml: |
    greeting: a
    	other: b
  a-ing.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata:
      name: old
    spec:
      rules:
        - http:
            paths:
              - path: /
                pathType: Prefix
                backend:
                  serviceName: hello
                  servicePort: 80
  a-rb.yaml: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata:
      name: rb
    subjects:
      - kind: ServiceAccount
        name: default
        apiGroup: rbac.authorization.k8s.io
    roleRef:
      kind: ClusterRole
      name: view
      apiGroup: rbac.authorization.k8s.io
  a-compose.yaml: |
    version: "3"
    services:
      web:
        image: nginx
  a-gen.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      generateName: gen-
    spec:
      containers:
        - name: app
          image: nginx:1.27
  c-recreate.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: rec
    spec:
      selector:
        matchLabels: {app: rec}
      strategy:
        type: Recreate
        rollingUpdate:
          maxSurge: 1
      template:
        metadata:
          labels: {app: rec}
        spec:
          containers:
            - name: a
              image: nginx:1.27
  c-pv.yaml: |
    apiVersion: v1
    kind: PersistentVolume
    metadata:
      name: pv1
    spec:
      capacity:
        storage: 1Gi
      accessModes: [ReadWriteOnce]
  c-cidr.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: np
    spec:
      podSelector: {}
      ingress:
        - from:
            - ipBlock:
                cidr: 10.0.0.1
  c-sec.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: sec
    spec:
      securityContext:
        capabilities:
          add: [NET_ADMIN]
      containers:
        - name: a
          image: nginx:1.27
  c-dots.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: dots
    spec:
      ...
      containers:
        - name: a
          image: nginx:1.27
  c-list.yaml: |
    - apiVersion: v1
      kind: ConfigMap
      metadata:
        name: l
  c-space.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: space
    spec:
      containers:
        - name: a
          image: nginx: 1.27
  c-path.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata:
      name: p
    spec:
      rules:
        - host: http://shop.example
          http:
            paths:
              - path: /
                pathType: Prefix
                backend: {service: {name: hello, port: {number: 80}}}
  kust/kustomization.yaml: |
    resources:
      - deploy.yml
  kust/deploy.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: k
  d-aff.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: aff
    spec:
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions:
                  - key: disk
                    operator: Equals
                    values: [ssd]
      containers:
        - name: a
          image: nginx:1.27
  d-comment.yaml: |
    // my config
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: c
  d-block.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: c
    data:
      index.html: |
      <h1>Hello</h1>
  d-tls.yaml: |
    apiVersion: v1
    kind: Secret
    metadata:
      name: t
    type: kubernetes.io/tls
    stringData:
      cert: a
      key: b
  d-ds.yaml: |
    apiVersion: apps/v1
    kind: DaemonSet
    metadata:
      name: ds
    spec:
      replicas: 2
      selector:
        matchLabels: {app: ds}
      template:
        metadata:
          labels: {app: ds}
        spec:
          containers:
            - name: a
              image: nginx:1.27
  d-var.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: ${NAME}
  e-env.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: e2
    spec:
      containers:
        - name: a
          image: nginx:1.27
          env:
            - MODE=test
  e-sep.yaml: |
    apiVersion: v1
    kind: Namespace
    metadata:
      name: shop
    --
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: e7
  e-cmd.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: e8
    spec:
      containers:
        - name: a
          image: busybox:1.36
          command: ["sh", "-c" "sleep 1"]
  e-rules.yaml: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata:
      name: e10
    rules:
      - resources: [pods]
        verbs: [get]
  k2/kustomization.yaml: |
    resource:
      - a.yaml
  f-dry.yaml: |
    deployment.apps/shop created (dry run)
  f-sub.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: f1
    spec:
      replica: 2
      selector:
        matchLabels: {app: f1}
      template:
        metadata:
          labels: {app: f1}
        spec:
          containers:
            - name: a
              image: nginx:1.27
  f-ind.yaml: |
    apiVersion: v1
    kind: Service
    metadata:
      name: f2
    spec:
      ports:
      - port: 80
      targetPort: 80
  f-pull.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: f3
    spec:
      containers:
        - name: a
          image: nginx:1.27
          imagePullPolicy: always
  f-cpu.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: f4
    spec:
      containers:
        - name: a
          image: nginx:1.27
          resources:
            request:
              cpu: 1
  f-ver.yaml: |
    apiVersion: v1
    kind: Ingress
    metadata:
      name: f5
  f-user.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: f6
    spec:
      securityContext:
        runAsUser: nginx
      containers:
        - name: a
          image: nginx:1.27
  alias.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: fam
    spec:
      containers:
        - name: app
          image: *nginx
  escape.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: fam
    spec:
      containers:
        - name: app
          image: nginx:1.27
          args: ["grep \d"]
  at.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: fam
    spec:
      containers:
        - name: app
          image: nginx:1.27
          workingDir: @home
  bracket.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: fam
    spec:
      containers:
        - name: app
          image: nginx:1.27
          args: [a, b
  merge.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: fam
    spec:
      containers:
        - name: app
          image: nginx:1.27
          <<: defaults
  control.yaml: "apiVersion: v1\nkind: Pod\nmetadata:\n  name: fam\nspec:\n  containers:\n    - name: a\u001bpp\n      image: nginx:1.27\n"
  tag.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: fam
    spec:
      containers:
        - name: app
          image: nginx:1.27
      priority: !!int high
  nullkey.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: fam
    spec:
      containers:
        - name: app
          image: nginx:1.27
          null: x
  block.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: fam
    spec:
      containers:
        - name: app
          image: nginx:1.27
          workingDir: > /tmp
  apiver.yaml: |
    apiVersion: core/v1/pod
    kind: Pod
    metadata:
      name: fam
    spec:
      containers:
        - name: app
          image: nginx:1.27
  bad.json: |
    {"apiVersion": "v1",
    "kind": "Pod",}
  time.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: fam
      creationTimestamp: today
    spec:
      containers:
        - name: app
          image: nginx:1.27
  flowtypo.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: fam
      annotations:
        note: “draft”
    spec:
      containers:
        - name: app
          image: nginx:1.27
          imagePullPolcy: Always
  argtypo.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: fam
    spec:
      containers:
        - name: app
          image: nginx:1.27
          args:
            - redis:6379
          imagePullPolcy: Always
  rv.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: fam
      resourceVersion: "5"
    spec:
      containers:
        - name: app
          image: nginx:1.27
  nodep/Chart.yaml: |
    apiVersion: v2
    name: nodep
    version: 1.0.0
    dependencies:
      - { name: db, version: 1.0.0 }
  noversion/Chart.yaml: |
    apiVersion: v2
    name: noversion
  kubectl-edit-4006192186.yaml: |
    # Please edit the object below. Lines beginning with a '#' will be ignored,
    # and an empty file will abort the edit. If an error occurs while saving this file will be
    # reopened with the relevant failures.
    #
    # deployments.apps "hello" was not valid:
    # * patch: Invalid value: "map[spec:map[template:map[spec:map[]]]]": cannot restore slice from string
    #
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations:
        deployment.kubernetes.io/revision: "1"
      creationTimestamp: "2026-12-26T15:46:19Z"
      generation: 1
      labels:
        app: hello
      name: hello
      namespace: default
      resourceVersion: "7243"
      uid: d2ab4c3a-c9fc-4cd8-8e5b-96f1c3a8c8be
    spec:
      progressDeadlineSeconds: 600
      replicas: 2
      revisionHistoryLimit: 10
      selector:
        matchLabels:
          app: hello
      strategy:
        rollingUpdate:
          maxSurge: 25%
          maxUnavailable: 25%
        type: RollingUpdate
      template:
        metadata:
          labels:
            app: hello
        spec:
          containers:
          - image: nginx:1.27
            imagePullPolicy: IfNotPresent
            name: nginx
            env: A=b
            resources: {}
            terminationMessagePath: /dev/termination-log
            terminationMessagePolicy: File
          dnsPolicy: ClusterFirst
          restartPolicy: Always
          schedulerName: default-scheduler
          securityContext: {}
          terminationGracePeriodSeconds: 30
    status:
      availableReplicas: 2
      conditions:
      - lastTransitionTime: "2026-12-26T15:46:19Z"
        lastUpdateTime: "2026-12-26T15:46:19Z"
        message: Deployment has minimum availability.
        reason: MinimumReplicasAvailable
        status: "True"
        type: Available
      - lastTransitionTime: "2026-12-26T15:46:19Z"
        lastUpdateTime: "2026-12-26T15:46:19Z"
        message: ReplicaSet "hello-54f9b65d48" has successfully progressed.
        reason: NewReplicaSetAvailable
        status: "True"
        type: Progressing
      observedGeneration: 1
      readyReplicas: 2
      replicas: 2
      terminatingReplicas: 0
      updatedReplicas: 2
  kubectl-edit-1839839693.yaml: |
    # Please edit the object below. Lines beginning with a '#' will be ignored,
    # and an empty file will abort the edit. If an error occurs while saving this file will be
    # reopened with the relevant failures.
    #
    # deployments.apps "hello" was not valid:
    # * spec.replicas: Invalid value: -1: must be greater than or equal to 0
    #
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations:
        deployment.kubernetes.io/revision: "1"
      creationTimestamp: "2026-12-26T15:46:19Z"
      generation: 1
      labels:
        app: hello
      name: hello
      namespace: default
      resourceVersion: "7243"
      uid: d2ab4c3a-c9fc-4cd8-8e5b-96f1c3a8c8be
    spec:
      progressDeadlineSeconds: 600
      replicas: -1
      revisionHistoryLimit: 10
      selector:
        matchLabels:
          app: hello
      strategy:
        rollingUpdate:
          maxSurge: 25%
          maxUnavailable: 25%
        type: RollingUpdate
      template:
        metadata:
          labels:
            app: hello
        spec:
          containers:
          - image: nginx:1.27
            imagePullPolicy: IfNotPresent
            name: nginx
            resources: {}
            terminationMessagePath: /dev/termination-log
            terminationMessagePolicy: File
          dnsPolicy: ClusterFirst
          restartPolicy: Always
          schedulerName: default-scheduler
          securityContext: {}
          terminationGracePeriodSeconds: 30
    status:
      availableReplicas: 2
      conditions:
      - lastTransitionTime: "2026-12-26T15:46:19Z"
        lastUpdateTime: "2026-12-26T15:46:19Z"
        message: Deployment has minimum availability.
        reason: MinimumReplicasAvailable
        status: "True"
        type: Available
      - lastTransitionTime: "2026-12-26T15:46:19Z"
        lastUpdateTime: "2026-12-26T15:46:19Z"
        message: ReplicaSet "hello-54f9b65d48" has successfully progressed.
        reason: NewReplicaSetAvailable
        status: "True"
        type: Progressing
      observedGeneration: 1
      readyReplicas: 2
      replicas: -1
      terminatingReplicas: 0
      updatedReplicas: 2
  nocolon.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name solo
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
  emptyname.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name:
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
  nospecline.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: solo
      containers:
        - name: nginx
          image: nginx:1.27
  fraction.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      labels:
        app: shop
      name: shop
    spec:
      replicas: 2.5
      selector:
        matchLabels:
          app: shop
      strategy: {}
      template:
        metadata:
          labels:
            app: shop
        spec:
          containers:
          - image: nginx:1.27
            name: nginx
            resources: {}
    status: {}
  deep-replicas.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      labels:
        app: shop
      name: shop
    spec:
       replicas: 1
      selector:
        matchLabels:
          app: shop
      strategy: {}
      template:
        metadata:
          labels:
            app: shop
        spec:
          containers:
          - image: nginx:1.27
            name: nginx
            resources: {}
    status: {}
  flat-replicas.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      labels:
        app: shop
      name: shop
    spec:
    replicas: 1
      selector:
        matchLabels:
          app: shop
      strategy: {}
      template:
        metadata:
          labels:
            app: shop
        spec:
          containers:
          - image: nginx:1.27
            name: nginx
            resources: {}
    status: {}
  flat-label.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      labels:
        app: shop
      name: shop
    spec:
      replicas: 1
      selector:
        matchLabels:
        app: shop
      strategy: {}
      template:
        metadata:
          labels:
            app: shop
        spec:
          containers:
          - image: nginx:1.27
            name: nginx
            resources: {}
    status: {}
  core-version.yaml: |
    apiVersion: v1
    kind: Deployment
    metadata:
      labels:
        app: shop
      name: shop
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: shop
      strategy: {}
      template:
        metadata:
          labels:
            app: shop
        spec:
          containers:
          - image: nginx:1.27
            name: nginx
            resources: {}
    status: {}
  kubectl-edit-1882516888.yaml: |
    # Please edit the object below. Lines beginning with a '#' will be ignored,
    # and an empty file will abort the edit. If an error occurs while saving this file will be
    # reopened with the relevant failures.
    #
    # deployments.apps "hello" was not valid:
    # * <nil>: Invalid value: "The edited file failed validation": yaml: line 10: mapping values are not allowed in this context
    #
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations:
        deployment.kubernetes.io/revision: "1"
      creationTimestamp: "2026-12-26T17:10:39Z"
      generation: 1
      labels:
      tier: front
        app: hello
      name: hello
      namespace: default
      resourceVersion: "3699"
      uid: 3a76ae70-fbda-43de-b63b-94bd7c504597
    spec:
      progressDeadlineSeconds: 600
      replicas: 2
      revisionHistoryLimit: 10
      selector:
        matchLabels:
          app: hello
      strategy:
        rollingUpdate:
          maxSurge: 25%
          maxUnavailable: 25%
        type: RollingUpdate
      template:
        metadata:
          labels:
            app: hello
        spec:
          containers:
          - image: nginx:1.27
            imagePullPolicy: IfNotPresent
            name: nginx
            resources: {}
            terminationMessagePath: /dev/termination-log
            terminationMessagePolicy: File
          dnsPolicy: ClusterFirst
          restartPolicy: Always
          schedulerName: default-scheduler
          securityContext: {}
          terminationGracePeriodSeconds: 30
    status:
      availableReplicas: 2
      conditions:
      - lastTransitionTime: "2026-12-26T17:10:40Z"
        lastUpdateTime: "2026-12-26T17:10:40Z"
        message: Deployment has minimum availability.
        reason: MinimumReplicasAvailable
        status: "True"
        type: Available
      - lastTransitionTime: "2026-12-26T17:10:39Z"
        lastUpdateTime: "2026-12-26T17:10:40Z"
        message: ReplicaSet "hello-54f9b65d48" has successfully progressed.
        reason: NewReplicaSetAvailable
        status: "True"
        type: Progressing
      observedGeneration: 1
      readyReplicas: 2
      replicas: 2
      terminatingReplicas: 0
      updatedReplicas: 2
  kubectl-edit-3314383184.yaml: |
    # Please edit the object below. Lines beginning with a '#' will be ignored,
    # and an empty file will abort the edit. If an error occurs while saving this file will be
    # reopened with the relevant failures.
    #
    # deployments.apps "hello" was not valid:
    # * patch: Invalid value: "map[metadata:map[tier:front]]": strict decoding error: unknown field "metadata.tier"
    #
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations:
        deployment.kubernetes.io/revision: "1"
      creationTimestamp: "2026-12-26T17:10:39Z"
      generation: 1
      labels:
        app: hello
      tier: front
      name: hello
      namespace: default
      resourceVersion: "3699"
      uid: 3a76ae70-fbda-43de-b63b-94bd7c504597
    spec:
      progressDeadlineSeconds: 600
      replicas: 2
      revisionHistoryLimit: 10
      selector:
        matchLabels:
          app: hello
      strategy:
        rollingUpdate:
          maxSurge: 25%
          maxUnavailable: 25%
        type: RollingUpdate
      template:
        metadata:
          labels:
            app: hello
        spec:
          containers:
          - image: nginx:1.27
            imagePullPolicy: IfNotPresent
            name: nginx
            resources: {}
            terminationMessagePath: /dev/termination-log
            terminationMessagePolicy: File
          dnsPolicy: ClusterFirst
          restartPolicy: Always
          schedulerName: default-scheduler
          securityContext: {}
          terminationGracePeriodSeconds: 30
    status:
      availableReplicas: 2
      conditions:
      - lastTransitionTime: "2026-12-26T17:10:40Z"
        lastUpdateTime: "2026-12-26T17:10:40Z"
        message: Deployment has minimum availability.
        reason: MinimumReplicasAvailable
        status: "True"
        type: Available
      - lastTransitionTime: "2026-12-26T17:10:39Z"
        lastUpdateTime: "2026-12-26T17:10:40Z"
        message: ReplicaSet "hello-54f9b65d48" has successfully progressed.
        reason: NewReplicaSetAvailable
        status: "True"
        type: Progressing
      observedGeneration: 1
      readyReplicas: 2
      replicas: 2
      terminatingReplicas: 0
      updatedReplicas: 2
  kubectl-edit-3945296950.yaml: |
    # Please edit the object below. Lines beginning with a '#' will be ignored,
    # and an empty file will abort the edit. If an error occurs while saving this file will be
    # reopened with the relevant failures.
    #
    # deployments.apps "mailer" was not valid:
    # * <nil>: Invalid value: "The edited file failed validation": yaml: line 44: could not find expected ':'
    #
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations:
        deployment.kubernetes.io/revision: "1"
        kubectl.kubernetes.io/last-applied-configuration: |
          {"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{},"name":"mailer","namespace":"default"},"spec":{"selector":{"matchLabels":{"app":"mailer"}},"template":{"metadata":{"labels":{"app":"mailer"}},"spec":{"containers":[{"command":["sh","-c","echo \"heartbeat: ok\"; exec sleep 365d"],"image":"busybox:1.36","name":"heartbeat"},{"args":["--queue=outbox"],"command":["sh","-c","if [ \"$1\" != \"--queue=outgoing\" ]; then\n  echo \"sender: bad argument $1; known queues: outgoing\" \u003e\u00262\n  exit 2\nfi\necho \"sender: waiting for mail\"\nexec sleep 365d\n","sender"],"image":"busybox:1.36","name":"sender"}],"terminationGracePeriodSeconds":1}}}}
      creationTimestamp: "2026-12-26T17:10:57Z"
      generation: 1
      name: mailer
      namespace: default
      resourceVersion: "4168"
      uid: 8a4fdd88-15b6-45c5-ab13-d2e8e51869bd
    spec:
      progressDeadlineSeconds: 600
      replicas: 1
      revisionHistoryLimit: 10
      selector:
        matchLabels:
          app: mailer
      strategy:
        rollingUpdate:
          maxSurge: 25%
          maxUnavailable: 25%
        type: RollingUpdate
      template:
        metadata:
          labels:
            app: mailer
        spec:
          containers:
          - command:
            - sh
            - -c
            - 'echo "heartbeat: ok"; exec sleep 365d'
            image: busybox:1.36
            imagePullPolicy: IfNotPresent
            name: heartbeat
            resources: {}
            terminationMessagePath: /dev/termination-log
            terminationMessagePolicy: File
          - args:
            --queue=outgoing
            command:
            - sh
            - -c
            - |
              if [ "$1" != "--queue=outgoing" ]; then
                echo "sender: bad argument $1; known queues: outgoing" >&2
                exit 2
              fi
              echo "sender: waiting for mail"
              exec sleep 365d
            - sender
            image: busybox:1.36
            imagePullPolicy: IfNotPresent
            name: sender
            resources: {}
            terminationMessagePath: /dev/termination-log
            terminationMessagePolicy: File
          dnsPolicy: ClusterFirst
          restartPolicy: Always
          schedulerName: default-scheduler
          securityContext: {}
          terminationGracePeriodSeconds: 1
    status:
      conditions:
      - lastTransitionTime: "2026-12-26T17:10:57Z"
        lastUpdateTime: "2026-12-26T17:10:57Z"
        message: ReplicaSet "mailer-84865759ff" has successfully progressed.
        reason: NewReplicaSetAvailable
        status: "True"
        type: Progressing
      - lastTransitionTime: "2026-12-26T17:11:07Z"
        lastUpdateTime: "2026-12-26T17:11:07Z"
        message: Deployment does not have minimum availability.
        reason: MinimumReplicasUnavailable
        status: "False"
        type: Available
      observedGeneration: 1
      replicas: 1
      terminatingReplicas: 0
      unavailableReplicas: 1
      updatedReplicas: 1
  hello.txt: a note
  level-label.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: level
      labels:
        app: web
      tier: front
    spec:
      containers:
      - name: app
        image: nginx:1.27
  empty-labels.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: level
      labels:
      tier: front
    spec:
      containers:
      - name: app
        image: nginx:1.27
  lost-dash.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: dash
    spec:
      containers:
      - name: app
        args:
        - --verbose
        --queue=outgoing
        image: nginx:1.27
  astray.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: astray
    spec:
      template:
        spec:
          minReadySecond: 5
  two-values.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: twice
    spec:
      replicas: 2
      replicas: 1
  relabelled.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: hello
    spec:
      selector:
        matchLabels:
          app: hello
      template:
        metadata:
          labels:
            tier: front
commands:
  - command: kubctl get pods
    exitCode: 127
    output: "bash: kubctl: command not found"
  - command: Kubectl get pods
    exitCode: 127
    output: "bash: Kubectl: command not found"
  - command: kube ctl get pods
    exitCode: 127
    output: "bash: kube: command not found"
  - command: kubectlget pods
    exitCode: 127
    output: "bash: kubectlget: command not found"
  - command: get pods
    exitCode: 127
    output: "bash: get: command not found"
  - command: $ kubectl get pods
    exitCode: 127
    output: "bash: $: command not found"
  - command: "% kubectl get pods"
    exitCode: 1
    output: "bash: fg: no job control"
  - command: kubectl kubectl get pods
    exitCode: 1
    output: 'error: unknown command "kubectl" for "kubectl"'
  - command: hlem list
    exitCode: 127
    output: "bash: hlem: command not found"
  - command: cls
    exitCode: 127
    output: "bash: cls: command not found"
  - command: "apiVersion: v1"
    exitCode: 127
    output: "bash: apiVersion:: command not found"
  - command: pod.yaml
    exitCode: 127
    output: "bash: pod.yaml: command not found"
  - command: ./pod.yaml
    exitCode: 126
    output: "bash: ./pod.yaml: Permission denied"
  - command: ./run.sh
    exitCode: 126
    output: "bash: ./run.sh: Permission denied"
  - command: cd manifest
    exitCode: 1
    output: "bash: cd: manifest: No such file or directory"
  - command: cd pod.yaml
    exitCode: 1
    output: "bash: cd: pod.yaml: Not a directory"
  - command: cat pod.yml
    exitCode: 1
    output: "cat: pod.yml: No such file or directory"
  - command: cd..
    exitCode: 127
    output: "bash: cd..: command not found"
  - command: kubectl get pods | gerp web
    exitCode: 127
    output: "bash: gerp: command not found"
  - command: kubectl describe pod <pod-name>
    exitCode: 2
    output: |-
      bash: -c: syntax error near unexpected token `newline'
      bash: -c: `kubectl describe pod <pod-name>'
  - command: kubectl logs <pod> -n shop
    exitCode: 1
    output: "bash: pod: No such file or directory"
  - command: kubectl describe pod NAME
    exitCode: 1
    output: 'Error from server (NotFound): pods "NAME" not found'
  - command: kubectl logs POD_NAME
    exitCode: 1
    output: 'error: error from server (NotFound): pods "POD_NAME" not found in namespace "default"'
  - command: kubectl logs $POD
    exitCode: 1
    output: |-
      error: expected 'logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]'.
      POD or TYPE/NAME is a required argument for the logs command
      See 'kubectl logs -h' for help and examples
  - command: kubectl get pods -n $NS
    exitCode: 1
    output: |-
      error: flag needs an argument: 'n' in -n
      See 'kubectl get --help' for usage.
  - command: kubectl get pod "web
    exitCode: 2
    output: "bash: -c: unexpected EOF while looking for matching `\"'"
  - command: kubectl get pods –n shop
    exitCode: 1
    output: |-
      Error from server (NotFound): pods "–n" not found
      Error from server (NotFound): pods "shop" not found
  - command: kubectl get pods —all-namespaces
    exitCode: 1
    output: 'Error from server (NotFound): pods "—all-namespaces" not found'
  - command: kubectl run x --image=“nginx” --labels=“a=b”
    exitCode: 1
    output: 'error: Invalid image name "“nginx”": invalid reference format'
  - command: kubectl get pods -l ‘app=hello’
    exitCode: 1
    output: "Error from server (BadRequest): Unable to find \"/v1, Resource=pods\" that match label selector \"‘app=hello’\", field selector \"\": unable to parse requirement: [<nil>: Invalid value: \"‘app\": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]'), values[0][‘app]: Invalid value: \"hello’\": a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyValue',  or 'my_value',  or '12345', regex used for validation is '(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?')]"
  - command: "kubectl\u3000get pods"
    exitCode: 127
    output: "bash: kubectl\u3000get: command not found"
  - command: "kubectl get\u3000pods"
    exitCode: 1
    output: 'error: unknown command "get\u3000pods" for "kubectl"'
  - command: "\u3000kubectl get pods"
    exitCode: 127
    output: "bash: \u3000kubectl: command not found"
  - command: "kubectl\u2009get pods"
    exitCode: 127
    output: "bash: kubectl\u2009get: command not found"
  - command: ｋｕｂｅｃｔｌ get pods
    exitCode: 127
    output: 'bash: ｋｕｂｅｃｔｌ: command not found'
  - command: kubectl get pods ーA
    exitCode: 1
    output: 'Error from server (NotFound): pods "ーA" not found'
  - command: kubectl get pods \ -o wide
    exitCode: 1
    output: |-
      Error from server (NotFound): pods " -o" not found
      Error from server (NotFound): pods "wide" not found
  - command: kubectl get pods -l env in (a,b)
    exitCode: 2
    output: |-
      bash: -c: syntax error near unexpected token `('
      bash: -c: `kubectl get pods -l env in (a,b)'
  - command: export NS = shop
    exitCode: 1
    output: "bash: export: `=': not a valid identifier"
  - command: NS = shop
    exitCode: 127
    output: "bash: NS: command not found"
  - command: kubectl gte pods
    exitCode: 1
    output: |-
      error: unknown command "gte" for "kubectl"

      Did you mean this?
      	get
  - command: kubectl list pods
    exitCode: 1
    output: |-
      error: unknown command "list" for "kubectl"

      Did you mean this?
      	get
      	wait
  - command: kubectl show pods
    exitCode: 1
    output: 'error: unknown command "show" for "kubectl"'
  - command: kubectl remove pod web
    exitCode: 1
    output: 'error: unknown command "remove" for "kubectl"'
  - command: kubectl log web
    exitCode: 1
    output: |-
      error: unknown command "log" for "kubectl"

      Did you mean this?
      	top
      	logs
  - command: kubectl pods
    exitCode: 1
    output: |-
      error: unknown command "pods" for "kubectl"

      Did you mean this?
      	logs
  - command: kubectl pods get
    exitCode: 1
    output: |-
      error: unknown command "pods" for "kubectl"

      Did you mean this?
      	logs
  - command: kubectl Get pods
    exitCode: 1
    output: |-
      error: unknown command "Get" for "kubectl"

      Did you mean this?
      	set
      	get
  - command: kubectl restart deployment hello
    exitCode: 1
    output: 'error: unknown command "restart" for "kubectl"'
  - command: kubectl ps
    exitCode: 1
    output: |-
      error: unknown command "ps" for "kubectl"

      Did you mean this?
      	get
      	cp
      	wait
  - command: kubectl get
    exitCode: 1
    output: |-
      You must specify the type of resource to get. Use "kubectl api-resources" for a complete list of supported resources.

      error: Required resource not specified.
      Use "kubectl explain <resource>" for a detailed description of that resource (e.g. kubectl explain pods).
      See 'kubectl get -h' for help and examples
  - command: kubectl get pdos
    exitCode: 1
    output: "error: the server doesn't have a resource type \"pdos\""
  - command: kubectl get hello
    exitCode: 1
    output: "error: the server doesn't have a resource type \"hello\""
  - command: kubectl get web
    exitCode: 1
    output: "error: the server doesn't have a resource type \"web\""
  - command: kubectl describe web
    exitCode: 1
    output: "error: the server doesn't have a resource type \"web\""
  - command: kubectl delete hello
    exitCode: 1
    output: "error: the server doesn't have a resource type \"hello\""
  - command: kubectl get containers
    exitCode: 1
    output: "error: the server doesn't have a resource type \"containers\""
  - command: kubectl get logs web
    exitCode: 1
    output: "error: the server doesn't have a resource type \"logs\""
  - command: kubectl get contexts
    exitCode: 1
    output: "error: the server doesn't have a resource type \"contexts\""
  - command: kubectl get pods, svc
    exitCode: 1
    output: "error: arguments in resource/name form must have a single resource and name"
  - command: kubectl get pods services
    exitCode: 1
    output: 'Error from server (NotFound): pods "services" not found'
  - command: kubectl get pod pod/web
    exitCode: 1
    output: "error: there is no need to specify a resource type as a separate argument when passing arguments in resource/name form (e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'"
  - command: kubectl get pods all
    exitCode: 1
    output: 'Error from server (NotFound): pods "all" not found'
  - command: kubectl get pods wide
    exitCode: 1
    output: 'Error from server (NotFound): pods "wide" not found'
  - command: kubectl get pods o wide
    exitCode: 1
    output: |-
      Error from server (NotFound): pods "o" not found
      Error from server (NotFound): pods "wide" not found
  - command: kubectl get pods - o wide
    exitCode: 1
    output: |-
      Error from server (NotFound): pods "-" not found
      Error from server (NotFound): pods "o" not found
      Error from server (NotFound): pods "wide" not found
  - command: kubectl get pods -- all-namespaces
    exitCode: 1
    output: 'Error from server (NotFound): pods "all-namespaces" not found'
  - command: kubectl get pods --all-namespace
    exitCode: 1
    output: |-
      error: unknown flag: --all-namespace
      See 'kubectl get --help' for usage.
  - command: kubectl get pods --all
    exitCode: 1
    output: |-
      error: unknown flag: --all
      See 'kubectl get --help' for usage.
  - command: kubectl get pods -a
    exitCode: 1
    output: |-
      error: unknown shorthand flag: 'a' in -a
      See 'kubectl get --help' for usage.
  - command: kubectl get pods -all-namespaces
    exitCode: 1
    output: |-
      error: unknown shorthand flag: 'a' in -all-namespaces
      See 'kubectl get --help' for usage.
  - command: kubectl get pods -N shop
    exitCode: 1
    output: |-
      error: unknown shorthand flag: 'N' in -N
      See 'kubectl get --help' for usage.
  - command: kubectl get pods --namspace shop
    exitCode: 1
    output: |-
      error: unknown flag: --namspace
      See 'kubectl get --help' for usage.
  - command: kubectl get pods --wide
    exitCode: 1
    output: |-
      error: unknown flag: --wide
      See 'kubectl get --help' for usage.
  - command: kubectl get pods --label app=hello
    exitCode: 1
    output: |-
      error: unknown flag: --label
      See 'kubectl get --help' for usage.
  - command: kubectl get pods -o
    exitCode: 1
    output: |-
      error: flag needs an argument: 'o' in -o
      See 'kubectl get --help' for usage.
  - command: kubectl get pods -o yml
    exitCode: 1
    output: 'error: unable to match a printer suitable for the output format "yml", allowed formats are: custom-columns,custom-columns-file,go-template,go-template-file,json,jsonpath,jsonpath-as-json,jsonpath-file,kyaml,name,template,templatefile,wide,yaml'
  - command: kubectl get pods -o wdie
    exitCode: 1
    output: 'error: unable to match a printer suitable for the output format "wdie", allowed formats are: custom-columns,custom-columns-file,go-template,go-template-file,json,jsonpath,jsonpath-as-json,jsonpath-file,kyaml,name,template,templatefile,wide,yaml'
  - command: kubectl get pods -n
    exitCode: 1
    output: |-
      error: flag needs an argument: 'n' in -n
      See 'kubectl get --help' for usage.
  - command: kubectl get pod web -A
    exitCode: 1
    output: "error: a resource cannot be retrieved by name across all namespaces"
  - command: kubectl get pods web -l app=hello
    exitCode: 1
    output: "error: name cannot be provided when a selector is specified"
  - command: kubectl get pods app=hello
    exitCode: 1
    output: 'Error from server (NotFound): pods "app=hello" not found'
  - command: kubectl get pods -l team=sales, env=test
    exitCode: 1
    output: "error: name cannot be provided when a selector is specified"
  - command: kubectl get pods -l app:hello
    exitCode: 1
    output: "Error from server (BadRequest): Unable to find \"/v1, Resource=pods\" that match label selector \"app:hello\", field selector \"\": unable to parse requirement: <nil>: Invalid value: \"app:hello\": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
  - command: kubectl get pods --field-selector app=hello
    exitCode: 1
    output: 'Error from server (BadRequest): Unable to find "/v1, Resource=pods" that match label selector "", field selector "app=hello": field label not supported: app'
  - command: kubectl get pods --field-selector status=Running
    exitCode: 1
    output: 'Error from server (BadRequest): Unable to find "/v1, Resource=pods" that match label selector "", field selector "status=Running": field label not supported: status'
  - command: kubectl get pods -o jsonpath='{.items[0].metadata.name'
    exitCode: 1
    output: "error: error parsing jsonpath {.items[0].metadata.name, unclosed action"
  - command: kubectl get pods -o jsonpath={range .items[*]}{.metadata.name}{end}
    exitCode: 1
    output: 'Error from server (NotFound): pods ".items[*]}{.metadata.name}{end}" not found'
  - command: kubectl get pods -l app=none -o jsonpath='{.items[0].metadata.name}'
    exitCode: 1
    output: |-
      error: error executing jsonpath "{.items[0].metadata.name}": Error executing template: array index out of bounds: index 0, length 0. Printing more information for debugging the template:
      	template was:
      		{.items[0].metadata.name}
      	object given to jsonpath engine was:
      		map[string]interface {}{"apiVersion":"v1", "items":[]interface {}{}, "kind":"List", "metadata":map[string]interface {}{"resourceVersion":""}}
  - command: kubectl get pods -o custom-columns=.metadata.name
    exitCode: 1
    output: "error: unexpected custom-columns spec: .metadata.name, expected <header>:<json-path-expr>"
  - command: kubectl get pods -o jsonpath
    exitCode: 1
    output: "error: template format specified but no template given"
  - command: kubectl get pods --context kind-kind
    exitCode: 1
    output: "Error in configuration: context was not found for specified context: kind-kind"
  - command: kubectl get pods --kubeconfig jane.conf
    exitCode: 1
    output: "error: stat jane.conf: no such file or directory"
  - command: kubectl config use-context prod
    exitCode: 1
    output: 'error: no context exists with the name: "prod"'
  - command: kubectl config set-context --namespace=shop
    exitCode: 1
    output: "error: you must specify a non-empty context name or --current"
  - command: kubectl config get-context
    exitCode: 1
    output: |-
      error: unknown command "get-context"
      See 'kubectl config -h' for help and examples
  - command: kubectl get deployment cart
    exitCode: 1
    output: 'Error from server (NotFound): deployments.apps "cart" not found'
  - command: kubectl get deployment hello -n shop
    exitCode: 1
    output: 'Error from server (NotFound): deployments.apps "hello" not found'
  - command: kubectl get deployment cart -n shpo
    exitCode: 1
    output: 'Error from server (NotFound): namespaces "shpo" not found'
  - command: kubectl get deployment helo
    exitCode: 1
    output: 'Error from server (NotFound): deployments.apps "helo" not found'
  - command: kubectl get deployment web
    exitCode: 1
    output: 'Error from server (NotFound): deployments.apps "web" not found'
  - command: kubectl get pod Web
    exitCode: 1
    output: 'Error from server (NotFound): pods "Web" not found'
  - command: kubectl get svc web
    exitCode: 1
    output: 'Error from server (NotFound): services "web" not found'
  - command: kubectl get node worker1
    exitCode: 1
    output: 'Error from server (NotFound): nodes "worker1" not found'
  - command: kubectl get pod nothing
    exitCode: 1
    output: 'Error from server (NotFound): pods "nothing" not found'
  - command: kubectl delete pod hello
    exitCode: 1
    output: 'Error from server (NotFound): pods "hello" not found'
  - command: kubectl delete pod hello-11111aaaaa-zzzzz
    exitCode: 1
    output: 'Error from server (NotFound): pods "hello-11111aaaaa-zzzzz" not found'
  - command: kubectl delete pods
    exitCode: 1
    output: "error: resource(s) were provided, but no name was specified"
  - command: kubectl delete pod.yaml
    exitCode: 1
    output: "error: the server doesn't have a resource type \"pod\""
  - command: kubectl delete -f manifests/site.yaml
    exitCode: 1
    output: 'Error from server (NotFound): error when deleting "manifests/site.yaml": pods "site" not found'
  - command: kubectl describe pod cart
    exitCode: 1
    output: 'Error from server (NotFound): pods "cart" not found'
  - command: kubectl describe
    exitCode: 1
    output: 'error: You must specify the type of resource to describe. Use "kubectl api-resources" for a complete list of supported resources.'
  - command: kubectl logs
    exitCode: 1
    output: |-
      error: expected 'logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]'.
      POD or TYPE/NAME is a required argument for the logs command
      See 'kubectl logs -h' for help and examples
  - command: kubectl logs hello
    exitCode: 1
    output: 'error: error from server (NotFound): pods "hello" not found in namespace "default"'
  - command: kubectl logs cart
    exitCode: 1
    output: 'error: error from server (NotFound): pods "cart" not found in namespace "default"'
  - command: kubectl logs pod web
    exitCode: 1
    output: 'error: error from server (NotFound): pods "pod" not found in namespace "default"'
  - command: kubectl logs deployment hello
    exitCode: 1
    output: 'error: error from server (NotFound): pods "deployment" not found in namespace "default"'
  - command: kubectl logs two -c sid
    exitCode: 1
    output: "error: container sid is not valid for pod two"
  - command: kubectl logs web --previous
    exitCode: 1
    output: 'Error from server (BadRequest): previous terminated container "app" in pod "web" not found'
  - command: kubectl logs badimage
    exitCode: 1
    output: 'Error from server (BadRequest): container "badimage" in pod "badimage" is waiting to start: trying and failing to pull image'
  - command: kubectl get pod web; kubectl logs badimage
    exitCode: 1
    output: 'Error from server (BadRequest): container "badimage" in pod "badimage" is waiting to start: trying and failing to pull image'
  - command: kubectl logs configmap/settings
    exitCode: 1
    output: "error: cannot get the logs from *v1.ConfigMap: selector for *v1.ConfigMap not implemented"
  - command: kubectl logs web --tail=ten
    exitCode: 1
    output: |-
      error: invalid argument "ten" for "--tail" flag: strconv.ParseInt: parsing "ten": invalid syntax
      See 'kubectl logs --help' for usage.
  - command: kubectl logs web --since=5
    exitCode: 1
    output: |-
      error: invalid argument "5" for "--since" flag: time: missing unit in duration "5"
      See 'kubectl logs --help' for usage.
  - command: kubectl exec web ls
    exitCode: 1
    output: |-
      error: exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead
      See 'kubectl exec -h' for help and examples
  - command: kubectl exec -it web sh
    exitCode: 1
    output: |-
      error: exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead
      See 'kubectl exec -h' for help and examples
  - command: kubectl exec web
    exitCode: 1
    output: "error: you must specify at least one command for the container"
  - command: kubectl exec web ls -la
    exitCode: 1
    output: |-
      error: unknown shorthand flag: 'l' in -la
      See 'kubectl exec --help' for usage.
  - command: kubectl exec hello -- ls
    exitCode: 1
    output: 'Error from server (NotFound): pods "hello" not found'
  - command: kubectl exec pod web -- ls
    exitCode: 1
    output: 'Error from server (NotFound): pods "pod" not found'
  - command: kubectl exec two -c side -- bash
    exitCode: 1
    output: 'error: Internal error occurred: Internal error occurred: error executing command in container: failed to exec in container: failed to start exec "2dd705803575bee5c5b466a39ed771fe078849515a1f324a9221dea261936303": OCI runtime exec failed: exec failed: unable to start container process: exec: "bash": executable file not found in $PATH'
  - command: kubectl exec web -- "ls -l"
    exitCode: 1
    output: 'error: Internal error occurred: Internal error occurred: error executing command in container: failed to exec in container: failed to start exec "473c47c31552a3426ec01370a1bcc360feb858b1b667ee7a13543054bc17cb90": OCI runtime exec failed: exec failed: unable to start container process: exec: "ls -l": executable file not found in $PATH'
  - command: kubectl exec two -c sid -- ls
    exitCode: 1
    output: "Error from server (BadRequest): container sid is not valid for pod two"
  - command: kubectl exec pending -- ls
    exitCode: 1
    output: "Error from server (BadRequest): pod pending does not have a host assigned"
  - command: kubectl exec badimage -- ls
    exitCode: 1
    output: 'error: unable to upgrade connection: container not found ("badimage")'
  - command: kubectl exec cart -- ls -n shop
    exitCode: 1
    output: 'Error from server (NotFound): pods "cart" not found'
  - command: kubectl port-forward web
    exitCode: 1
    output: |-
      error: TYPE/NAME and list of ports are required for port-forward
      See 'kubectl port-forward -h' for help and examples
  - command: kubectl port-forward hello 8080:80
    exitCode: 1
    output: 'Error from server (NotFound): pods "hello" not found'
  - command: kubectl port-forward svc/hello 18080:8080
    exitCode: 1
    output: "error: Service hello does not have a service port 8080"
  - command: kubectl port-forward pending 18080:80
    exitCode: 1
    output: "error: unable to forward port because pod is not running. Current status=Pending"
  - command: kubectl port-forward service hello 18080:80
    exitCode: 1
    output: 'Error from server (NotFound): pods "service" not found'
  - command: kubectl apply pod.yaml
    exitCode: 1
    output: |-
      error: Unexpected args: [pod.yaml]
      See 'kubectl apply -h' for help and examples
  - command: kubectl apply
    exitCode: 1
    output: "error: must specify one of -f and -k"
  - command: kubectl apply -f
    exitCode: 1
    output: |-
      error: flag needs an argument: 'f' in -f
      See 'kubectl apply --help' for usage.
  - command: kubectl apply -f pod.yml
    exitCode: 1
    output: 'error: the path "pod.yml" does not exist'
  - command: kubectl apply -f pod
    exitCode: 1
    output: 'error: the path "pod" does not exist'
  - command: kubectl apply -f site.yaml
    exitCode: 1
    output: 'error: the path "site.yaml" does not exist'
  - command: kubectl apply -f nothing.yaml
    exitCode: 1
    output: 'error: the path "nothing.yaml" does not exist'
  - command: kubectl apply -f pod.yaml two.yaml
    exitCode: 1
    output: |-
      error: Unexpected args: [two.yaml]
      See 'kubectl apply -h' for help and examples
  - command: kubectl apply -k manifests
    exitCode: 1
    output: "error: unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in directory '/home/learner/manifests'"
  - command: kubectl apply -f ns.yaml -n default
    exitCode: 1
    output: "error: the namespace from the provided object \"shop\" does not match the namespace \"default\". You must pass '--namespace=shop' to perform this operation."
  - command: kubectl create pod.yaml
    exitCode: 1
    output: |-
      error: Unexpected args: [pod.yaml]
      See 'kubectl create -h' for help and examples
  - command: kubectl create -f pod.yaml
    exitCode: 1
    output: 'Error from server (AlreadyExists): error when creating "pod.yaml": pods "web" already exists'
  - command: kubectl create pod x --image=nginx
    exitCode: 1
    output: |-
      error: unknown flag: --image
      See 'kubectl create --help' for usage.
  - command: kubectl create deploymnet x --image=nginx:1.27
    exitCode: 1
    output: |-
      error: unknown flag: --image
      See 'kubectl create --help' for usage.
  - command: kubectl create deployment hello --image=nginx:1.27
    exitCode: 1
    output: 'error: failed to create deployment: deployments.apps "hello" already exists'
  - command: kubectl create deployment x
    exitCode: 1
    output: 'error: required flag(s) "image" not set'
  - command: kubectl create deployment x nginx
    exitCode: 1
    output: 'error: required flag(s) "image" not set'
  - command: kubectl create deployment --image=nginx
    exitCode: 1
    output: |-
      error: exactly one NAME is required, got 0
      See 'kubectl create deployment -h' for help and examples
  - command: kubectl create deployment x -image=nginx
    exitCode: 1
    output: |-
      error: unknown shorthand flag: 'i' in -image=nginx
      See 'kubectl create deployment --help' for usage.
  - command: kubectl create deployment x --image = nginx
    exitCode: 1
    output: |-
      error: exactly one NAME is required, got 2
      See 'kubectl create deployment -h' for help and examples
  - command: kubectl create deployment x image=nginx
    exitCode: 1
    output: 'error: required flag(s) "image" not set'
  - command: kubectl create deployment x --image=nginx --replica=3
    exitCode: 1
    output: |-
      error: unknown flag: --replica
      See 'kubectl create deployment --help' for usage.
  - command: kubectl create deployment x --image=nginx --replicas=three
    exitCode: 1
    output: |-
      error: invalid argument "three" for "-r, --replicas" flag: strconv.ParseInt: parsing "three": invalid syntax
      See 'kubectl create deployment --help' for usage.
  - command: kubectl create deployment My_App --image=nginx
    exitCode: 1
    output: "error: failed to create deployment: Deployment.apps \"My_App\" is invalid: metadata.name: Invalid value: \"My_App\": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
  - command: kubectl create deployment x --image=nginx -n staging
    exitCode: 1
    output: 'error: failed to create deployment: namespaces "staging" not found'
  - command: kubectl create deployment x --image=nginx --dry-run=yes
    exitCode: 1
    output: 'error: Invalid dry-run value (yes). Must be "none", "server", or "client".'
  - command: kubectl create deployment x --image=nginx --dry-run client
    exitCode: 1
    output: |-
      error: exactly one NAME is required, got 2
      See 'kubectl create deployment -h' for help and examples
  - command: kubectl create namespace shop
    exitCode: 1
    output: 'Error from server (AlreadyExists): namespaces "shop" already exists'
  - command: kubectl create namespace
    exitCode: 1
    output: |-
      error: exactly one NAME is required, got 0
      See 'kubectl create namespace -h' for help and examples
  - command: kubectl create namespaces x
    exitCode: 1
    output: |-
      error: Unexpected args: [namespaces x]
      See 'kubectl create -h' for help and examples
  - command: kubectl create secret s --from-literal=a=b
    exitCode: 1
    output: |-
      error: unknown flag: --from-literal
      See 'kubectl create secret --help' for usage.
  - command: kubectl create configmap c --from-literal=a
    exitCode: 1
    output: "error: invalid literal source a, expected key=value"
  - command: kubectl create configmap c a=b
    exitCode: 1
    output: |-
      error: exactly one NAME is required, got 2
      See 'kubectl create configmap -h' for help and examples
  - command: kubectl create configmap c --from-file=run.s
    exitCode: 1
    output: "error: error reading run.s: no such file or directory"
  - command: kubectl create cronjob c --image=busybox --schedule=*/5 * * * *
    exitCode: 1
    output: |-
      error: exactly one NAME is required, got 273
      See 'kubectl create cronjob -h' for help and examples
  - command: kubectl create cronjob c --image=busybox --schedule="5m"
    exitCode: 1
    output: 'error: failed to create cronjob: CronJob.batch "c" is invalid: spec.schedule: Invalid value: "5m": expected exactly 5 fields, found 1: [5m]'
  - command: kubectl create role r --verb=get
    exitCode: 1
    output: "error: at least one resource must be specified"
  - command: kubectl create role r --verb=get --resource=pdos
    exitCode: 1
    output: the server doesn't have a resource type "pdos"
  - command: kubectl create rolebinding r --role=r --serviceaccount=viewer
    exitCode: 1
    output: "error: serviceaccount must be <namespace>:<name>"
  - command: kubectl create rolebinding r --user=jane
    exitCode: 1
    output: "error: exactly one of clusterrole or role must be specified"
  - command: kubectl create service x --tcp=80:80
    exitCode: 1
    output: |-
      error: unknown flag: --tcp
      See 'kubectl create service --help' for usage.
  - command: kubectl run x
    exitCode: 1
    output: 'error: required flag(s) "image" not set'
  - command: kubectl run nginx:1.27
    exitCode: 1
    output: 'error: required flag(s) "image" not set'
  - command: kubectl run x --image=nginx --replicas=3
    exitCode: 1
    output: |-
      error: unknown flag: --replicas
      See 'kubectl run --help' for usage.
  - command: kubectl run x --image=busybox --rm
    exitCode: 1
    output: |-
      error: --rm should only be used for attached containers
      See 'kubectl run -h' for help and examples
  - command: kubectl run x --image=nginx --restart=never
    exitCode: 1
    output: |-
      error: invalid restart policy: never
      See 'kubectl run -h' for help and examples
  - command: kubectl run web --image=nginx
    exitCode: 1
    output: 'Error from server (AlreadyExists): pods "web" already exists'
  - command: kubectl scale deployment hello
    exitCode: 1
    output: 'error: required flag(s) "replicas" not set'
  - command: kubectl scale deployment hello 3
    exitCode: 1
    output: 'error: required flag(s) "replicas" not set'
  - command: kubectl scale hello --replicas=3
    exitCode: 1
    output: "error: the server doesn't have a resource type \"hello\""
  - command: kubectl scale pod web --replicas=3
    exitCode: 1
    output: "Error from server (NotFound): the server could not find the requested resource"
  - command: kubectl scale deployment hello --replicas=-1
    exitCode: 1
    output: "error: The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0"
  - command: kubectl expose pod web
    exitCode: 1
    output: "error: couldn't find port via --port flag or introspection"
  - command: kubectl expose deployment cart -n shop
    exitCode: 1
    output: "error: couldn't find port via --port flag or introspection"
  - command: kubectl expose deployment hello --port=80
    exitCode: 1
    output: 'Error from server (AlreadyExists): services "hello" already exists'
  - command: kubectl expose deployment hello --port=80 --name=x --type=nodeport
    exitCode: 1
    output: 'The Service "x" is invalid: spec.type: Unsupported value: "nodeport": supported values: "ClusterIP", "ExternalName", "LoadBalancer", "NodePort"'
  - command: kubectl set image deployment/hello hello=nginx:1.26
    exitCode: 1
    output: 'error: unable to find container named "hello"'
  - command: kubectl set image deployment/hello nginx:1.26
    exitCode: 1
    output: "error: there is no need to specify a resource type as a separate argument when passing arguments in resource/name form (e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'"
  - command: kubectl set image hello nginx=nginx:1.26
    exitCode: 1
    output: "error: the server doesn't have a resource type \"hello\""
  - command: kubectl rollout status hello
    exitCode: 1
    output: "error: the server doesn't have a resource type \"hello\""
  - command: kubectl rollout undo deployment/hello
    exitCode: 1
    output: 'error: no rollout history found for deployment "hello"'
  - command: kubectl rollout undo deployment/hello --to-revision=9
    exitCode: 1
    output: "error: unable to find specified revision 9 in history"
  - command: kubectl rollout restart pod/web
    exitCode: 1
    output: 'error: pods "web" restarting is not supported'
  - command: kubectl rollout stauts deployment/hello
    exitCode: 1
    output: |-
      error: unknown command "stauts deployment/hello"
      See 'kubectl rollout -h' for help and examples
  - command: kubectl rollout resume deployment/hello
    exitCode: 1
    output: 'error: deployments.apps "hello" is not paused'
  - command: kubectl label deployment hello app=other
    exitCode: 1
    output: "error: 'app' already has a value (hello), and --overwrite is false"
  - command: kubectl label pod web env
    exitCode: 1
    output: "error: at least one label update is required"
  - command: kubectl label pod web env:prod
    exitCode: 1
    output: "error: at least one label update is required"
  - command: kubectl label pod web env=a b
    exitCode: 1
    output: "error: all resources must be specified before label changes: b"
  - command: kubectl taint node worker-1 a=b
    exitCode: 1
    output: |-
      error: invalid taint spec: a=b, name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')
      See 'kubectl taint -h' for help and examples
  - command: kubectl taint node worker-1 a=b:noschedule
    exitCode: 1
    output: |-
      error: invalid taint effect: noschedule, unsupported taint effect
      See 'kubectl taint -h' for help and examples
  - command: kubectl taint node worker-1 a=b:NoSchedule-
    exitCode: 1
    output: 'error: taint "a:NoSchedule" not found'
  - command: kubectl drain worker-1 --dry-run=client
    exitCode: 1
    fixFails: worker-1 also has Pods with no controller
    output: |-
      node/worker-1 cordoned (dry run)
      error: unable to drain node "worker-1" due to error: [cannot delete cannot delete Pods that declare no controller (use --force to override): default/badimage, cannot delete Pods with local storage (use --delete-emptydir-data to override): kube-system/disk-csi-controller-76474d9694-pscjz, kube-system/metrics-server-5cc758989-45nht, cannot delete DaemonSet-managed Pods (use --ignore-daemonsets to ignore): kube-system/disk-csi-node-6sn82, kube-system/kindnet-k7vgm, kube-system/kube-proxy-zvcz9], continuing command...
      There are pending nodes to be drained:
       worker-1
      cannot delete cannot delete Pods that declare no controller (use --force to override): default/badimage
      cannot delete Pods with local storage (use --delete-emptydir-data to override): kube-system/disk-csi-controller-76474d9694-pscjz, kube-system/metrics-server-5cc758989-45nht
      cannot delete DaemonSet-managed Pods (use --ignore-daemonsets to ignore): kube-system/disk-csi-node-6sn82, kube-system/kindnet-k7vgm, kube-system/kube-proxy-zvcz9
  - command: kubectl cordon worker1
    exitCode: 1
    output: 'Error from server (NotFound): nodes "worker1" not found'
  - command: kubectl patch deployment hello -p {"spec":{"replicas":2}}
    exitCode: 1
    output: "Error from server (BadRequest): invalid character 's' looking for beginning of object key string"
  - command: kubectl patch deployment hello -p '{"spec":{"replicas":2}'
    exitCode: 1
    output: "Error from server (BadRequest): unexpected end of JSON input"
  - command: kubectl patch deployment hello -p '[{"op":"replace","path":"/spec/replicas","value":2}]'
    exitCode: 1
    output: "Error from server (BadRequest): json: cannot unmarshal array into Go value of type map[string]interface {}"
  - command: kubectl patch deployment hello -p '{"spec":{"replicas":"2"}}'
    exitCode: 1
    output: 'The request is invalid: patch: Invalid value: "map[spec:map[replicas:2]]": unrecognized type: int32'
  - command: kubectl explain pod.spec.container
    exitCode: 1
    output: |-
      KIND:       Pod
      VERSION:    v1

      error: field "container" does not exist
  - command: kubectl explain pod spec
    exitCode: 1
    output: "error: We accept only this format: explain RESOURCE"
  - command: kubectl wait pod/web
    exitCode: 1
    output: 'error: unrecognized condition: ""'
  - command: kubectl wait --for=condition=Ready pod/pending --timeout=1s
    exitCode: 1
    output: "error: timed out waiting for the condition on pods/pending"
  - command: kubectl wait --for=Ready pod/web
    exitCode: 1
    output: 'error: unrecognized condition: "Ready"'
  - command: kubectl top pod hello
    exitCode: 1
    output: 'Error from server (NotFound): pods "hello" not found'
  - command: kubectl version --short
    exitCode: 1
    output: |-
      error: unknown flag: --short
      See 'kubectl version --help' for usage.
  - command: kubectl get pods --as jane
    exitCode: 1
    output: 'Error from server (Forbidden): pods is forbidden: User "jane" cannot list resource "pods" in API group "" in the namespace "default"'
  - command: kubectl get nodes --as system:serviceaccount:default:viewer
    exitCode: 1
    output: 'Error from server (Forbidden): nodes is forbidden: User "system:serviceaccount:default:viewer" cannot list resource "nodes" in API group "" at the cluster scope'
  - command: kubectl delete namespace default
    exitCode: 1
    output: 'Error from server (Forbidden): namespaces "default" is forbidden: this namespace may not be deleted'
  - command: kubectl cp pod.yaml web
    exitCode: 1
    output: "error: one of src or dest must be a remote file specification"
  - command: kubectl autoscale deployment hello --min=2
    exitCode: 1
    output: 'error: required flag(s) "max" not set'
  - command: kubectl auth can-i delete nodes --as nobody
    exitCode: 1
    output: |-
      Warning: resource 'nodes' is not namespace scoped

      no
  - command: echo a | grep b
    exitCode: 1
    output: ""
  - command: "false"
    exitCode: 1
    output: ""
  - command: kubectl exec web -- false
    exitCode: 1
    output: command terminated with exit code 1
  - command: kubectl exec web -- cat /nothing
    exitCode: 1
    output: |-
      cat: /nothing: No such file or directory
      command terminated with exit code 1
  - command: kubectl get pods -n shpo
    exitCode: 0
    output: No resources found in shpo namespace.
  - command: kubectl get deployments -n kube-public
    exitCode: 0
    output: No resources found in kube-public namespace.
  - command: kubectl get pods -l app=cart
    exitCode: 0
    output: No resources found in default namespace.
  - command: kubectl get pods -l app=helo
    exitCode: 0
    output: No resources found in default namespace.
  - command: kubectl get jobs
    exitCode: 0
    output: No resources found in default namespace.
  - command: kubectl get pods
    exitCode: 0
    output: |-
      NAME                     READY   STATUS             RESTARTS   AGE
      badimage                 0/1     ImagePullBackOff   0          38s
      hello-54f9b65d48-7wbjn   1/1     Running            0          40s
      pending                  0/1     Pending            0          38s
      two                      2/2     Running            0          38s
      web                      1/1     Running            0          38s
  - command: helm instal x ./chart
    exitCode: 1
    output: |-
      Error: unknown command "instal" for "helm"

      Did you mean this?
      	install

      Run 'helm --help' for usage.
  - command: helm install ./chart
    exitCode: 1
    output: "Error: INSTALLATION FAILED: must either provide a name or specify --generate-name"
  - command: helm install x
    exitCode: 1
    output: "Error: INSTALLATION FAILED: must either provide a name or specify --generate-name"
  - command: helm install x ./chrt
    exitCode: 1
    output: 'Error: INSTALLATION FAILED: path "./chrt" not found'
  - command: helm install x chrt
    exitCode: 1
    output: "Error: INSTALLATION FAILED: non-absolute URLs should be in form of repo_name/path_to_chart, got: chrt"
  - command: helm install x bitnami/nginx
    exitCode: 1
    output: "Error: INSTALLATION FAILED: repo bitnami not found"
  - command: helm install site ./chart
    exitCode: 1
    output: |-
      level=ERROR msg="release name check failed" error="cannot reuse a name that is still in use"
      Error: INSTALLATION FAILED: release name check failed: cannot reuse a name that is still in use
  - command: helm install --name x ./chart
    exitCode: 1
    output: "Error: unknown flag: --name"
  - command: helm install My_Site ./chart
    exitCode: 1
    output: |-
      level=ERROR msg="release name check failed" error="release name \"My_Site\": invalid release name, must match regex ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$ and the length must not be longer than 53"
      Error: INSTALLATION FAILED: release name check failed: release name "My_Site": invalid release name, must match regex ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$ and the length must not be longer than 53
  - command: helm install Shop.v2 ./chart
    exitCode: 1
    output: |-
      level=ERROR msg="release name check failed" error="release name \"Shop.v2\": invalid release name, must match regex ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$ and the length must not be longer than 53"
      Error: INSTALLATION FAILED: release name check failed: release name "Shop.v2": invalid release name, must match regex ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$ and the length must not be longer than 53
  - command: helm install the-storefront-of-the-online-shop-for-the-autumn-sale-2026 ./chart
    exitCode: 1
    output: |-
      level=ERROR msg="release name check failed" error="release name \"the-storefront-of-the-online-shop-for-the-autumn-sale-2026\": invalid release name, must match regex ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$ and the length must not be longer than 53"
      Error: INSTALLATION FAILED: release name check failed: release name "the-storefront-of-the-online-shop-for-the-autumn-sale-2026": invalid release name, must match regex ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$ and the length must not be longer than 53
  - command: helm install x ./chart -n staging
    exitCode: 1
    output: 'Error: INSTALLATION FAILED: create: failed to create: namespaces "staging" not found'
  - command: helm install x ./chart --set greeting
    exitCode: 1
    output: 'Error: INSTALLATION FAILED: failed parsing --set data: key "greeting" has no value'
  - command: helm install x ./chart --set a=b c=d
    exitCode: 1
    output: "Error: INSTALLATION FAILED: expected at most two arguments, unexpected arguments: c=d"
  - command: helm install x ./chart -f value.yaml
    exitCode: 1
    output: "Error: INSTALLATION FAILED: open value.yaml: no such file or directory"
  - command: helm install x ./manifests
    exitCode: 1
    output: "Error: INSTALLATION FAILED: unable to detect chart at /home/learner/manifests/Chart.yaml: open /home/learner/manifests/Chart.yaml: no such file or directory"
  - command: helm install x ./broken
    exitCode: 1
    output: |-
      Error: INSTALLATION FAILED: broken/templates/cm.yaml:6:17
        executing "broken/templates/cm.yaml" at <.Values.image.tag>:
          nil pointer evaluating interface {}.tag
  - command: "helm install y ./broken"
    output: "Error: INSTALLATION FAILED: broken/templates/cm.yaml:1:36\n  executing \"broken/templates/cm.yaml\" at <.Release.Name>:\n    nil pointer evaluating interface {}.Name"
    exitCode: 1
  - command: "helm install z ./broken"
    output: "Error: INSTALLATION FAILED: broken/templates/cm.yaml:1:34\n  executing \"broken/templates/cm.yaml\" at <.Values.image.tag>:\n    nil pointer evaluating interface {}.image"
    exitCode: 1
  - command: "helm template ./broken"
    output: "Error: parse error at (broken/templates/cm.yaml:1): \"-\""
    exitCode: 1
  - command: helm install ./chart x
    exitCode: 1
    output: "Error: INSTALLATION FAILED: non-absolute URLs should be in form of repo_name/path_to_chart, got: x"
  - command: helm upgrade x ./chart
    exitCode: 1
    output: 'Error: UPGRADE FAILED: "x" has no deployed releases'
  - command: helm upgrade site
    exitCode: 1
    output: |-
      Error: "helm upgrade" requires 2 arguments

      Usage:  helm upgrade [RELEASE] [CHART] [flags]
  - command: helm upgrade docs ./chart
    exitCode: 1
    output: 'Error: UPGRADE FAILED: "docs" has no deployed releases'
  - command: helm uninstall docs
    exitCode: 1
    output: "Error: uninstall: Release not loaded: docs: release: not found"
  - command: helm status stie
    exitCode: 1
    output: "Error: release: not found"
  - command: helm rollback site 9
    exitCode: 1
    output: "Error: release has no 9 version"
  - command: helm rollback
    exitCode: 1
    output: |-
      Error: "helm rollback" requires at least 1 argument

      Usage:  helm rollback <RELEASE> [REVISION] [flags]
  - command: helm repo update
    exitCode: 1
    output: "Error: no repositories found. You must add one before updating"
  - command: helm repo add bitnami
    exitCode: 1
    output: |-
      Error: "helm repo add" requires 2 arguments

      Usage:  helm repo add [NAME] [URL] [flags]
  - command: helm init
    exitCode: 1
    output: |-
      Error: unknown command "init" for "helm"

      Did you mean this?
      	lint

      Run 'helm --help' for usage.
  - command: helm list --all-namespace
    exitCode: 1
    output: "Error: unknown flag: --all-namespace"
  - command: lab component stop apiserver
    exitCode: 1
    output: |-
      lab: There is no component named apiserver.
      Components: kube-apiserver, etcd, kube-scheduler, kube-controller-manager, cloud-controller-manager, kubelet/control-plane, kube-proxy/control-plane, container-runtime/control-plane, kubelet/worker-1, kube-proxy/worker-1, container-runtime/worker-1, kubelet/worker-2, kube-proxy/worker-2, container-runtime/worker-2.
  - command: lab component stop all
    exitCode: 1
    output: "lab: There is no component named all."
  - command: lab component start kubelet runtme
    exitCode: 1
    output: "lab: There is no component named runtme."
  - command: lab component stop worker-1
    exitCode: 1
    output: "lab: There is no component named worker-1."
  - command: lab component start controler-manager
    exitCode: 1
    output: "lab: There is no component named controler-manager."
  - command: lab component start all
    exitCode: 1
    output: "lab: There is no component named all."
  - command: lab http ADDRESS worker-1
    exitCode: 1
    output: "lab: Name or service not known"
  - command: kubectl exec web -- traceroute -n ADDRESS
    exitCode: 1
    output: |-
      traceroute: bad address 'ADDRESS'
      command terminated with exit code 1
  - command: ls -l /proc/PID/ns /proc/1/ns | grep -E ' (mnt|pid|net|user) '
    node: worker-1
    exitCode: 0
    output: |-
      ls: cannot access '/proc/PID/ns': No such file or directory
      lrwxrwxrwx 1 root root 0 Jan  5 10:00 net -> net:[4026531840]
  - command: crictl logs --tail=3 ID
    node: control-plane
    exitCode: 1
    output: 'FATA[0000] rpc error: code = NotFound desc = an error occurred when try to find container "ID": not found'
  - command: systemctl restart UNIT
    node: worker-1
    exitCode: 5
    output: "Failed to restart UNIT.service: Unit UNIT.service not found."
  - command: lab component stop dns
    exitCode: 1
    output: "lab: There is no component named dns."
  - command: lab shell worker1
    exitCode: 1
    output: |-
      lab: there is no node "worker1"
      Nodes: control-plane, worker-1, worker-2
  - command: kubectl apply -f ready.yaml
    exitCode: 1
    output: 'Error from server (BadRequest): error when creating "ready.yaml": Deployment in version "v1" cannot be handled as a Deployment: json: cannot unmarshal string into Go struct field DeploymentSpec.spec.minReadySeconds of type int32'
  - command: kubectl apply -f port.yaml
    exitCode: 1
    output: 'Error from server (BadRequest): error when creating "port.yaml": Pod in version "v1" cannot be handled as a Pod: strict decoding error: unknown field "spec.containers[0].port"'
  - command: kubectl apply -f tabs.yaml
    exitCode: 1
    output: "error: error parsing tabs.yaml: error converting YAML to JSON: yaml: line 4: found character that cannot start any token"
  - command: kubectl apply -f labels.yaml
    exitCode: 1
    output: 'The Deployment "blog" is invalid: spec.template.metadata.labels: Invalid value: {"app":"blogs"}: `selector` does not match template `labels`'
  - command: kubectl apply -f version.yaml
    exitCode: 1
    output: |-
      error: resource mapping not found for name: "v" namespace: "" from "version.yaml": no matches for kind "Deployment" in version "v1"
      ensure CRDs are installed first
  - command: kubectl apply -f old.yaml
    exitCode: 1
    output: |-
      error: resource mapping not found for name: "v" namespace: "" from "old.yaml": no matches for kind "Deployment" in version "extensions/v1beta1"
      ensure CRDs are installed first
  - command: kubectl apply -f podversion.yaml
    exitCode: 1
    output: |-
      error: resource mapping not found for name: "v" namespace: "" from "podversion.yaml": no matches for kind "Pod" in version "apps/v1"
      ensure CRDs are installed first
  - command: kubectl apply -f kindcase.yaml
    exitCode: 1
    output: 'Error from server (BadRequest): error when creating "kindcase.yaml": deployment in version "v1" cannot be handled as a Deployment: no kind "deployment" is registered for version "apps/v1" in scheme "pkg/api/legacyscheme/scheme.go:30"'
  - command: kubectl apply -f kindtypo.yaml
    exitCode: 1
    output: |-
      error: resource mapping not found for name: "v" namespace: "" from "kindtypo.yaml": no matches for kind "Deploymnet" in version "apps/v1"
      ensure CRDs are installed first
  - command: kubectl apply -f nokind.yaml
    exitCode: 1
    output: 'error: error validating "nokind.yaml": error validating data: kind not set; if you choose to ignore these errors, turn validation off with --validate=false'
  - command: kubectl apply -f apiversion.yaml
    exitCode: 1
    output: 'error: error validating "apiversion.yaml": error validating data: apiVersion not set; if you choose to ignore these errors, turn validation off with --validate=false'
  - command: kubectl apply -f mesh.yaml
    exitCode: 1
    output: |-
      error: resource mapping not found for name: "strict" namespace: "" from "mesh.yaml": no matches for kind "PeerAuthentication" in version "security.istio.io/v1"
      ensure CRDs are installed first
  - command: kubectl get cnp
    exitCode: 1
    output: 'error: the server doesn''t have a resource type "cnp"'
  - command: kubectl apply -f crd.yaml
    exitCode: 1
    output: |-
      error: resource mapping not found for name: "c" namespace: "" from "crd.yaml": no matches for kind "Certificate" in version "cert-manager.io/v1"
      ensure CRDs are installed first
  - command: kubectl apply -f noname.yaml
    exitCode: 1
    output: |-
      error: error when retrieving current configuration of:
      Resource: "/v1, Resource=pods", GroupVersionKind: "/v1, Kind=Pod"
      Name: "", Namespace: "default"
      from server for: "noname.yaml": resource name may not be empty
  - command: kubectl apply -f upper.yaml
    exitCode: 1
    output: "The Pod \"My_Pod\" is invalid: metadata.name: Invalid value: \"My_Pod\": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
  - command: kubectl apply -f noimage.yaml
    exitCode: 1
    output: 'The Pod "v" is invalid: spec.containers[0].image: Required value'
  - command: kubectl apply -f nodash.yaml
    exitCode: 1
    output: 'Error from server (BadRequest): error when creating "nodash.yaml": Pod in version "v1" cannot be handled as a Pod: json: cannot unmarshal object into Go struct field PodSpec.spec.containers of type []v1.Container'
  - command: kubectl apply -f extradash.yaml
    exitCode: 1
    output: |-
      The Pod "v" is invalid: 
      * spec.containers[0].image: Required value
      * spec.containers[1].name: Required value
  - command: kubectl apply -f indent.yaml
    exitCode: 1
    output: "error: error parsing indent.yaml: error converting YAML to JSON: yaml: line 8: mapping values are not allowed in this context"
  - command: kubectl apply -f outdent.yaml
    exitCode: 1
    output: "error: error parsing outdent.yaml: error converting YAML to JSON: yaml: line 7: did not find expected '-' indicator"
  - command: kubectl apply -f nospace.yaml
    exitCode: 1
    output: "error: error parsing nospace.yaml: error converting YAML to JSON: yaml: line 9: could not find expected ':'"
  - command: kubectl apply -f nospace2.yaml
    exitCode: 1
    output: 'error: unable to decode "nospace2.yaml": json: cannot unmarshal string into Go struct field metadataOnlyObject.metadata of type v1.ObjectMeta'
  - command: kubectl apply -f toplevel.yaml
    exitCode: 1
    output: 'Error from server (BadRequest): error when creating "toplevel.yaml": Pod in version "v1" cannot be handled as a Pod: strict decoding error: unknown field "containers"'
  - command: kubectl apply -f container.yaml
    exitCode: 1
    output: 'Error from server (BadRequest): error when creating "container.yaml": Pod in version "v1" cannot be handled as a Pod: strict decoding error: unknown field "spec.container"'
  - command: kubectl apply -f env.yaml
    exitCode: 1
    output: 'Error from server (BadRequest): error when creating "env.yaml": Pod in version "v1" cannot be handled as a Pod: json: cannot unmarshal number into Go struct field EnvVar.spec.containers.env.value of type string'
  - command: kubectl apply -f envmap.yaml
    exitCode: 1
    output: 'Error from server (BadRequest): error when creating "envmap.yaml": Pod in version "v1" cannot be handled as a Pod: json: cannot unmarshal object into Go struct field Container.spec.containers.env of type []v1.EnvVar'
  - command: kubectl apply -f quotedport.yaml
    exitCode: 1
    output: 'Error from server (BadRequest): error when creating "quotedport.yaml": Pod in version "v1" cannot be handled as a Pod: json: cannot unmarshal string into Go struct field ContainerPort.spec.containers.ports.containerPort of type int32'
  - command: kubectl apply -f command.yaml
    exitCode: 1
    output: 'Error from server (BadRequest): error when creating "command.yaml": Pod in version "v1" cannot be handled as a Pod: json: cannot unmarshal string into Go struct field Container.spec.containers.command of type []string'
  - command: kubectl apply -f memory.yaml
    exitCode: 1
    output: "Error from server (BadRequest): error when creating \"memory.yaml\": Pod in version \"v1\" cannot be handled as a Pod: quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'"
  - command: kubectl apply -f requests.yaml
    exitCode: 1
    output: 'The Pod "v" is invalid: spec.containers[0].resources.requests: Invalid value: "2": must be less than or equal to cpu limit of 1'
  - command: kubectl apply -f mount.yaml
    exitCode: 1
    output: 'The Pod "v" is invalid: spec.containers[0].volumeMounts[0].name: Not found: "date"'
  - command: kubectl apply -f dupname.yaml
    exitCode: 1
    output: 'The Pod "v" is invalid: spec.containers[1].name: Duplicate value: "app"'
  - command: kubectl apply -f policy.yaml
    exitCode: 1
    output: 'The Pod "v" is invalid: spec.containers[0].imagePullPolicy: Unsupported value: "always": supported values: "Always", "IfNotPresent", "Never"'
  - command: kubectl apply -f probe.yaml
    exitCode: 1
    output: 'The Pod "v" is invalid: spec.containers[0].livenessProbe: Required value: must specify a handler type'
  - command: kubectl apply -f labelbool.yaml
    exitCode: 1
    output: 'error: unable to decode "labelbool.yaml": json: cannot unmarshal bool into Go struct field ObjectMeta.metadata.labels of type string'
  - command: kubectl apply -f labelspace.yaml
    exitCode: 1
    output: "The Pod \"v\" is invalid: metadata.labels: Invalid value: \"my app\": a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyValue',  or 'my_value',  or '12345', regex used for validation is '(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?')"
  - command: kubectl apply -f nons.yaml
    exitCode: 1
    output: 'Error from server (NotFound): error when creating "nons.yaml": namespaces "staging" not found'
  - command: kubectl apply -f sa.yaml
    exitCode: 1
    output: 'Error from server (Forbidden): error when creating "sa.yaml": pods "v" is forbidden: error looking up service account default/robot: serviceaccount "robot" not found'
  - command: kubectl apply -f changed.yaml
    exitCode: 1
    output: |-
      The Pod "web" is invalid: spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)
      @@ -98,7 +98,13 @@
          "WorkingDir": "",
          "Ports": null,
          "EnvFrom": null,
      -   "Env": null,
      +   "Env": [
      +    {
      +     "Name": "A",
      +     "Value": "b",
      +     "ValueFrom": null
      +    }
      +   ],
          "Resources": {
           "Limits": null,
           "Requests": null,
  - command: kubectl apply -f selector.yaml
    exitCode: 1
    output: |-
      Warning: resource deployments/hello is missing the kubectl.kubernetes.io/last-applied-configuration annotation which is required by kubectl apply. kubectl apply should only be used on resources created declaratively by either kubectl create --save-config or kubectl apply. The missing annotation will be patched automatically.
      The Deployment "hello" is invalid: spec.selector: Invalid value: {"matchLabels":{"app":"other"}}: field is immutable
  - command: kubectl apply -f noselector.yaml
    exitCode: 1
    output: |-
      The Deployment "v" is invalid: 
      * spec.selector: Required value
      * spec.template.metadata.labels: Invalid value: {"app":"v"}: `selector` does not match template `labels`
  - command: kubectl apply -f flatselector.yaml
    exitCode: 1
    output: 'Error from server (BadRequest): error when creating "flatselector.yaml": Deployment in version "v1" cannot be handled as a Deployment: strict decoding error: unknown field "spec.selector.app"'
  - command: kubectl apply -f depcontainers.yaml
    exitCode: 1
    output: 'Error from server (BadRequest): error when creating "depcontainers.yaml": Deployment in version "v1" cannot be handled as a Deployment: strict decoding error: unknown field "spec.template.containers"'
  - command: kubectl apply -f restart.yaml
    exitCode: 1
    output: 'The Deployment "v" is invalid: spec.template.spec.restartPolicy: Unsupported value: "Never": supported values: "Always"'
  - command: kubectl apply -f job.yaml
    exitCode: 1
    output: 'The Job "j" is invalid: spec.template.spec.restartPolicy: Required value: valid values: "OnFailure", "Never"'
  - command: kubectl apply -f nodeport.yaml
    exitCode: 1
    output: 'The Service "s" is invalid: spec.ports[0].nodePort: Invalid value: 80: provided port is not in the valid range. The range of valid ports is 30000-32767'
  - command: kubectl apply -f clusterport.yaml
    exitCode: 1
    output: "The Service \"s\" is invalid: spec.ports[0].nodePort: Forbidden: may not be used when `type` is 'ClusterIP'"
  - command: kubectl apply -f type.yaml
    exitCode: 1
    output: 'The Service "s" is invalid: spec.type: Unsupported value: "Nodeport": supported values: "ClusterIP", "ExternalName", "LoadBalancer", "NodePort"'
  - command: kubectl apply -f matchlabels.yaml
    exitCode: 1
    output: 'Error from server (BadRequest): error when creating "matchlabels.yaml": Service in version "v1" cannot be handled as a Service: json: cannot unmarshal object into Go struct field ServiceSpec.spec.selector of type string'
  - command: kubectl apply -f twoports.yaml
    exitCode: 1
    output: |-
      The Service "s" is invalid: 
      * spec.ports[0].name: Required value
      * spec.ports[1].name: Required value
  - command: kubectl apply -f secret.yaml
    exitCode: 1
    output: 'Error from server (BadRequest): error when creating "secret.yaml": Secret in version "v1" cannot be handled as a Secret: illegal base64 data at input byte 7'
  - command: kubectl apply -f cm.yaml
    exitCode: 1
    output: 'Error from server (BadRequest): error when creating "cm.yaml": ConfigMap in version "v1" cannot be handled as a ConfigMap: json: cannot unmarshal number into Go struct field ConfigMap.data of type string'
  - command: kubectl apply -f cmspec.yaml
    exitCode: 1
    output: 'Error from server (BadRequest): error when creating "cmspec.yaml": ConfigMap in version "v1" cannot be handled as a ConfigMap: strict decoding error: unknown field "spec"'
  - command: kubectl apply -f empty.yaml
    exitCode: 1
    output: "error: no objects passed to apply"
  - command: kubectl apply -f quote.yaml
    exitCode: 1
    output: "error: error parsing quote.yaml: error converting YAML to JSON: yaml: line 9: found unexpected end of stream"
  - command: kubectl apply -f cron.yaml
    exitCode: 1
    output: "error: error parsing cron.yaml: error converting YAML to JSON: yaml: line 6: did not find expected alphabetic or numeric character"
  - command: kubectl apply -f nbsp.yaml
    exitCode: 1
    output: |-
      error: error when retrieving current configuration of:
      Resource: "/v1, Resource=pods", GroupVersionKind: "/v1, Kind=Pod"
      Name: "", Namespace: "default"
      from server for: "nbsp.yaml": resource name may not be empty
  - command: kubectl apply -f pvc.yaml
    exitCode: 1
    output: 'The PersistentVolumeClaim "c" is invalid: spec.resources[storage]: Required value'
  - command: kubectl apply -f ingress.yaml
    exitCode: 1
    output: 'The Ingress "i" is invalid: spec.rules[0].http.paths[0].pathType: Required value: pathType must be specified'
  - command: kubectl apply -f fence.yaml
    exitCode: 1
    output: "error: error parsing fence.yaml: error converting YAML to JSON: yaml: found character that cannot start any token"
  - command: kubectl apply -f stale.yaml
    exitCode: 1
    output: |-
      Warning: resource deployments/hello is missing the kubectl.kubernetes.io/last-applied-configuration annotation which is required by kubectl apply. kubectl apply should only be used on resources created declaratively by either kubectl create --save-config or kubectl apply. The missing annotation will be patched automatically.
      Error from server (Conflict): error when applying patch:
      {"metadata":{"annotations":{"kubectl.kubernetes.io/last-applied-configuration":"{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"metadata\":{\"annotations\":{},\"name\":\"hello\",\"namespace\":\"default\",\"resourceVersion\":\"1\"},\"spec\":{\"selector\":{\"matchLabels\":{\"app\":\"hello\"}},\"template\":{\"me
      name":"app"}],"containers":[{"image":"nginx:1.27","name":"app"}]}}}}
      to:
      Resource: "apps/v1, Resource=deployments", GroupVersionKind: "apps/v1, Kind=Deployment"
      Name: "hello", Namespace: "default"
      for: "stale.yaml": error when patching "stale.yaml": Operation cannot be fulfilled on deployments.apps "hello": the object has been modified; please apply your changes to the latest version and try again
  - command: kubectl replace -f stale.yaml
    exitCode: 1
    output: 'Error from server (Conflict): error when replacing "stale.yaml": Operation cannot be fulfilled on deployments.apps "hello": the object has been modified; please apply your changes to the latest version and try again'
  - command: kubeclt get nodes
    exitCode: 127
    output: "bash: kubeclt: command not found"
  - command: kubetcl apply -f pod.yaml
    exitCode: 127
    output: "bash: kubetcl: command not found"
  - command: kubect1 get pods
    exitCode: 127
    output: "bash: kubect1: command not found"
  - command: KUBECTL GET PODS
    exitCode: 127
    output: "bash: KUBECTL: command not found"
  - command: kubectl-get pods
    exitCode: 127
    output: "bash: kubectl-get: command not found"
  - command: describe pod web
    exitCode: 127
    output: "bash: describe: command not found"
  - command: apply -f pod.yaml
    exitCode: 127
    output: "bash: apply: command not found"
  - command: $kubectl get pods
    exitCode: 127
    output: "bash: get: command not found"
  - command: user@laptop:~$ kubectl get pods
    exitCode: 127
    output: "bash: user@laptop:~$: command not found"
  - command: "`kubectl get pdos`"
    exitCode: 1
    output: "error: the server doesn't have a resource type \"pdos\""
  - command: '"kubectl get pods"'
    exitCode: 127
    output: "bash: kubectl get pods: command not found"
  - command: kubectl get pods |
    exitCode: 2
    output: "bash: -c: line 3: syntax error: unexpected end of file"
  - command: kubectl get pods | grep
    exitCode: 2
    output: |-
      Usage: grep [OPTION]... PATTERNS [FILE]...
      Try 'grep --help' for more information.
  - command: clera
    exitCode: 127
    output: "bash: clera: command not found"
  - command: ls manifets
    exitCode: 2
    output: "ls: cannot access 'manifets': No such file or directory"
  - command: mkdir manifests
    exitCode: 1
    output: "mkdir: cannot create directory ‘manifests’: File exists"
  - command: rm manifests
    exitCode: 1
    output: "rm: cannot remove 'manifests': Is a directory"
  - command: cat manifests
    exitCode: 1
    output: "cat: manifests: Is a directory"
  - command: source env.sh
    exitCode: 1
    output: "bash: env.sh: No such file or directory"
  - command: bash run.shh
    exitCode: 127
    output: "bash: run.shh: No such file or directory"
  - command: kubectl descibe pod web
    exitCode: 1
    output: |-
      error: unknown command "descibe" for "kubectl"

      Did you mean this?
      	describe
  - command: kubectl aply -f pod.yaml
    exitCode: 1
    output: |-
      error: unknown command "aply" for "kubectl"

      Did you mean this?
      	apply
  - command: kubectl delet pod web
    exitCode: 1
    output: |-
      error: unknown command "delet" for "kubectl"

      Did you mean this?
      	delete
  - command: kubectl getpods
    exitCode: 1
    output: 'error: unknown command "getpods" for "kubectl"'
  - command: kubectl get-pods
    exitCode: 1
    output: 'error: unknown command "get-pods" for "kubectl"'
  - command: kubectl deploy nginx
    exitCode: 1
    output: 'error: unknown command "deploy" for "kubectl"'
  - command: kubectl stop pod web
    exitCode: 1
    output: |-
      error: unknown command "stop" for "kubectl"

      Did you mean this?
      	top
  - command: kubectl ssh web
    exitCode: 1
    output: |-
      error: unknown command "ssh" for "kubectl"

      Did you mean this?
      	set
  - command: kubectl status
    exitCode: 1
    output: 'error: unknown command "status" for "kubectl"'
  - command: kubectl use-context orrery
    exitCode: 1
    output: 'error: unknown command "use-context" for "kubectl"'
  - command: kubectl get-contexts
    exitCode: 1
    output: 'error: unknown command "get-contexts" for "kubectl"'
  - command: kubectl undo deployment/hello
    exitCode: 1
    fixFails: hello has one revision
    output: 'error: unknown command "undo" for "kubectl"'
  - command: kubectl namespace shop
    exitCode: 1
    output: 'error: unknown command "namespace" for "kubectl"'
  - command: kubectl deployment scale hello --replicas=2
    exitCode: 1
    output: 'error: unknown command "deployment" for "kubectl"'
  - command: kubectl port forward web 18080:80
    exitCode: 1
    output: |-
      error: unknown command "port" for "kubectl"

      Did you mean this?
      	port-forward
  - command: kubectl rollout deployment/hello
    exitCode: 1
    output: |-
      error: unknown command "deployment/hello"
      See 'kubectl rollout -h' for help and examples
  - command: kubectl rollout rollback deployment/hello
    exitCode: 1
    fixFails: hello has one revision
    output: |-
      error: unknown command "rollback deployment/hello"
      See 'kubectl rollout -h' for help and examples
  - command: kubectl set img deployment/hello nginx=nginx
    exitCode: 1
    output: |-
      error: unknown command "img deployment/hello nginx=nginx"
      See 'kubectl set -h' for help and examples
  - command: kubectl top web
    exitCode: 1
    output: |-
      error: unknown command "web"
      See 'kubectl top -h' for help and examples
  - command: kubectl auth cani list pods
    exitCode: 1
    output: |-
      error: unknown command "cani list pods"
      See 'kubectl auth -h' for help and examples
  - command: kubectl get deploymnets
    exitCode: 1
    output: "error: the server doesn't have a resource type \"deploymnets\""
  - command: kubectl get svcs
    exitCode: 1
    output: "error: the server doesn't have a resource type \"svcs\""
  - command: kubectl get servies -A
    exitCode: 1
    output: "error: the server doesn't have a resource type \"servies\""
  - command: kubectl get config map
    exitCode: 1
    output: "error: the server doesn't have a resource type \"config\""
  - command: kubectl get config-maps
    exitCode: 1
    output: "error: the server doesn't have a resource type \"config-maps\""
  - command: kubectl get name spaces
    exitCode: 1
    output: "error: the server doesn't have a resource type \"name\""
  - command: kubectl get pods,deploymnts
    exitCode: 1
    output: "error: the server doesn't have a resource type \"deploymnts\""
  - command: kubectl get ingres
    exitCode: 1
    output: "error: the server doesn't have a resource type \"ingres\""
  - command: kubectl get shop pods
    exitCode: 1
    output: "error: the server doesn't have a resource type \"shop\""
  - command: kubectl get pods shop
    exitCode: 1
    output: 'Error from server (NotFound): pods "shop" not found'
  - command: kubectl get pods kube-system
    exitCode: 1
    output: 'Error from server (NotFound): pods "kube-system" not found'
  - command: kubectl get pods in shop
    exitCode: 1
    output: |-
      Error from server (NotFound): pods "in" not found
      Error from server (NotFound): pods "shop" not found
  - command: kubectl get pods namespace shop
    exitCode: 1
    output: |-
      Error from server (NotFound): pods "namespace" not found
      Error from server (NotFound): pods "shop" not found
  - command: kubectl get pods --ns shop
    exitCode: 1
    output: |-
      error: unknown flag: --ns
      See 'kubectl get --help' for usage.
  - command: kubectl get pods --o wide
    exitCode: 1
    output: |-
      error: unknown flag: --o
      See 'kubectl get --help' for usage.
  - command: kubectl get pods --output-wide
    exitCode: 1
    output: |-
      error: unknown flag: --output-wide
      See 'kubectl get --help' for usage.
  - command: kubectl get pods --show-label
    exitCode: 1
    output: |-
      error: unknown flag: --show-label
      See 'kubectl get --help' for usage.
  - command: kubectl get pods --showlabels
    exitCode: 1
    output: |-
      error: unknown flag: --showlabels
      See 'kubectl get --help' for usage.
  - command: kubectl get pods --labels
    exitCode: 1
    output: |-
      error: unknown flag: --labels
      See 'kubectl get --help' for usage.
  - command: kubectl get pods --sort=name
    exitCode: 1
    output: |-
      error: unknown flag: --sort
      See 'kubectl get --help' for usage.
  - command: kubectl get pods --sort-by=name
    exitCode: 0
    output: No resources found in default namespace.
  - command: kubectl get pods --follow
    exitCode: 1
    output: |-
      error: unknown flag: --follow
      See 'kubectl get --help' for usage.
  - command: kubectl get pods -f
    exitCode: 1
    output: |-
      error: flag needs an argument: 'f' in -f
      See 'kubectl get --help' for usage.
  - command: kubectl get pods --node worker-1
    exitCode: 1
    output: |-
      error: unknown flag: --node
      See 'kubectl get --help' for usage.
  - command: kubectl get pods -o=YAML2
    exitCode: 1
    output: 'error: unable to match a printer suitable for the output format "YAML2", allowed formats are: custom-columns,custom-columns-file,go-template,go-template-file,json,jsonpath,jsonpath-as-json,jsonpath-file,kyaml,name,template,templatefile,wide,yaml'
  - command: kubectl get pods -owide -Aw x
    exitCode: 1
    output: "error: a resource cannot be retrieved by name across all namespaces"
  - command: kubectl get pod/ web
    exitCode: 1
    output: "error: there is no need to specify a resource type as a separate argument when passing arguments in resource/name form (e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'"
  - command: kubectl get shop/cart
    exitCode: 1
    output: "error: the server doesn't have a resource type \"shop\""
  - command: kubectl get pod shop/cart
    exitCode: 1
    output: "error: there is no need to specify a resource type as a separate argument when passing arguments in resource/name form (e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'"
  - command: kubectl get deploy/cart
    exitCode: 1
    output: 'Error from server (NotFound): deployments.apps "cart" not found'
  - command: kubectl get pods -l "app=hello world"
    exitCode: 1
    output: "Error from server (BadRequest): Unable to find \"/v1, Resource=pods\" that match label selector \"app=hello world\", field selector \"\": found 'world', expected: ',' or 'end of string'"
  - command: kubectl get pods -l =hello
    exitCode: 1
    output: "Error from server (BadRequest): Unable to find \"/v1, Resource=pods\" that match label selector \"=hello\", field selector \"\": found '=', expected: !, identifier, or 'end of string'"
  - command: kubectl get pod 'hello-*'
    exitCode: 1
    output: 'Error from server (NotFound): pods "hello-*" not found'
  - command: kubectl get cm setings -o yaml
    exitCode: 1
    output: 'Error from server (NotFound): configmaps "setings" not found'
  - command: kubectl get secret settings
    exitCode: 1
    output: 'Error from server (NotFound): secrets "settings" not found'
  - command: kubectl get ns shopp
    exitCode: 1
    output: 'Error from server (NotFound): namespaces "shopp" not found'
  - command: kubectl get pod hello-54f9
    exitCode: 1
    output: 'Error from server (NotFound): pods "hello-54f9" not found'
  - command: kubectl describe deploy hello -o yaml
    exitCode: 1
    output: |-
      error: unknown shorthand flag: 'o' in -o
      See 'kubectl describe --help' for usage.
  - command: kubectl describe svc helo
    exitCode: 1
    output: 'Error from server (NotFound): services "helo" not found'
  - command: kubectl describe pods/ web
    exitCode: 1
    output: "error: there is no need to specify a resource type as a separate argument when passing arguments in resource/name form (e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'"
  - command: kubectl logs -f helo
    exitCode: 1
    output: 'error: error from server (NotFound): pods "helo" not found in namespace "default"'
  - command: kubectl logs svc/cart
    exitCode: 1
    output: 'error: error from server (NotFound): services "cart" not found in namespace "default"'
  - command: kubectl logs web --tail
    exitCode: 1
    output: |-
      error: flag needs an argument: --tail
      See 'kubectl logs --help' for usage.
  - command: kubectl logs web --last=5
    exitCode: 1
    output: |-
      error: unknown flag: --last
      See 'kubectl logs --help' for usage.
  - command: kubectl logs web -A
    exitCode: 1
    output: |-
      error: unknown shorthand flag: 'A' in -A
      See 'kubectl logs --help' for usage.
  - command: kubectl logs -l app=hello web
    exitCode: 1
    output: |-
      error: only a selector (-l) or a POD name is allowed
      See 'kubectl logs -h' for help and examples
  - command: kubectl logs web two
    exitCode: 1
    output: "error: container two is not valid for pod web"
  - command: kubectl logs pending -c nope
    exitCode: 1
    output: "error: container nope is not valid for pod pending"
  - command: kubectl logs app
    exitCode: 1
    output: 'error: error from server (NotFound): pods "app" not found in namespace "default"'
  - command: kubectl exec -it -- sh
    exitCode: 1
    output: "error: pod, type/name or --filename must be specified"
  - command: kubectl exec -it web --sh
    exitCode: 1
    output: |-
      error: unknown flag: --sh
      See 'kubectl exec --help' for usage.
  - command: kubectl exec -it web - sh
    exitCode: 1
    output: |-
      error: exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead
      See 'kubectl exec -h' for help and examples
  - command: kubectl exec web --it -- ls
    exitCode: 1
    output: |-
      error: unknown flag: --it
      See 'kubectl exec --help' for usage.
  - command: kubectl exec -it deployment hello -- sh
    exitCode: 1
    output: 'Error from server (NotFound): pods "deployment" not found'
  - command: kubectl exec web -- /bin/zsh
    exitCode: 1
    output: 'error: Internal error occurred: Internal error occurred: error executing command in container: failed to exec in container: failed to start exec "eef51a785ad951fe6567d1b7b1a3f314d2291142196da9865b726876689c89f5": OCI runtime exec failed: exec failed: unable to start container process: exec: "/bin/zsh": stat /bin/zsh: no such file or directory'
  - command: kubectl exec web -- nosuchtool
    exitCode: 1
    output: 'error: Internal error occurred: Internal error occurred: error executing command in container: failed to exec in container: failed to start exec "62ee465ac5492c9cbdcd6e6f81fa74e4bfa637fdcc9b21d958518b54458f3cac": OCI runtime exec failed: exec failed: unable to start container process: exec: "nosuchtool": executable file not found in $PATH'
  - command: kubectl exec worker-1 -- ls
    exitCode: 1
    output: 'Error from server (NotFound): pods "worker-1" not found'
  - command: kubectl cp web:/etc/hostname
    exitCode: 1
    output: "error: source and destination are required"
  - command: kubectl cp nothing.txt web:/tmp/
    exitCode: 1
    output: "error: nothing.txt doesn't exist in local filesystem"
  - command: kubectl cp pod.yaml hello:/tmp/
    exitCode: 1
    output: 'Error from server (NotFound): pods "hello" not found'
  - command: kubectl port-forward web 18080-80
    exitCode: 1
    output: "error: Pod 'web' does not have a named port '18080-80'"
  - command: kubectl port-forward 18080:80 web
    exitCode: 1
    output: 'Error from server (NotFound): pods "18080:80" not found'
  - command: kubectl apply -F pod.yaml
    exitCode: 1
    output: |-
      error: unknown shorthand flag: 'F' in -F
      See 'kubectl apply --help' for usage.
  - command: kubectl apply --file pod.yaml
    exitCode: 1
    output: |-
      error: unknown flag: --file
      See 'kubectl apply --help' for usage.
  - command: kubectl apply - f pod.yaml
    exitCode: 1
    output: |-
      error: Unexpected args: [- f pod.yaml]
      See 'kubectl apply -h' for help and examples
  - command: kubectl apply f pod.yaml
    exitCode: 1
    output: |-
      error: Unexpected args: [f pod.yaml]
      See 'kubectl apply -h' for help and examples
  - command: kubectl apply pod web
    exitCode: 1
    output: |-
      error: Unexpected args: [pod web]
      See 'kubectl apply -h' for help and examples
  - command: kubectl apply -f Pod.yaml
    exitCode: 1
    output: 'error: the path "Pod.yaml" does not exist'
  - command: kubectl apply -f manifest/site.yaml
    exitCode: 1
    output: 'error: the path "manifest/site.yaml" does not exist'
  - command: kubectl apply -f my pod.yaml
    exitCode: 1
    output: |-
      error: Unexpected args: [pod.yaml]
      See 'kubectl apply -h' for help and examples
  - command: kubectl apply -f ~/pod.yaml
    exitCode: 1
    output: 'error: the path "/home/learner/pod.yaml" does not exist'
  - command: kubectl apply -f chart
    exitCode: 1
    output: |-
      error validating "chart/Chart.yaml": error validating data: kind not set; if you choose to ignore these errors, turn validation off with --validate=false
      error validating "chart/values.yaml": error validating data: [apiVersion not set, kind not set]; if you choose to ignore these errors, turn validation off with --validate=false
  - command: kubectl apply -f chart/templates/cm.yaml
    exitCode: 1
    output: 'error: error parsing chart/templates/cm.yaml: error converting YAML to JSON: yaml: invalid map key: map[interface {}]interface {}{".Release.Name":interface {}(nil)}'
  - command: kubectl apply -f pod.yaml -n shpo
    exitCode: 1
    output: 'Error from server (NotFound): error when creating "pod.yaml": namespaces "shpo" not found'
  - command: kubectl -f pod.yaml
    exitCode: 1
    output: |-
      error: unknown shorthand flag: 'f' in -f
      See 'kubectl --help' for usage.
  - command: kubectl create deployment my app --image=nginx
    exitCode: 1
    output: |-
      error: exactly one NAME is required, got 2
      See 'kubectl create deployment -h' for help and examples
  - command: kubectl create deployment x --img=nginx
    exitCode: 1
    output: |-
      error: unknown flag: --img
      See 'kubectl create deployment --help' for usage.
  - command: kubectl create deployment x --image nginx --port
    exitCode: 1
    output: |-
      error: flag needs an argument: --port
      See 'kubectl create deployment --help' for usage.
  - command: kubectl create deployment x --image=nginx --labels=a=b
    exitCode: 1
    output: |-
      error: unknown flag: --labels
      See 'kubectl create deployment --help' for usage.
  - command: kubectl create deployment x --image=nginx --env A=b
    exitCode: 1
    output: |-
      error: unknown flag: --env
      See 'kubectl create deployment --help' for usage.
  - command: kubectl create deployment x --image=
    exitCode: 1
    output: 'error: failed to create deployment: Deployment.apps "x" is invalid: spec.template.spec.containers: Required value'
  - command: kubectl create deployment x --image=nginx -o yaml --dry-run=clinet
    exitCode: 1
    output: 'error: Invalid dry-run value (clinet). Must be "none", "server", or "client".'
  - command: kubectl create ns Shop
    exitCode: 1
    output: "The Namespace \"Shop\" is invalid: metadata.name: Invalid value: \"Shop\": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')"
  - command: kubectl create daemonset d --image=nginx
    exitCode: 1
    output: |-
      error: unknown flag: --image
      See 'kubectl create --help' for usage.
  - command: kubectl create pvc data
    exitCode: 1
    output: |-
      error: Unexpected args: [pvc data]
      See 'kubectl create -h' for help and examples
  - command: kubectl create job j
    exitCode: 1
    output: "error: either --image or --from must be specified"
  - command: kubectl create cronjob c --image=busybox
    exitCode: 1
    output: 'error: required flag(s) "schedule" not set'
  - command: kubectl create configmap c --from-literal a b
    exitCode: 1
    output: |-
      error: exactly one NAME is required, got 2
      See 'kubectl create configmap -h' for help and examples
  - command: kubectl create configmap c --literal=a=b
    exitCode: 1
    output: |-
      error: unknown flag: --literal
      See 'kubectl create configmap --help' for usage.
  - command: kubectl create configmap c --from-literal=a=b --from-literal=a=c
    exitCode: 1
    output: 'error: cannot add key "a", another key by that name already exists in Data for ConfigMap "c"'
  - command: kubectl create secret generic s --from-literal="my key=b"
    exitCode: 1
    output: "error: \"my key\" is not valid key name for a Secret a valid config key must consist of alphanumeric characters, '-', '_' or '.' (e.g. 'key.name',  or 'KEY_NAME',  or 'key-name', regex used for validation is '[-._a-zA-Z0-9]+')"
  - command: kubectl create secret tls t --cert=a.crt --key=a.key
    exitCode: 1
    output: "error: Cannot read file a.crt, open a.crt: no such file or directory"
  - command: kubectl create ingress i --rule=web:80
    exitCode: 1
    output: "error: rule web:80 is invalid and should be in format host/path=svcname:svcport[,tls[=secret]]"
  - command: kubectl create ingress i
    exitCode: 1
    output: "error: not enough information provided: every ingress has to either specify a default-backend (which catches all traffic) or a list of rules (which catch specific paths)"
  - command: kubectl create token nobody
    exitCode: 1
    output: 'error: failed to create token: serviceaccounts "nobody" not found'
  - command: kubectl create role r --verbs=get --resource=pods
    exitCode: 1
    output: |-
      error: unknown flag: --verbs
      See 'kubectl create role --help' for usage.
  - command: kubectl create clusterrolebinding b --role=view --user=jane
    exitCode: 1
    output: |-
      error: unknown flag: --role
      See 'kubectl create clusterrolebinding --help' for usage.
  - command: kubectl create service nodeport x
    exitCode: 1
    output: "error: at least one tcp port specifier must be provided"
  - command: kubectl run --image=nginx
    exitCode: 1
    output: |-
      error: NAME is required for run
      See 'kubectl run -h' for help and examples
  - command: kubectl run x --image=busybox --command sh -c date
    exitCode: 1
    output: |-
      error: unknown shorthand flag: 'c' in -c
      See 'kubectl run --help' for usage.
  - command: kubectl run x --image=nginx --port=http
    exitCode: 1
    output: 'error: strconv.Atoi: parsing "http": invalid syntax'
  - command: kubectl run x --image=nginx --env=A
    exitCode: 1
    output: "error: invalid env: A"
  - command: kubectl run x --image=NGINX
    exitCode: 1
    output: 'error: Invalid image name "NGINX": invalid reference format'
  - command: kubectl run X --image=nginx
    exitCode: 1
    output: |-
      The Pod "X" is invalid: 
      * metadata.name: Invalid value: "X": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')
      * spec.containers[0].name: Invalid value: "X": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')
  - command: kubectl delete deployment
    exitCode: 1
    output: "error: resource(s) were provided, but no name was specified"
  - command: kubectl delete all
    exitCode: 1
    output: "error: resource(s) were provided, but no name was specified"
  - command: kubectl delete deployment web
    exitCode: 1
    output: 'Error from server (NotFound): deployments.apps "web" not found'
  - command: kubectl delete pod --all-pods
    exitCode: 1
    output: |-
      error: unknown flag: --all-pods
      See 'kubectl delete --help' for usage.
  - command: kubectl delete pod web -f
    exitCode: 1
    output: |-
      error: flag needs an argument: 'f' in -f
      See 'kubectl delete --help' for usage.
  - command: kubectl delete -f pod.yml
    exitCode: 1
    output: 'error: the path "pod.yml" does not exist'
  - command: kubectl edit web
    exitCode: 1
    output: "error: the server doesn't have a resource type \"web\""
  - command: kubectl edit deployment cart
    exitCode: 1
    output: 'Error from server (NotFound): deployments.apps "cart" not found'
  - command: kubectl scale deployment/hello replicas=3
    exitCode: 1
    output: 'error: required flag(s) "replicas" not set'
  - command: kubectl scale deployment hello --replica 3
    exitCode: 1
    output: |-
      error: unknown flag: --replica
      See 'kubectl scale --help' for usage.
  - command: kubectl scale deployment cart --replicas=2
    exitCode: 1
    output: 'Error from server (NotFound): deployments.apps "cart" not found'
  - command: kubectl scale svc hello --replicas=2
    exitCode: 1
    output: "Error from server (NotFound): the server could not find the requested resource"
  - command: kubectl scale deployment --replicas=2
    exitCode: 1
    output: "error: resource(s) were provided, but no name was specified"
  - command: kubectl expose hello --port=80
    exitCode: 1
    output: "error: the server doesn't have a resource type \"hello\""
  - command: kubectl expose deployment hello --port=80:8080 --name=y
    exitCode: 1
    output: 'error: strconv.Atoi: parsing "80:8080": invalid syntax'
  - command: kubectl expose deployment hello --port=80 --targetPort=80 --name=y
    exitCode: 1
    output: |-
      error: unknown flag: --targetPort
      See 'kubectl expose --help' for usage.
  - command: kubectl expose deployment hello --port=99999 --name=y
    exitCode: 1
    output: |-
      The Service "y" is invalid: 
      * spec.ports[0].port: Invalid value: 99999: must be between 1 and 65535, inclusive
      * spec.ports[0].targetPort: Invalid value: 99999: must be between 1 and 65535, inclusive
  - command: kubectl set image deployment/helo nginx=nginx:1.26
    exitCode: 1
    output: 'Error from server (NotFound): deployments.apps "helo" not found'
  - command: kubectl set image deployment/hello --image=nginx:1.26
    exitCode: 1
    output: |-
      error: unknown flag: --image
      See 'kubectl set image --help' for usage.
  - command: kubectl set env deployment/hello A
    exitCode: 1
    output: "error: there is no need to specify a resource type as a separate argument when passing arguments in resource/name form (e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'"
  - command: kubectl set resources deployment/hello --limits=memory=1GB
    exitCode: 1
    output: "error: quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'"
  - command: kubectl rollout status
    exitCode: 1
    output: "error: required resource not specified"
  - command: kubectl rollout status deployment/cart
    exitCode: 1
    output: 'Error from server (NotFound): deployments.apps "cart" not found'
  - command: kubectl rollout history deployment/hello --revision=7
    exitCode: 1
    output: "error: unable to find the specified revision"
  - command: kubectl rollout undo deployment/hello --revision=1
    exitCode: 1
    output: |-
      error: unknown flag: --revision
      See 'kubectl rollout undo --help' for usage.
  - command: kubectl label web a=b
    exitCode: 1
    output: "error: the server doesn't have a resource type \"web\""
  - command: kubectl label pod web "a=b c"
    exitCode: 1
    output: "error: invalid label value: \"a=b c\": a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyValue',  or 'my_value',  or '12345', regex used for validation is '(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?')"
  - command: kubectl label node worker1 disk=ssd
    exitCode: 1
    output: 'Error from server (NotFound): nodes "worker1" not found'
  - command: kubectl annotate pod web note
    exitCode: 1
    output: "error: at least one annotation update is required"
  - command: kubectl taint worker-1 a=b:NoSchedule
    exitCode: 1
    output: the server doesn't have a resource type "worker-1"
  - command: kubectl drain
    exitCode: 1
    output: |-
      error: USAGE: drain NODE [flags]
      See 'kubectl drain -h' for help and examples
  - command: kubectl cordon node worker-1
    exitCode: 1
    output: 'Error from server (NotFound): nodes "node" not found'
  - command: kubectl explain deploymnet
    exitCode: 1
    output: the server doesn't have a resource type "deploymnet"
  - command: kubectl explain deployment.replicas
    exitCode: 1
    output: |-
      GROUP:      apps
      KIND:       Deployment
      VERSION:    v1

      error: field "replicas" does not exist
  - command: kubectl explain
    exitCode: 1
    output: 'error: You must specify the type of resource to explain. Use "kubectl api-resources" for a complete list of supported resources.'
  - command: kubectl auth can-i pods
    exitCode: 1
    output: |-
      error: you must specify two arguments: verb resource or verb resource/resourceName.
      See 'kubectl auth can-i -h' for help and examples.
  - command: kubectl config use orrery2
    exitCode: 1
    output: 'error: no context exists with the name: "orrery2"'
  - command: kubectl config set-context --current --namespce=shop
    exitCode: 1
    output: |-
      error: unknown flag: --namespce
      See 'kubectl config set-context --help' for usage.
  - command: kubectl patch deployment hello '{"spec":{"replicas":2}}'
    exitCode: 1
    output: "error: must specify --patch or --patch-file containing the contents of the patch"
  - command: kubectl patch svc hello -p '{"spec":{"clusterIP":"10.96.0.99"}}'
    exitCode: 1
    output: 'The Service "hello" is invalid: spec.clusterIPs[0]: Invalid value: ["10.96.0.99"]: may not change once set'
  - command: kubectl delete pod web --as=jane
    exitCode: 1
    output: 'Error from server (Forbidden): pods "web" is forbidden: User "jane" cannot delete resource "pods" in API group "" in the namespace "default"'
  - command: kubectl debug web
    exitCode: 1
    output: "error: you must specify --image when not using --copy-to."
  - command: kubectl kustomize manifests
    exitCode: 1
    output: "error: unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in directory '/home/learner/manifests'"
  - command: helm lsit
    exitCode: 1
    output: |-
      Error: unknown command "lsit" for "helm"

      Did you mean this?
      	lint
      	list

      Run 'helm --help' for usage.
  - command: helm install
    exitCode: 1
    output: |-
      Error: "helm install" requires at least 1 argument

      Usage:  helm install [NAME] [CHART] [flags]
  - command: helm install x ./chart --values badvalues.yaml
    exitCode: 1
    output: "Error: INSTALLATION FAILED: failed to parse badvalues.yaml: cannot unmarshal yaml document: error converting YAML to JSON: yaml: line 2: found a tab character that violates indentation"
  - command: helm install x ./chart --namespce shop
    exitCode: 1
    output: "Error: unknown flag: --namespce"
  - command: helm install x ./chart/Chart.yaml
    exitCode: 1
    output: "Error: INSTALLATION FAILED: file '/home/learner/chart/Chart.yaml' seems to be a YAML file, but expected a gzipped archive"
  - command: helm upgrade stie ./chart
    exitCode: 1
    output: 'Error: UPGRADE FAILED: "stie" has no deployed releases'
  - command: helm upgrade ./chart site
    exitCode: 1
    output: "Error: non-absolute URLs should be in form of repo_name/path_to_chart, got: site"
  - command: helm uninstall
    exitCode: 1
    output: |-
      Error: "helm uninstall" requires at least 1 argument

      Usage:  helm uninstall RELEASE_NAME [...] [flags]
  - command: helm uninstall ./chart
    exitCode: 1
    output: "Error: uninstall: Release name is invalid: ./chart"
  - command: helm delete nothing
    exitCode: 1
    output: "Error: uninstall: Release not loaded: nothing: release: not found"
  - command: helm get values docs
    exitCode: 1
    output: "Error: release: not found"
  - command: helm history docs
    exitCode: 1
    output: "Error: release: not found"
  - command: helm rollback site one
    exitCode: 1
    output: 'Error: could not convert revision to a number: strconv.Atoi: parsing "one": invalid syntax'
  - command: helm show values site
    exitCode: 1
    output: "Error: non-absolute URLs should be in form of repo_name/path_to_chart, got: site"
  - command: helm template ./chrat
    exitCode: 1
    output: 'Error: path "./chrat" not found'
  - command: helm list releases
    exitCode: 1
    output: |-
      Error: "helm list" accepts no arguments

      Usage:  helm list [flags]
  - command: helm repo list
    exitCode: 0
    output: no repositories to show
  - command: kubectl apply -f b-metadata.yaml
    exitCode: 1
    output: |-
      error: error when retrieving current configuration of:
      Resource: "/v1, Resource=pods", GroupVersionKind: "/v1, Kind=Pod"
      Name: "", Namespace: "default"
      from server for: "b-metadata.yaml": resource name may not be empty
  - command: kubectl apply -f b-image.yaml
    exitCode: 1
    output: 'Error from server (BadRequest): error when creating "b-image.yaml": Pod in version "v1" cannot be handled as a Pod: strict decoding error: unknown field "spec.containers[0].imge"'
  - command: kubectl apply -f b-replicas.yaml
    exitCode: 1
    output: 'Error from server (BadRequest): error when creating "b-replicas.yaml": Deployment in version "v1" cannot be handled as a Deployment: strict decoding error: unknown field "replicas"'
  - command: kubectl apply -f b-podreplicas.yaml
    exitCode: 1
    output: 'Error from server (BadRequest): error when creating "b-podreplicas.yaml": Pod in version "v1" cannot be handled as a Pod: strict decoding error: unknown field "spec.replicas"'
  - command: kubectl apply -f b-labels.yaml
    exitCode: 1
    output: 'Error from server (BadRequest): error when creating "b-labels.yaml": Pod in version "v1" cannot be handled as a Pod: strict decoding error: unknown field "labels"'
  - command: kubectl apply -f b-labellist.yaml
    exitCode: 1
    output: 'error: unable to decode "b-labellist.yaml": json: cannot unmarshal array into Go struct field ObjectMeta.metadata.labels of type map[string]string'
  - command: kubectl apply -f b-labeleq.yaml
    exitCode: 1
    output: 'error: unable to decode "b-labeleq.yaml": json: cannot unmarshal string into Go struct field ObjectMeta.metadata.labels of type map[string]string'
  - command: kubectl apply -f b-volumes.yaml
    exitCode: 1
    output: 'Error from server (BadRequest): error when creating "b-volumes.yaml": Pod in version "v1" cannot be handled as a Pod: strict decoding error: unknown field "spec.containers[0].volumes"'
  - command: kubectl apply -f b-mounts.yaml
    exitCode: 1
    output: 'Error from server (BadRequest): error when creating "b-mounts.yaml": Pod in version "v1" cannot be handled as a Pod: strict decoding error: unknown field "spec.volumeMounts"'
  - command: kubectl apply -f b-ports.yaml
    exitCode: 1
    output: 'Error from server (BadRequest): error when creating "b-ports.yaml": Pod in version "v1" cannot be handled as a Pod: json: cannot unmarshal number into Go struct field Container.spec.containers.ports of type v1.ContainerPort'
  - command: kubectl apply -f b-portmap.yaml
    exitCode: 1
    output: 'The Pod "v" is invalid: spec.containers[0].ports[0].containerPort: Invalid value: 70000: must be between 1 and 65535, inclusive'
  - command: kubectl apply -f b-targetport.yaml
    exitCode: 1
    output: 'Error from server (BadRequest): error when creating "b-targetport.yaml": Pod in version "v1" cannot be handled as a Pod: strict decoding error: unknown field "spec.containers[0].ports[0].port"'
  - command: kubectl apply -f b-args.yaml
    exitCode: 1
    output: 'Error from server (BadRequest): error when creating "b-args.yaml": Pod in version "v1" cannot be handled as a Pod: json: cannot unmarshal number into Go struct field Container.spec.containers.command of type string'
  - command: kubectl apply -f b-limit.yaml
    exitCode: 1
    output: 'Error from server (BadRequest): error when creating "b-limit.yaml": Pod in version "v1" cannot be handled as a Pod: strict decoding error: unknown field "spec.containers[0].resources.memory"'
  - command: kubectl apply -f b-noseparator.yaml
    exitCode: 1
    output: 'Error from server (BadRequest): error when creating "b-noseparator.yaml": Service in version "v1" cannot be handled as a Service: json: cannot unmarshal string into Go struct field ServicePort.spec.ports.port of type int32'
  - command: kubectl apply -f b-second.yaml
    exitCode: 1
    output: |-
      pod/web unchanged
      Error from server (BadRequest): error when creating "b-second.yaml": Service in version "v1" cannot be handled as a Service: json: cannot unmarshal object into Go struct field ServiceSpec.spec.ports of type []v1.ServicePort
  - command: kubectl apply -f b-noports.yaml
    exitCode: 1
    output: 'The Service "s" is invalid: spec.ports: Required value'
  - command: kubectl apply -f b-protocol.yaml
    exitCode: 1
    output: 'The Service "s" is invalid: spec.ports[0].protocol: Unsupported value: "HTTP": supported values: "SCTP", "TCP", "UDP"'
  - command: kubectl apply -f b-nocontainers.yaml
    exitCode: 1
    output: 'The Pod "v" is invalid: spec.containers: Required value'
  - command: kubectl apply -f b-nolabels.yaml
    exitCode: 1
    output: 'The Deployment "v" is invalid: spec.template.metadata.labels: Invalid value: null: `selector` does not match template `labels`'
  - command: kubectl apply -f b-negative.yaml
    exitCode: 1
    output: 'The Deployment "v" is invalid: spec.replicas: Invalid value: -1: must be greater than or equal to 0'
  - command: kubectl apply -f b-existing.yaml
    exitCode: 1
    output: |-
      Warning: resource deployments/hello is missing the kubectl.kubernetes.io/last-applied-configuration annotation which is required by kubectl apply. kubectl apply should only be used on resources created declaratively by either kubectl create --save-config or kubectl apply. The missing annotation will be patched automatically.
      The request is invalid: patch: Invalid value: "map[metadata:map[annotations:map[kubectl.kubernetes.io/last-applied-configuration:{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"metadata\":{\"annotations\":{},\"name\":\"hello\",\"namespace\":\"default\"},\"spec\":{\"replicas\":\"3\",\"selector\":{\"matchLabels\":{\"app\":\"hello\"}},\"template\":{\"metadata\":{\"labels\":{\"app\":\"hello\"}},\"spec\":{\"containers\":[{\"image\":\"nginx:1.27\",\"name\":\"app\"}]}}}}\n]] spec:map[replicas:3 template:map[spec:map[]]]]": unrecognized type: int32
  - command: kubectl apply -f b-existing2.yaml
    exitCode: 1
    output: |-
      Warning: resource deployments/hello is missing the kubectl.kubernetes.io/last-applied-configuration annotation which is required by kubectl apply. kubectl apply should only be used on resources created declaratively by either kubectl create --save-config or kubectl apply. The missing annotation will be patched automatically.
      The request is invalid: patch: Invalid value: "map[metadata:map[annotations:map[kubectl.kubernetes.io/last-applied-configuration:{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"metadata\":{\"annotations\":{},\"name\":\"hello\",\"namespace\":\"default\"},\"spec\":{\"replica\":3,\"selector\":{\"matchLabels\":{\"app\":\"hello\"}},\"template\":{\"metadata\":{\"labels\":{\"app\":\"hello\"}},\"spec\":{\"containers\":[{\"image\":\"nginx:1.27\",\"name\":\"app\"}]}}}}\n]] spec:map[replica:3 template:map[spec:map[]]]]": strict decoding error: unknown field "spec.replica"
  - command: kubectl apply -f b-cronversion.yaml
    exitCode: 1
    output: |-
      error: resource mapping not found for name: "c" namespace: "" from "b-cronversion.yaml": no matches for kind "CronJob" in version "batch/v1beta1"
      ensure CRDs are installed first
  - command: kubectl apply -f b-appv1.yaml
    exitCode: 1
    output: |-
      error: resource mapping not found for name: "v" namespace: "" from "b-appv1.yaml": no matches for kind "Deployment" in version "app/v1"
      ensure CRDs are installed first
  - command: kubectl apply -f b-upperv.yaml
    exitCode: 1
    output: |-
      error: resource mapping not found for name: "v" namespace: "" from "b-upperv.yaml": no matches for kind "Pod" in version "V1"
      ensure CRDs are installed first
  - command: kubectl apply -f b-plural.yaml
    exitCode: 1
    output: |-
      error: resource mapping not found for name: "v" namespace: "" from "b-plural.yaml": no matches for kind "Pods" in version "v1"
      ensure CRDs are installed first
  - command: kubectl apply -f b-nameindent.yaml
    exitCode: 1
    output: |-
      error: error when retrieving current configuration of:
      Resource: "/v1, Resource=pods", GroupVersionKind: "/v1, Kind=Pod"
      Name: "", Namespace: "default"
      from server for: "b-nameindent.yaml": resource name may not be empty
  - command: kubectl apply -f b-curly.yaml
    exitCode: 1
    output: "error: error parsing b-curly.yaml: error converting YAML to JSON: yaml: line 9: did not find expected ',' or ']'"
  - command: kubectl apply -f b-access.yaml
    exitCode: 1
    output: 'The PersistentVolumeClaim "c" is invalid: spec.accessModes: Unsupported value: "RWO": supported values: "ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod"'
  - command: kubectl apply -f b-role.yaml
    exitCode: 1
    output: 'The Role "r" is invalid: rules[0].apiGroups: Required value: resource rules must supply at least one api group'
  - command: kubectl apply -f b-oldingress.yaml
    exitCode: 1
    output: 'Error from server (BadRequest): error when creating "b-oldingress.yaml": Ingress in version "v1" cannot be handled as a Ingress: strict decoding error: unknown field "spec.defaultBackend.serviceName", unknown field "spec.defaultBackend.servicePort"'
  - command: kubectl apply -f b-text.yaml
    exitCode: 1
    output: 'error: error validating "b-text.yaml": error validating data: invalid object to validate; if you choose to ignore these errors, turn validation off with --validate=false'
  - command: kubectl apply -f b-cname.yaml
    exitCode: 1
    output: "The Pod \"v\" is invalid: spec.containers[0].name: Invalid value: \"My App\": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')"
  - command: kubectl apply -f b-toleration.yaml
    exitCode: 1
    output: "The Pod \"v\" is invalid: spec.tolerations[0].operator: Invalid value: \"b\": value must be empty when `operator` is 'Exists'"
  - command: kubectl apply -f a-ing.yaml
    output: |
      Error from server (BadRequest): error when creating "a-ing.yaml": Ingress in version "v1" cannot be handled as a Ingress: strict decoding error: unknown field "spec.rules[0].http.paths[0].backend.serviceName", unknown field "spec.rules[0].http.paths[0].backend.servicePort"
    exitCode: 1
  - command: kubectl apply -f a-rb.yaml
    output: |
      The RoleBinding "rb" is invalid: subjects[0].apiGroup: Unsupported value: "rbac.authorization.k8s.io": supported values: ""
    exitCode: 1
  - command: kubectl apply -f a-compose.yaml
    output: |
      error: error validating "a-compose.yaml": error validating data: [apiVersion not set, kind not set]; if you choose to ignore these errors, turn validation off with --validate=false
    exitCode: 1
  - command: kubectl apply -f a-gen.yaml
    output: |
      error: from gen-: cannot use generate name with apply
    exitCode: 1
  - command: kubectl set image deployment hello nginx:1.28
    output: |
      Error from server (NotFound): deployments.apps "nginx:1.28" not found
    exitCode: 1
  - command: kubectl create configmap c --from-literal=a:b
    output: |
      error: invalid literal source a:b, expected key=value
    exitCode: 1
  - command: kubectl expose deployment hello --port=8080:80 --name=np2
    output: |
      error: strconv.Atoi: parsing "8080:80": invalid syntax
    exitCode: 1
  - command: kubectl get namespace shop pods
    output: |
      NAME   STATUS   AGE
      shop   Active   48s
      Error from server (NotFound): namespaces "pods" not found
    exitCode: 1
  - command: kubectl get pods | grep hello | awk '{print $1}' | kubectl delete pod
    output: |
      error: resource(s) were provided, but no name was specified
    exitCode: 1
  - command: helm search nginx
    fixFails: there is no repository
    output: "Available Commands:

      \  hub         search for charts in the Artifact Hub or your own hub instance

      \  repo        search repositories for a keyword in charts


      Flags:

      \  -h, --help   help for search


      Global Flags:

      \      --burst-limit int                 client-side default throttling limit (default 100)

      \      --color string                    use colored output (never, auto, always) (default \"auto\")

      \      --colour string                   use colored output (never, auto, always) (default \"auto\")

      \      --content-cache string            path to the directory containing cached content (e.g. charts) (default \"/home/learner/.cache/helm/content\")

      \      --debug                           enable verbose output

      \     "
    exitCode: 0
  - command: helm get site
    output: |-
      Available Commands:
        all         download all information for a named release
        hooks       download all hooks for a named release
        manifest    download the manifest for a named release
        metadata    This command fetches metadata for a given release
        notes       download the notes for a named release
        values      download the values file for a named release

      Flags:
        -h, --help   help for get

      Global Flags:
            --burst-limit int                 client-side default throttling limit (default 100)
            --color string                    use colored output (never, auto, always) (default "auto")
            --colour string                   use colored output (never, auto, always) (default "auto"
    exitCode: 0
  - command: kubectl apply -f c-recreate.yaml
    output: |
      The Deployment "rec" is invalid: spec.strategy.rollingUpdate: Forbidden: may not be specified when strategy `type` is 'Recreate'
    exitCode: 1
  - command: kubectl apply -f c-pv.yaml
    output: |
      The PersistentVolume "pv1" is invalid: spec: Required value: must specify a volume type
    exitCode: 1
  - command: kubectl apply -f c-cidr.yaml
    output: |
      The NetworkPolicy "np" is invalid: spec.ingress[0].from[0].ipBlock.cidr: Invalid value: "10.0.0.1": must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)
    exitCode: 1
  - command: kubectl apply -f c-sec.yaml
    output: |
      Error from server (BadRequest): error when creating "c-sec.yaml": Pod in version "v1" cannot be handled as a Pod: strict decoding error: unknown field "spec.securityContext.capabilities"
    exitCode: 1
  - command: kubectl apply -f c-dots.yaml
    output: |
      error: error parsing c-dots.yaml: error converting YAML to JSON: yaml: line 7: mapping values are not allowed in this context
    exitCode: 1
  - command: kubectl apply -f c-list.yaml
    output: |
      error: error validating "c-list.yaml": error validating data: invalid object to validate; if you choose to ignore these errors, turn validation off with --validate=false
    exitCode: 1
  - command: kubectl apply -f c-space.yaml
    output: |
      error: error parsing c-space.yaml: error converting YAML to JSON: yaml: line 8: mapping values are not allowed in this context
    exitCode: 1
  - command: kubectl apply -f c-path.yaml
    output: |
      The Ingress "p" is invalid: spec.rules[0].host: Invalid value: "http://shop.example": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')
    exitCode: 1
  - command: kubectl apply -k kust
    output: |
      error: accumulating resources: accumulation err='accumulating resources from 'deploy.yml': evalsymlink failure on '/home/learner/kust/deploy.yml' : lstat /home/learner/kust/deploy.yml: no such file or directory': must build at directory: not a valid directory: evalsymlink failure on '/home/learner/kust/deploy.yml' : lstat /home/learner/kust/deploy.yml: no such file or directory
    exitCode: 1
  - command: kubectl apply -f kust/kustomization.yaml
    fixFails: the kustomization lists a missing file
    output: |
      error: error validating "kust/kustomization.yaml": error validating data: [apiVersion not set, kind not set]; if you choose to ignore these errors, turn validation off with --validate=false
    exitCode: 1
  - command: kubectl get all namespaces
    output: |
      error: you must specify only one resource
    exitCode: 1
  - command: kubectl get pod logs web
    output: |
      NAME   READY   STATUS    RESTARTS   AGE
      web    1/1     Running   0          3m1s
      Error from server (NotFound): pods "logs" not found
    exitCode: 1
  - command: kubectl set resources deployment hello --limits=cpu:200m
    output: |
      error: Invalid argument syntax cpu:200m, expected <resource>=<value>
    exitCode: 1
  - command: kubectl create job j --from=tick
    fixFails: there is no CronJob tick
    output: |
      error: the server doesn't have a resource type "tick"
    exitCode: 1
  - command: echo aHVudGVyMg | base64 -decode
    output: |
      base64: invalid option -- 'e'
      Try 'base64 --help' for more information.
    exitCode: 1
  - command: kubectl apply -f d-aff.yaml
    output: |
      The Pod "aff" is invalid: spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[0].operator: Invalid value: "Equals": not a valid selector operator
    exitCode: 1
  - command: kubectl apply -f d-comment.yaml
    output: |
      error: error parsing d-comment.yaml: error converting YAML to JSON: yaml: line 2: mapping values are not allowed in this context
    exitCode: 1
  - command: kubectl apply -f d-block.yaml
    output: |
      error: error parsing d-block.yaml: error converting YAML to JSON: yaml: line 8: could not find expected ':'
    exitCode: 1
  - command: kubectl apply -f d-tls.yaml
    output: |
      The Secret "t" is invalid: 
      * data[tls.crt]: Required value
      * data[tls.key]: Required value
    exitCode: 1
  - command: kubectl apply -f d-ds.yaml
    output: |
      Error from server (BadRequest): error when creating "d-ds.yaml": DaemonSet in version "v1" cannot be handled as a DaemonSet: strict decoding error: unknown field "spec.replicas"
    exitCode: 1
  - command: kubectl apply -f d-var.yaml
    output: |
      The ConfigMap "${NAME}" is invalid: metadata.name: Invalid value: "${NAME}": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')
    exitCode: 1
  - command: kubectl ssh worker-1
    output: |
      error: unknown command "ssh" for "kubectl"

      Did you mean this?
      	set
    exitCode: 1
  - command: kubectl delete pods --all web
    output: |
      error: name cannot be provided when a selector is specified
    exitCode: 1
  - command: kubectl create namespace -n test
    output: |
      error: exactly one NAME is required, got 0
      See 'kubectl create namespace -h' for help and examples
    exitCode: 1
  - command: kubectl apply -f e-env.yaml
    output: |
      Error from server (BadRequest): error when creating "e-env.yaml": Pod in version "v1" cannot be handled as a Pod: json: cannot unmarshal string into Go struct field Container.spec.containers.env of type v1.EnvVar
    exitCode: 1
  - command: kubectl apply -f e-sep.yaml
    output: |
      error: error parsing e-sep.yaml: error converting YAML to JSON: yaml: line 6: could not find expected ':'
    exitCode: 1
  - command: kubectl apply -f e-cmd.yaml
    output: |
      error: error parsing e-cmd.yaml: error converting YAML to JSON: yaml: line 8: did not find expected ',' or ']'
    exitCode: 1
  - command: kubectl apply -f e-rules.yaml
    output: |
      The Role "e10" is invalid: rules[0].apiGroups: Required value: resource rules must supply at least one api group
    exitCode: 1
  - command: kubectl kustomize k2
    output: |
      error: invalid Kustomization: json: unknown field "resource"
    exitCode: 1
  - command: kubectl apply -f -
    output: |
      error: no objects passed to apply
    exitCode: 1
  - command: kubectl get pods -o json | jq .items[0].metadata.name.
    output: |
      jq: error: syntax error, unexpected $end, expecting FORMAT or QQSTRING_START (Unix shell quoting issues?) at <top-level>, line 1:
      .items[0].metadata.name.                       
      jq: 1 compile error
    exitCode: 3
  - command: kubectl get pods -o go-template={{.items}
    output: |
      error: error parsing template {{.items}, template: output:1: bad character U+007D '}'
    exitCode: 1
  - command: kubectl get events --for pod/web
    output: |
      error: unknown flag: --for
      See 'kubectl get --help' for usage.
    exitCode: 1
  - command: kubectl edit deployment hello --replicas=3
    output: |
      error: unknown flag: --replicas
      See 'kubectl edit --help' for usage.
    exitCode: 1
  - command: kubectl scale deployment hello --current-replicas=5 --replicas=2
    output: |
      error: Expected replicas to be 5, was 1
    exitCode: 1
  - command: kubectl set serviceaccount deployment hello
    output: |
      error: resource(s) were provided, but no name was specified
    exitCode: 1
  - command: kubectl create pdb p --selector=app=hello
    output: |
      error: one of min-available or max-unavailable must be specified
    exitCode: 1
  - command: kubectl create secret docker-registry reg --docker-username=me
    output: |
      error: either --from-file or the combination of --docker-username, --docker-password and --docker-server is required
    exitCode: 1
  - command: kubectl create deployment shop --image=nginx:1.27 --dry-run=client -o yaml shop.yaml
    output: |
      error: exactly one NAME is required, got 2
      See 'kubectl create deployment -h' for help and examples
    exitCode: 1
  - command: kubectl apply -f f-dry.yaml
    output: |
      error: error validating "f-dry.yaml": error validating data: invalid object to validate; if you choose to ignore these errors, turn validation off with --validate=false
    exitCode: 1
  - command: kubectl explain hello.spec
    output: |
      the server doesn't have a resource type "hello"
    exitCode: 1
  - command: kubectl explain env
    output: |
      the server doesn't have a resource type "env"
    exitCode: 1
  - command: kubectl debug deploy/hello --image=busybox:1.36
    output: |
      --profile=legacy is deprecated and will be removed in the future. It is recommended to explicitly specify a profile, for example "--profile=general".
      error: "apps/v1, Kind=Deployment" not supported by debug
    exitCode: 1
  - command: kubectl debug web --profile=general --image=busybox:1.36 --target=nginx
    output: |
      Targeting container "nginx". If you don't see processes from this container it may be because the container runtime doesn't support this feature.
      Defaulting debug container name to debugger-vhjqs.
      The Pod "web" is invalid: spec.ephemeralContainers[0].targetContainerName: Not found: "nginx"
    exitCode: 1
  - command: kubectl delete -l app=nothing
    output: |
      error: at least one resource must be specified to use a selector
    exitCode: 1
  - command: kubectl delete pods -l app=helo
    output: |
      No resources found
    exitCode: 0
  - command: kubectl get pods -l name=hello
    output: |
      No resources found in default namespace.
    exitCode: 0
  - command: kubectl apply -f pod.yaml shop
    output: |
      error: Unexpected args: [shop]
      See 'kubectl apply -h' for help and examples
    exitCode: 1
  - command: kubectl delete configmap service nothing
    output: |
      Error from server (NotFound): configmaps "service" not found
      Error from server (NotFound): configmaps "nothing" not found
    exitCode: 1
  - command: kubectl scale deployment hello --replicas=NUMBER
    output: |
      error: invalid argument "NUMBER" for "--replicas" flag: strconv.ParseInt: parsing "NUMBER": invalid syntax
      See 'kubectl scale --help' for usage.
    exitCode: 1
  - command: kubectl expose pod hello --port 80
    output: |
      Error from server (NotFound): pods "hello" not found
    exitCode: 1
  - command: kubectl expose deployment hello --port=8080
    output: |
      Error from server (AlreadyExists): services "hello" already exists
    exitCode: 1
  - command: lab why hello
    output: |
      lab: Name one object with its kind, such as pod/web or svc/shop.
      usage: lab why KIND/NAME [-n NAMESPACE] [--json]
    exitCode: 1
  - command: lab http helo.default
    output: |
      lab: Name or service not known
    exitCode: 1
  - command: lab http cart.shop
    output: |
      lab: Name or service not known
    exitCode: 1
  - command: hello.default
    output: |
      bash: hello.default: command not found
    exitCode: 127
  - command: kubectl explain pod.containers.env
    output: |
      KIND:       Pod
      VERSION:    v1

      error: field "env" does not exist
    exitCode: 1
  - command: kubectl apply -f f-sub.yaml
    output: |
      Error from server (BadRequest): error when creating "f-sub.yaml": Deployment in version "v1" cannot be handled as a Deployment: strict decoding error: unknown field "spec.replica"
    exitCode: 1
  - command: kubectl apply -f f-ind.yaml
    output: |
      Error from server (BadRequest): error when creating "f-ind.yaml": Service in version "v1" cannot be handled as a Service: strict decoding error: unknown field "spec.targetPort"
    exitCode: 1
  - command: kubectl create -f f-pull.yaml
    output: |
      The Pod "f3" is invalid: spec.containers[0].imagePullPolicy: Unsupported value: "always": supported values: "Always", "IfNotPresent", "Never"
    exitCode: 1
  - command: kubectl apply -f f-cpu.yaml
    output: |
      Error from server (BadRequest): error when creating "f-cpu.yaml": Pod in version "v1" cannot be handled as a Pod: strict decoding error: unknown field "spec.containers[0].resources.request"
    exitCode: 1
  - command: kubectl apply -f f-ver.yaml
    output: |
      error: resource mapping not found for name: "f5" namespace: "" from "f-ver.yaml": no matches for kind "Ingress" in version "v1"
      ensure CRDs are installed first
    exitCode: 1
  - command: kubectl apply -f f-user.yaml
    output: |
      Error from server (BadRequest): error when creating "f-user.yaml": Pod in version "v1" cannot be handled as a Pod: json: cannot unmarshal string into Go struct field PodSecurityContext.spec.securityContext.runAsUser of type int64
    exitCode: 1
  - command: kubectl aply -f pod.yaml
    output: |
      error: unknown command "aply" for "kubectl"

      Did you mean this?
      	apply
    exitCode: 1
  - command: kubectl apply --f pod.yaml
    output: |
      error: unknown flag: --f
      See 'kubectl apply --help' for usage.
    exitCode: 1
  - command: kubectl apply -F pod.yaml
    output: |
      error: unknown shorthand flag: 'F' in -F
      See 'kubectl apply --help' for usage.
    exitCode: 1
  - command: kubectl get svcs
    output: |
      error: the server doesn't have a resource type "svcs"
    exitCode: 1
  - command: kubectl get pods --namespace=shpo cart
    output: |
      Error from server (NotFound): namespaces "shpo" not found
    exitCode: 1
  - command: kubectl describe service
    output: "Name:                     hello

      Namespace:                default

      Labels:                   app=hello

      Annotations:              <none>

      Selector:                 app=hello

      Type:                     ClusterIP

      IP Family Policy:         SingleStack

      IP Families:              IPv4

      IP:                       10.96.57.83

      IPs:                      10.96.57.83

      Port:                     <unset>  80/TCP

      TargetPort:               80/TCP

      Endpoints:                10.244.2.6:80

      Session Affinity:         None

      Internal Traffic Policy:  Cluster

      Events:                   <none>



      Name:                     kubernetes

      Namespace:                default

      Labels:                   component=apiserver

      \                "
    exitCode: 0
  - command: kubectl describe node control
    output: |-
      Name:               control-plane
      Roles:              control-plane
      Labels:             beta.kubernetes.io/arch=amd64
                          beta.kubernetes.io/os=linux
                          kubernetes.io/arch=amd64
                          kubernetes.io/hostname=control-plane
                          kubernetes.io/os=linux
                          node-role.kubernetes.io/control-plane=
                          node.kubernetes.io/exclude-from-external-load-balancers=
                          node.kubernetes.io/instance-type=standard-4
                          topology.disk.csi.orrery.internal/zone=orrery-1a
                          topology.kubernetes.io/region=orrery-1
                          topology.kubernetes.io/zone=orrery-1a
      Ann
    exitCode: 0
  - command: kubectl get configmap setings -o yaml
    output: |
      Error from server (NotFound): configmaps "setings" not found
    exitCode: 1
  - command: kubectl get secret settings
    output: |
      Error from server (NotFound): secrets "settings" not found
    exitCode: 1
  - command: kubectl logs cart -n shop
    output: |
      error: error from server (NotFound): pods "cart" not found in namespace "shop"
    exitCode: 1
  - command: kubectl logs pending two
    output: |
      error: container two is not valid for pod pending
    exitCode: 1
  - command: kubectl exec -it hello -- sh
    output: |
      Error from server (NotFound): pods "hello" not found
    exitCode: 1
  - command: kubectl exec web -c nginx -- ls
    output: |
      Error from server (BadRequest): container nginx is not valid for pod web
    exitCode: 1
  - command: kubectl delete deploy cart
    output: |
      Error from server (NotFound): deployments.apps "cart" not found
    exitCode: 1
  - command: kubectl delete svc
    output: |
      error: resource(s) were provided, but no name was specified
    exitCode: 1
  - command: kubectl scale deploy hello --replica 2
    output: |
      error: unknown flag: --replica
      See 'kubectl scale --help' for usage.
    exitCode: 1
  - command: kubectl scale svc hello --replicas 2
    output: |
      Error from server (NotFound): the server could not find the requested resource
    exitCode: 1
  - command: kubectl rollout undo hello
    fixFails: hello has one revision
    output: |
      error: the server doesn't have a resource type "hello"
    exitCode: 1
  - command: kubectl rollout status deployment
    output: |
      deployment "hello" successfully rolled out
    exitCode: 0
  - command: kubectl set image deploy/hello nginx=
    output: |
      error: failed to patch image update to pod template: Deployment.apps "hello" is invalid: spec.template.spec.containers[0].image: Required value
    exitCode: 1
  - command: kubectl run --image=nginx:1.27
    output: |
      error: NAME is required for run
      See 'kubectl run -h' for help and examples
    exitCode: 1
  - command: kubectl run my_pod --image=nginx:1.27
    output: |
      The Pod "my_pod" is invalid: 
      * metadata.name: Invalid value: "my_pod": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')
      * spec.containers[0].name: Invalid value: "my_pod": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')
    exitCode: 1
  - command: kubectl create deploy a --image nginx:1.27 --port http
    output: |
      error: invalid argument "http" for "--port" flag: strconv.ParseInt: parsing "http": invalid syntax
      See 'kubectl create deployment --help' for usage.
    exitCode: 1
  - command: kubectl create ns shop
    output: |
      Error from server (AlreadyExists): namespaces "shop" already exists
    exitCode: 1
  - command: kubectl create configmap --from-literal=a=b
    output: |
      error: exactly one NAME is required, got 0
      See 'kubectl create configmap -h' for help and examples
    exitCode: 1
  - command: kubectl create secret generic s --from-literal user=a password=b
    output: |
      error: exactly one NAME is required, got 2
      See 'kubectl create secret generic -h' for help and examples
    exitCode: 1
  - command: kubectl create job j
    output: |
      error: either --image or --from must be specified
    exitCode: 1
  - command: kubectl label pods web app
    output: |
      error: at least one label update is required
    exitCode: 1
  - command: kubectl label deploy hello app=new
    output: |
      error: 'app' already has a value (hello), and --overwrite is false
    exitCode: 1
  - command: kubectl taint nodes gpu=true:NoSchedule
    output: |
      error: at least one resource name must be specified since 'all' parameter is not set
    exitCode: 1
  - command: kubectl explain deploy.spec.replica
    output: |
      GROUP:      apps
      KIND:       Deployment
      VERSION:    v1

      error: field "replica" does not exist
    exitCode: 1
  - command: kubectl get pods --watch=yes
    output: |
      error: invalid argument "yes" for "-w, --watch" flag: strconv.ParseBool: parsing "yes": invalid syntax
      See 'kubectl get --help' for usage.
    exitCode: 1
  - command: kubectl get po -o jsonpath
    output: |
      error: template format specified but no template given
    exitCode: 1
  - command: kubectl top pod hello
    output: |
      Error from server (NotFound): pods "hello" not found
    exitCode: 1
  - command: kubectl cluster info
    output: |
      error: unknown command "cluster" for "kubectl"

      Did you mean this?
      	cluster-info
    exitCode: 1
  - command: kubectl api-resource
    output: |
      error: unknown command "api-resource" for "kubectl"

      Did you mean this?
      	api-resources
    exitCode: 1
  - command: kubectl config current
    output: |
      error: unknown command "current"
      See 'kubectl config -h' for help and examples
    exitCode: 1
  - command: kubectl patch svc hello -p '{"spec":{"type":"Nodeport"}}'
    output: |
      The Service "hello" is invalid: spec.type: Unsupported value: "Nodeport": supported values: "ClusterIP", "ExternalName", "LoadBalancer", "NodePort"
    exitCode: 1
  - command: helm instal a ./chart
    output: |
      Error: unknown command "instal" for "helm"

      Did you mean this?
      	install

      Run 'helm --help' for usage.
    exitCode: 1
  - command: helm upgrade ./chart
    output: |
      Error: "helm upgrade" requires 2 arguments

      Usage:  helm upgrade [RELEASE] [CHART] [flags]
    exitCode: 1
  - command: helm template ./chrat
    output: |
      Error: path "./chrat" not found
    exitCode: 1
  - command: helm repo add orrery
    output: |
      Error: "helm repo add" requires 2 arguments

      Usage:  helm repo add [NAME] [URL] [flags]
    exitCode: 1
  - command: git push
    output: |
      bash: git: command not found
    exitCode: 127
  - command: git status
    output: |
      xcode-select: note: No developer tools were found, requesting install.
    exitCode: 1
  - command: git add .
    output: |
      xcrun: error: invalid active developer path (/Library/Developer/CommandLineTools), missing xcrun at: /Library/Developer/CommandLineTools/usr/bin/xcrun
    exitCode: 1
  - command: helm rollback nothing 1
    output: |
      Error: release: not found
    exitCode: 1
  - command: cd manifest
    output: |
      bash: cd: manifest: No such file or directory
    exitCode: 1
  - command: kubectl create deployment blog --image httpd 2.4
    output: |
      error: exactly one NAME is required, got 2
      See 'kubectl create deployment -h' for help and examples
    exitCode: 1
  - command: kubectl delete deployment blog service blog
    output: |
      deployment.apps "blog" deleted from default namespace
      Error from server (NotFound): deployments.apps "service" not found
      Error from server (NotFound): deployments.apps "blog" not found
    exitCode: 1
  - command: kubectl describe pods -l app=hello | grep Exit Code
    output: "grep: Code: No such file or directory"
    exitCode: 2
  - command: lab http hello.default:8080
    output: "lab: no answer within 3 s"
    exitCode: 1
  - command: kubectl get logs hello
    output: 'error: the server doesn''t have a resource type "logs"'
    exitCode: 1
  - command: kubectl get logs deployment hello
    output: 'error: the server doesn''t have a resource type "logs"'
    exitCode: 1
  - command: "kubectl label pod web env: test"
    output: "error: at least one label update is required"
    exitCode: 1
  - command: kubectl set env deployment/hello DB_HOST db
    output: "error: there is no need to specify a resource type as a separate argument when passing arguments in resource/name form (e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'"
    exitCode: 1
  - command: kubectl set env deployment/hello VARIABLE=VALUE
    output: deployment.apps/hello env updated
    exitCode: 0
  - command: kubectl set env deployment/hello NAME=shop
    output: deployment.apps/hello env updated
    exitCode: 0
  - command: kubectl create blog --image=nginx:1.27
    output: "error: unknown flag: --image\nSee 'kubectl create --help' for usage."
    exitCode: 1
  - command: kubectl create blog --image nginx:1.27 --replicas=2
    output: "error: unknown flag: --image\nSee 'kubectl create --help' for usage."
    exitCode: 1
  - command: kubectl create staging
    output: "error: Unexpected args: [staging]\nSee 'kubectl create -h' for help and examples"
    exitCode: 1
  - command: kubectl create app blog --image=nginx:1.27
    output: "error: unknown flag: --image\nSee 'kubectl create --help' for usage."
    exitCode: 1
  - command: kubectl logs pod hello
    output: "error: error from server (NotFound): pods \"pod\" not found in namespace \"default\""
    exitCode: 1
  - command: kubectl logs deployment web
    output: "error: error from server (NotFound): pods \"deployment\" not found in namespace \"default\""
    exitCode: 1
  - command: kubectl logs web previous
    fixFails: web has not restarted
    output: "error: container previous is not valid for pod web"
    exitCode: 1
  - command: kubectl get pods watch
    output: "Error from server (NotFound): pods \"watch\" not found"
    exitCode: 1
  - command: kubectl explain deployment.spec.minready
    output: "error: field \"minready\" does not exist"
    exitCode: 1
  - command: kubectl explain pod.spec.host
    output: "error: field \"host\" does not exist"
    exitCode: 1
  - command: kubectl set env deployment/hello $DB_HOST=db
    output: "error: there is no need to specify a resource type as a separate argument when passing arguments in resource/name form (e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'"
    exitCode: 1
  - command: $NS=shop
    output: "bash: =shop: command not found"
    exitCode: 127
  - command: kubectl exec pod hello ps
    fixFails: nginx has no such program
    output: "error: exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead"
    exitCode: 1
  - command: kubectl exec -it deployment hello
    output: "error: exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead"
    exitCode: 1
  - command: kubectl get logs pod hello
    output: "error: the server doesn't have a resource type \"logs\""
    exitCode: 1
  - command: kubectl label deploy hello $tier=front
    output: "error: at least one label update is required"
    exitCode: 1
  - command: kubectl log hello
    output: "error: unknown command \"log\" for \"kubectl\""
    exitCode: 1
  - command: kubectl restart hello
    output: "error: unknown command \"restart\" for \"kubectl\""
    exitCode: 1
  - command: kubectl descibe pod cart
    output: "error: unknown command \"descibe\" for \"kubectl\""
    exitCode: 1
  - command: kubectl list pods --show-lables
    output: "error: unknown command \"list\" for \"kubectl\""
    exitCode: 1
  - command: kubectl rollout hello
    output: "error: unknown command \"hello\""
    exitCode: 1
  - command: kubectl rollout deployment hello restart
    output: "error: unknown command \"deployment hello restart\""
    exitCode: 1
  - command: kubectl set deployment hello env MODE=x
    output: "error: unknown command \"deployment hello env MODE=x\""
    exitCode: 1
  - command: kubectl create app blog --image=nginx
    output: "error: unknown flag: --image"
    exitCode: 1
  - command: kubectl create blog deployment --image=nginx
    output: "error: unknown flag: --image"
    exitCode: 1
  - command: kubectl set env deployment hello MODE x
    output: "Error from server (NotFound): deployments.apps \"MODE\" not found"
    exitCode: 1
  - command: kubectl get events hello
    output: "Error from server (NotFound): events \"hello\" not found"
    exitCode: 1
  - command: kubectl get all pods
    output: "error: you must specify only one resource"
    exitCode: 1
  - command: "kubectl apply -f alias.yaml"
    output: "error: error parsing alias.yaml: error converting YAML to JSON: yaml: unknown anchor 'nginx' referenced"
    exitCode: 1
  - command: "kubectl apply -f escape.yaml"
    output: "error: error parsing escape.yaml: error converting YAML to JSON: yaml: line 9: found unknown escape character"
    exitCode: 1
  - command: "kubectl apply -f at.yaml"
    output: "error: error parsing at.yaml: error converting YAML to JSON: yaml: line 9: found character that cannot start any token"
    exitCode: 1
  - command: "kubectl apply -f bracket.yaml"
    output: "error: error parsing bracket.yaml: error converting YAML to JSON: yaml: line 9: did not find expected ',' or ']'"
    exitCode: 1
  - command: "kubectl apply -f merge.yaml"
    output: "error: error parsing merge.yaml: error converting YAML to JSON: yaml: map merge requires map or sequence of maps as the value"
    exitCode: 1
  - command: "kubectl apply -f control.yaml"
    output: "error: error parsing control.yaml: error converting YAML to JSON: yaml: control characters are not allowed"
    exitCode: 1
  - command: "kubectl apply -f tag.yaml"
    output: "error: error parsing tag.yaml: error converting YAML to JSON: yaml: cannot decode !!str `high` as a !!int"
    exitCode: 1
  - command: "kubectl apply -f nullkey.yaml"
    output: "error: error parsing nullkey.yaml: error converting YAML to JSON: unsupported map key of type: %!s(<nil>), key: <nil>, value: \"x\""
    exitCode: 1
  - command: "kubectl apply -f block.yaml"
    output: "error: error parsing block.yaml: error converting YAML to JSON: yaml: line 9: did not find expected comment or line break"
    exitCode: 1
  - command: "kubectl apply -f apiver.yaml"
    output: "error: error validating \"apiver.yaml\": error validating data: unexpected GroupVersion string: core/v1/pod; if you choose to ignore these errors, turn validation off with --validate=false"
    exitCode: 1
  - command: "kubectl apply -f bad.json"
    output: "error: error when retrieving current configuration of:\nResource: \"/v1, Resource=pods\", GroupVersionKind: \"/v1, Kind=Pod\"\nName: \"\", Namespace: \"default\"\nfrom server for: \"bad.json\": resource name may not be empty"
    exitCode: 1
  - command: "kubectl apply -f time.yaml"
    output: "error: unable to decode \"time.yaml\": parsing time \"today\" as \"2006-01-02T15:04:05Z07:00\": cannot parse \"today\" as \"2006\""
    exitCode: 1
  - command: "kubectl apply -f flowtypo.yaml"
    output: "Error from server (BadRequest): error when creating \"flowtypo.yaml\": Pod in version \"v1\" cannot be handled as a Pod: strict decoding error: unknown field \"spec.containers[0].imagePullPolcy\""
    exitCode: 1
  - command: "kubectl apply -f argtypo.yaml"
    output: "Error from server (BadRequest): error when creating \"argtypo.yaml\": Pod in version \"v1\" cannot be handled as a Pod: strict decoding error: unknown field \"spec.containers[0].imagePullPolcy\""
    exitCode: 1
  - command: "kubectl apply -f pod.yaml --prune"
    output: "error: all resources selected for prune without explicitly passing --all. To prune all resources, pass the --all flag. If you did not mean to prune all resources, specify a label selector"
    exitCode: 1
  - command: "kubectl apply -f pod.yaml --force-conflicts"
    output: "error: --force-conflicts only works with --server-side"
    exitCode: 1
  - command: "kubectl apply -f pod.yaml -l app=none"
    output: "error: no objects passed to apply"
    exitCode: 1
  - command: "kubectl apply -f pod.yaml -k ."
    output: "error: only one of -f or -k can be specified"
    exitCode: 1
  - command: "kubectl get pod web -A"
    output: "error: a resource cannot be retrieved by name across all namespaces"
    exitCode: 1
  - command: "kubectl get pod web --subresource=logs"
    output: "Error from server (NotFound): the server could not find the requested resource"
    exitCode: 1
  - command: "kubectl get pods,services -w"
    output: "error: you may only specify a single resource type"
    exitCode: 1
  - command: "kubectl get pods -o yaml --show-labels"
    output: "error: --show-labels option cannot be used with yaml printer"
    exitCode: 1
  - command: "kubectl get bindings"
    output: "Error from server (MethodNotAllowed): the server does not allow this method on the requested resource"
    exitCode: 1
  - command: "kubectl get --raw /nothing"
    output: "Error from server (NotFound): the server could not find the requested resource"
    exitCode: 1
  - command: "kubectl logs web --since=1m --since-time=2026-01-01T00:00:00Z"
    output: "error: at most one of `sinceTime` or `sinceSeconds` may be specified"
    exitCode: 1
  - command: "kubectl logs web --since-time=yesterday"
    output: "error: parsing time \"yesterday\" as \"2006-01-02T15:04:05Z07:00\": cannot parse \"yesterday\" as \"2006\""
    exitCode: 1
  - command: "kubectl logs web --tail=-5"
    output: "error: --tail must be greater than or equal to -1"
    exitCode: 1
  - command: "kubectl logs web -l app=hello"
    output: "error: only a selector (-l) or a POD name is allowed\nSee 'kubectl logs -h' for help and examples"
    exitCode: 1
  - command: "kubectl logs web -c app --all-containers"
    output: "error: --all-containers=true should not be specified with container name app"
    exitCode: 1
  - command: "kubectl logs service/hello2"
    fixFails: this Service has no selector
    output: "error: error from server (NotFound): services \"hello2\" not found in namespace \"default\""
    exitCode: 1
  - command: "kubectl delete pod web --now --grace-period=5 --dry-run=client"
    output: "error: --now and --grace-period cannot be specified together"
    exitCode: 1
  - command: "kubectl delete pod web --cascade=yes --dry-run=client"
    output: "error: invalid cascade value (yes). Must be \"background\", \"foreground\", or \"orphan\""
    exitCode: 1
  - command: "kubectl label pod web a=b a-"
    output: "error: can not both modify and remove a label in the same command"
    exitCode: 1
  - command: "kubectl label pod web 'my key=b'"
    output: "The Pod \"web\" is invalid: metadata.labels: Invalid value: \"my key\": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
    exitCode: 1
  - command: "kubectl set env deployment/hello A=b A-"
    output: "error: can not both modify and remove the same environment variable in the same command"
    exitCode: 1
  - command: "kubectl set env deployment/hello --from=settings"
    output: "error: the server doesn't have a resource type \"settings\""
    exitCode: 1
  - command: "kubectl set resources deployment hello"
    output: "error: you must specify an update to requests or limits (in the form of --requests/--limits)"
    exitCode: 1
  - command: "kubectl set env service/hello A=b"
    output: "error: services/hello the object is not a pod or does not have a pod template: *v1.Service"
    exitCode: 1
  - command: "kubectl set image service/hello a=b"
    output: "error: services/hello the object is not a pod or does not have a pod template: *v1.Service"
    exitCode: 1
  - command: "kubectl expose deployment hello --port=80 --name=x --protocol=http"
    output: "The Service \"x\" is invalid: spec.ports[0].protocol: Unsupported value: \"http\": supported values: \"SCTP\", \"TCP\", \"UDP\""
    exitCode: 1
  - command: "kubectl autoscale deployment hello --min=5 --max=2"
    output: "error: --max=MAXPODS must be larger or equal to --min=MINPODS, max: 2, min: 5"
    exitCode: 1
  - command: "kubectl create configmap c --from-env-file=pod.yaml --from-literal=a=b"
    output: "error: from-env-file cannot be combined with from-file or from-literal"
    exitCode: 1
  - command: "kubectl create configmap c --from-env-file=pod.yaml"
    output: "error: \"apiVersion: v1\" is not a valid key name: a valid environment variable name must consist of alphabetic characters, digits, '_', '-', or '.', and must not start with a digit (e.g. 'my.env-name',  or 'MY_ENV.NAME',  or 'MyEnvName1', regex used for validation is '[-._a-zA-Z][-._a-zA-Z0-9]*')"
    exitCode: 1
  - command: "kubectl create role r --verb=get --resource=pdos"
    output: "the server doesn't have a resource type \"pdos\""
    exitCode: 1
  - command: "kubectl create service clusterip s --tcp=http:80"
    output: "error: strconv.ParseUint: parsing \"http\": invalid syntax"
    exitCode: 1
  - command: "kubectl create service externalname s"
    output: "error: required flag(s) \"external-name\" not set"
    exitCode: 1
  - command: "kubectl create secret tls t --cert=pod.yaml --key=pod.yaml"
    output: "error: tls: failed to find any PEM data in certificate input"
    exitCode: 1
  - command: "kubectl create job j --image=busybox --from=cronjob/x"
    output: "error: either --image or --from must be specified"
    exitCode: 1
  - command: "kubectl create token default --duration=1m"
    output: "error: failed to create token: TokenRequest.authentication.k8s.io \"\" is invalid: spec.expirationSeconds: Invalid value: 60: may not specify a duration less than 10 minutes"
    exitCode: 1
  - command: "kubectl run r --image=nginx --expose"
    output: "error: --port must be set when exposing a service\nSee 'kubectl run -h' for help and examples"
    exitCode: 1
  - command: "kubectl run r --image=nginx --overrides=abc"
    output: "error: Invalid JSON Patch"
    exitCode: 1
  - command: "kubectl run r --image=nginx -it --dry-run=client"
    output: "error: --dry-run=[server|client] can't be used with attached containers options (--attach, --stdin, or --tty)\nSee 'kubectl run -h' for help and examples"
    exitCode: 1
  - command: "kubectl debug web --image=busybox:1.36 --profile=root"
    output: "error: unknown profile: root"
    exitCode: 1
  - command: "kubectl debug web --image=busybox:1.36 --replace"
    output: "error: --replace may only be used with --copy-to."
    exitCode: 1
  - command: "kubectl debug web --image=busybox:1.36 --copy-to=x --target=app"
    output: "error: --target is incompatible with --copy-to. Use --share-processes instead."
    exitCode: 1
  - command: "kubectl patch deployment hello --type=json -p '[{\"op\":\"replace\",\"path\":\"/spec/nope/x\",\"value\":1}]'"
    output: "The request is invalid: the server rejected our request due to an error in our request"
    exitCode: 1
  - command: "kubectl patch deployment hello --type=yaml -p '{}'"
    output: "error: --type must be one of [json merge strategic], not \"yaml\""
    exitCode: 1
  - command: "kubectl top pods --sort-by=name"
    output: "error: --sort-by accepts only cpu or memory"
    exitCode: 1
  - command: "kubectl events --types=Error"
    output: "error: valid --types are Normal or Warning"
    exitCode: 1
  - command: "kubectl events --for hello"
    output: "error: --for must be in resource/name form"
    exitCode: 1
  - command: "kubectl explain pod --api-version=v2"
    output: "error: couldn't find resource for \"/v2, Resource=pods\""
    exitCode: 1
  - command: "kubectl api-resources --sort-by=group"
    output: "error: --sort-by accepts only name or kind"
    exitCode: 1
  - command: "kubectl rollout status deployment hello --revision=9"
    output: "error: desired revision (9) is different from the running revision (2)"
    exitCode: 1
  - command: "kubectl config set-context"
    output: "error: you must specify a non-empty context name or --current"
    exitCode: 1
  - command: "kubectl config delete-context nope"
    output: "error: cannot delete context nope, not in /home/learner/.kube/config"
    exitCode: 1
  - command: "kubectl completion"
    output: "error: Shell not specified.\nSee 'kubectl completion -h' for help and examples"
    exitCode: 1
  - command: "KUBE_EDITOR=nope kubectl edit deployment hello"
    output: "error: unable to launch the editor \"nope\""
    exitCode: 1
  - command: "KUBECTL_EXTERNAL_DIFF=nope kubectl diff -f pod.yaml"
    output: "error: failed to run \"nope\": executable file not found in $PATH"
    exitCode: 2
  - command: "helm install x ./chart --set-json a=b"
    output: "Error: INSTALLATION FAILED: failed parsing --set-json data a=b"
    exitCode: 1
  - command: "helm install x ./chart --dry-run=yes"
    output: "Error: invalid dry-run value (\"yes\"). Must be \"none\", \"server\", or \"client\""
    exitCode: 1
  - command: "helm rollback site one"
    output: "Error: could not convert revision to a number: strconv.Atoi: parsing \"one\": invalid syntax"
    exitCode: 1
  - command: "helm list -o wide"
    output: "Error: invalid argument \"wide\" for \"-o, --output\" flag: invalid format type"
    exitCode: 1
  - command: "helm install x ./chart -f at.yaml"
    output: "Error: INSTALLATION FAILED: failed to parse at.yaml: cannot unmarshal yaml document: error converting YAML to JSON: yaml: line 9: found character that cannot start any token"
    exitCode: 1
  - command: "helm upgrade shop ./chart -f chart/values.yaml"
    output: "Error: UPGRADE FAILED: failed to create typed patch object (default/shop; apps/v1, Kind=Deployment): .spec.template.metadata.labels.version: expected string, got &value.valueUnstructured{Value:1.1}"
    exitCode: 1
  - command: "helm template x ./chart --show-only nope.yaml"
    output: "Error: could not find template nope.yaml in chart"
    exitCode: 1
  - command: "helm template x ./nodep"
    output: "Error: an error occurred while checking for chart dependencies. You may need to run `helm dependency build` to fetch missing dependencies: found in Chart.yaml, but missing in charts/ directory: db"
    exitCode: 1
  - command: "helm template x ./noversion"
    output: "Error: validation: chart.metadata.version is required"
    exitCode: 1
  - command: "helm repo add bitnami charts"
    output: "Error: could not find protocol handler for:"
    exitCode: 1
  - command: "helm show values"
    output: "Error: \"helm show values\" requires 1 argument\n\nUsage:  helm show values [CHART] [flags]"
    exitCode: 1
  - command: "for p in a b; echo $p; done"
    output: "bash: syntax error near unexpected token `echo'\nbash: `for p in a b; echo $p; done'"
    exitCode: 2
  - command: "echo hi; fi"
    output: "bash: syntax error near unexpected token `fi'\nbash: `echo hi; fi'"
    exitCode: 2
  - command: "echo (hi)"
    output: "bash: syntax error near unexpected token `hi'\nbash: `echo (hi)'"
    exitCode: 2
  - command: "echo ${a b}"
    output: "bash: ${a b}: bad substitution"
    exitCode: 1
  - command: "echo hi > $OUT"
    output: "bash: $OUT: ambiguous redirect"
    exitCode: 1
  - command: "echo hi > nodir/x.yaml"
    output: "bash: nodir/x.yaml: No such file or directory"
    exitCode: 1
  - command: "export my-var=1"
    output: "bash: export: `my-var=1': not a valid identifier"
    exitCode: 1
  - command: "cd my folder"
    output: "bash: cd: too many arguments"
    exitCode: 1
  - command: "cp pod.yaml"
    output: "cp: missing destination file operand after 'pod.yaml'\nTry 'cp --help' for more information."
    exitCode: 1
  - command: "mkdir"
    output: "mkdir: missing operand\nTry 'mkdir --help' for more information."
    exitCode: 1
  - command: "rmdir chart"
    output: "rmdir: failed to remove 'chart': Directory not empty"
    exitCode: 1
  - command: "cp chart other"
    output: "cp: -r not specified; omitting directory 'chart'"
    exitCode: 1
  - command: "head -n x pod.yaml"
    output: "head: invalid number of lines: ‘x’"
    exitCode: 1
  - command: "sed 's/a/b' pod.yaml"
    output: "sed: -e expression #1, char 5: unterminated `s' command"
    exitCode: 1
  - command: "grep '[a' pod.yaml"
    output: "grep: Unmatched [, [^, [:, [., or [="
    exitCode: 2
  - command: "awk '{print $1' pod.yaml"
    output: "awk: line 2: missing } near end of file"
    exitCode: 2
  - command: "sleep five"
    output: "sleep: invalid time interval ‘five’\nTry 'sleep --help' for more information."
    exitCode: 1
  - command: "[ a = b"
    output: "bash: [: missing `]'"
    exitCode: 2
  - command: "echo $(date"
    output: "bash: unexpected EOF while looking for matching `)'"
    exitCode: 2
  - command: "kill %3"
    output: "bash: kill: %3: no such job"
    exitCode: 1
  - command: "lab http hello.defualt"
    output: "lab: Name or service not known"
    exitCode: 1
  - command: "lab http hello.shop"
    output: "lab: Name or service not known"
    exitCode: 1
  - command: "lab http hello.default.svc.cluster"
    output: "lab: Name or service not known"
    exitCode: 1
  - command: "lab clock fast"
    output: "lab: usage: lab clock pause, resume, step or speed X"
    exitCode: 1
  - command: "lab why pod/nope"
    output: "lab: Pod nope does not exist in namespace default."
    exitCode: 1
  - command: "kubectl expose service cart -n shop --port=80"
    output: "Error from server (NotFound): services \"cart\" not found"
    exitCode: 1
  - command: "kubectl apply -f no-dash.yaml"
    output: "error: error parsing no-dash.yaml: error converting YAML to JSON: yaml: line 8: mapping values are not allowed in this context"
    exitCode: 1
  - command: "lab why pod/hello"
    output: "lab: Pod hello does not exist in namespace default."
    exitCode: 1
  - command: "lab why deployment/cart"
    output: "lab: Deployment cart does not exist in namespace default."
    exitCode: 1
  - command: "lab why deployment/helo"
    output: "lab: Deployment helo does not exist in namespace default."
    exitCode: 1
  - command: "kubectl expose deployment hello --port:80"
    output: "error: unknown flag: --port:80\nSee 'kubectl expose --help' for usage."
    exitCode: 1
  - command: "kubectl delete deployment and service hello"
    output: "Error from server (NotFound): deployments.apps \"and\" not found\nError from server (NotFound): deployments.apps \"service\" not found"
    exitCode: 1
  - command: "lab http hello default"
    output: "lab: There is no node called default.\nAsk from one of: control-plane, worker-1, worker-2, internet."
    exitCode: 1
  - command: "kubectl create service blog --port=80"
    output: "error: unknown flag: --port\nSee 'kubectl create service --help' for usage."
    exitCode: 1
  - command: "lab blog.default"
    output: "lab: unknown command \"blog.default\""
    exitCode: 1
  - command: "lab hello.default"
    output: "lab: unknown command \"hello.default\""
    exitCode: 1
  - command: "kubectl create a deployment named blog2 --image=nginx:1.27"
    output: "error: unknown flag: --image\nSee 'kubectl create --help' for usage."
    exitCode: 1
  - command: "kubectl scale deployment hello to 4 replicas"
    output: "error: required flag(s) \"replicas\" not set"
    exitCode: 1
  - command: "kubectl create deployment blog2--image=nginx:1.27"
    output: "error: required flag(s) \"image\" not set"
    exitCode: 1
  - command: "kubectl scale deployment hello --replicas4"
    output: "error: unknown flag: --replicas4\nSee 'kubectl scale --help' for usage."
    exitCode: 1
  - command: "kubectl create deployment x --image=nginx --dry run=client"
    output: "error: unknown flag: --dry\nSee 'kubectl create deployment --help' for usage."
    exitCode: 1
  - command: "kubectl create deployment/x --image=nginx"
    output: "error: unknown flag: --image\nSee 'kubectl create --help' for usage."
    exitCode: 1
  - command: "kubectl get pods -0 wide"
    output: "error: unknown shorthand flag: '0' in -0\nSee 'kubectl get --help' for usage."
    exitCode: 1
  - command: "kubectl expose deployment hello --name=x -p 80:80"
    output: "error: unknown shorthand flag: 'p' in -p\nSee 'kubectl expose --help' for usage."
    exitCode: 1
  - command: "kubectl get pods show labels"
    output: "Error from server (NotFound): pods \"show\" not found\nError from server (NotFound): pods \"labels\" not found"
    exitCode: 1
  - command: "kubectl get service hello.default"
    output: "Error from server (NotFound): services \"hello.default\" not found"
    exitCode: 1
  - command: "kubectl logs pods -l app=hello"
    output: "error: only a selector (-l) or a POD name is allowed\nSee 'kubectl logs -h' for help and examples"
    exitCode: 1
  - command: "kubectl logs deploy/hello -n 10"
    output: "error: error from server (NotFound): namespaces \"10\" not found in namespace \"10\""
    exitCode: 1
  - command: "kubectl set env A=b deployment/hello"
    output: "error: all resources must be specified before environment changes: A=b deployment/hello"
    exitCode: 1
  - command: "kubectl explain minReadySeconds"
    output: "the server doesn't have a resource type \"minReadySeconds\""
    exitCode: 1
  - command: "kubectl explain deployment.Spec.Replicas"
    output: "GROUP:      apps\nKIND:       Deployment\nVERSION:    v1\n\nerror: field \"Replicas\" does not exist"
    exitCode: 1
  - command: "kubectl describe deployment.spec"
    output: "error: the server doesn't have a resource type \"deployment\""
    exitCode: 1
  - command: "kubectl get pods --request-timeout=abc"
    output: "error: Invalid timeout value. Timeout must be a single integer in seconds, or an integer followed by a corresponding time unit (e.g. 1s | 2m | 3h)"
    exitCode: 1
  - command: "kubectl scale deployment hello --replicas=99999999999"
    output: "The request is invalid: patch: Invalid value: \"{\\\"apiVersion\\\":\\\"autoscaling/v1\\\",\\\"kind\\\":\\\"Scale\\\",\\\"metadata\\\":{\\\"name\\\":\\\"hello\\\",\\\"namespace\\\":\\\"default\\\",\\\"uid\\\":\\\"d2ab4c3a-c9fc-4cd8-8e5b-96f1c3a8c8be\\\",\\\"resourceVersion\\\":\\\"7243\\\",\\\"creationTimestamp\\\":\\\"2026-12-26T16:15:10Z\\\"},\\\"spec\\\":{\\\"replicas\\\":99999999999},\\\"status\\\":{\\\"replicas\\\":2,\\\"selector\\\":\\\"app=hello\\\"}}\": json: cannot unmarshal number 99999999999 into Go struct field ScaleSpec.spec.replicas of type int32"
    exitCode: 1
  - command: "kubectl port-forward svc/hello 99999:80"
    output: "error: error parsing local port '99999': strconv.ParseUint: parsing \"99999\": value out of range"
    exitCode: 1
  - command: "kubectl why deployment/hello"
    output: "error: unknown command \"why\" for \"kubectl\""
    exitCode: 1
  - command: "kubectl pull nginx"
    output: "error: unknown command \"pull\" for \"kubectl\""
    exitCode: 1
  - command: "kubectl debug POD --image=IMAGE"
    output: "error: invalid image name \"IMAGE\": invalid reference format"
    exitCode: 1
  - command: "kubectl exec deploy/hello -- sh -c \"kubectl get pods\""
    output: "sh: 1: kubectl: not found\ncommand terminated with exit code 127"
    exitCode: 127
  - command: "kubectl exec deploy/hello -- ls --nope"
    output: "ls: unrecognized option '--nope'\nTry 'ls --help' for more information.\ncommand terminated with exit code 2"
    exitCode: 2
  - command: "kubectl exec deploy/hello -- cd /etc"
    output: "error: Internal error occurred: Internal error occurred: error executing command in container: failed to exec in container: failed to start exec \"382dcd5ddb21bd45c40747a329826c217e4b9a8807e8b7812f962809bc7a4953\": OCI runtime exec failed: exec failed: unable to start container process: exec: \"cd\": executable file not found in $PATH"
    exitCode: 1
  - command: "kubectl exec -i deploy/hello -- sh"
    output: "command terminated with exit code 1"
    exitCode: 1
  - command: "TMPDIR=. kubectl edit deployment hello"
    output: "error: deployments.apps \"hello\" is invalid\nA copy of your changes has been stored to \"./kubectl-edit-4006192186.yaml\"\nerror: Edit cancelled, no valid changes were saved."
    exitCode: 1
  - command: "TMPDIR=. kubectl edit deployment hello"
    output: "error: deployments.apps \"hello\" is invalid\nA copy of your changes has been stored to \"./kubectl-edit-1839839693.yaml\"\nerror: Edit cancelled, no valid changes were saved."
    exitCode: 1
  - command: "TMPDIR=. kubectl edit deployment hello"
    output: "A copy of your changes has been stored to \"./kubectl-edit-3263041907.yaml\"\nerror: At least one of apiVersion, kind and name was changed"
    exitCode: 1
  - command: "how do I create a deployment"
    output: "bash: how: command not found"
    exitCode: 127
  - command: "Welcome to nginx"
    output: "bash: Welcome: command not found"
    exitCode: 127
  - command: "hello"
    output: "bash: hello: command not found"
    exitCode: 127
  - command: "hint"
    output: "bash: hint: command not found"
    exitCode: 127
  - command: "kubectl get pods | findstr hello"
    output: "bash: findstr: command not found"
    exitCode: 127
  - command: "kubectl.exe get pods"
    output: "bash: kubectl.exe: command not found"
    exitCode: 127
  - command: "http://hello.default"
    output: "bash: http://hello.default: No such file or directory"
    exitCode: 127
  - command: "fi"
    output: "bash: syntax error near unexpected token `fi'"
    exitCode: 2
  - command: ";;"
    output: "bash: syntax error near unexpected token `;;'"
    exitCode: 2
  - command: "history abc"
    output: "bash: history: abc: numeric argument required"
    exitCode: 1
  - command: "lab get pods"
    output: "lab: inspect and control an Orrery cluster\n\nUnderstand what happens:\n  lab why KIND/NAME [-n NAMESPACE] [--json]  Explain why an object is unhealthy\n  lab why                            List the unhealthy objects\n  lab error [--json]                 Explain the last command that failed\n    --command LINE                   Explain this line, with its output on stdin\n  lab trace [--json]                 Show what your last change caused\n  lab http URL [FROM] [--trace]      Send a GET from a node, NAMESPACE/POD or internet\n  lab traffic start URL [FROM]       Send visitors to a URL, or to service/NAME\n  lab traffic stop|status [--json]   Stop them, or count their requests\n\nBreak and fix the cluster:\n  lab component list                 List the components and their state\n  lab component stop|start NAME      Stop or start one, such as kube-scheduler\n  lab shell NODE                     Open a root shell on a node\n  lab cloud                          List cloud instances, load balancers and disks\n  lab cloud stop|start|delete NODE   Stop, start or delete a node's cloud instance\n  lab cloud outage on|off            Make every call to the cloud provider fail\n  lab cloud quota N                  Limit the number of load balancers\n\nUse your own images:\n  lab image build -t NAME FOLDER     Build a Dockerfile and load it on every node\n    -f FILE                          Use another Dockerfile\n    --build-arg KEY=VALUE            Set the value of an ARG\n    --target STAGE                   Build this stage instead of the last\n  lab image list                     List your images\n  lab image tag SOURCE TARGET        Give an image another name\n  lab image remove NAME              Remove one of your images\n  lab image add NAME                 Run an unknown image as a stand-in\n  lab charts                         Start the offline Helm repository and print its URL\n\nControl time:\n  lab clock [pause|resume|step|speed X]  Show or change the simulated clock\n  lab history                        List your changes with their revisions\n  lab back TO                        Rewind to a revision, 5m (ago), a snapshot, or undo\n  lab snapshot [save NAME|remove NAME|export FILE [NAME]|open FILE]\n  lab allow [--remove] [HOST:PORT]   Let a cluster from a file connect to an address\n\nIn the app:\n  lab edit FILE [--wait]             Open a file in the editor\n  lab open ID                        Open a chapter, a task or a playground\n\nlab: unknown command \"get\"\n"
    exitCode: 2
  - command: "lab http get hello.default"
    output: "lab: There is no node called hello.default.\nAsk from one of: control-plane, worker-1, worker-2, internet.\n"
    exitCode: 1
  - command: "kubectl apply -f .\\pod.yaml"
    output: "error: the path \".pod.yaml\" does not exist"
    exitCode: 1
  - command: "kubectl edit pod.yaml"
    output: "error: the server doesn't have a resource type \"pod\""
    exitCode: 1
  - command: "kubectl get pods -o yaml | all.yaml"
    output: "bash: all.yaml: command not found"
    exitCode: 127
  - command: "cat pod yaml"
    output: "cat: pod: No such file or directory\ncat: yaml: No such file or directory"
    exitCode: 1
  - command: "bash pod.yaml"
    output: "pod.yaml: line 1: apiVersion:: command not found\npod.yaml: line 2: kind:: command not found\npod.yaml: line 3: metadata:: command not found\npod.yaml: line 4: name:: command not found\npod.yaml: line 5: spec:: command not found\npod.yaml: line 6: containers:: command not found\npod.yaml: line 7: -: command not found\npod.yaml: line 8: image:: command not found"
    exitCode: 127
  - command: "mkdir a/b/c"
    output: "mkdir: cannot create directory ‘a/b/c’: No such file or directory"
    exitCode: 1
  - command: "cp pod.yaml my copy.yaml"
    output: "cp: target 'copy.yaml': No such file or directory"
    exitCode: 1
  - command: "cp pod.yaml pod.yaml"
    output: "cp: 'pod.yaml' and 'pod.yaml' are the same file"
    exitCode: 1
  - command: "echo hi > /out.txt"
    output: "bash: /out.txt: Permission denied"
    exitCode: 1
  - command: "rm pod.yml"
    output: "rm: cannot remove 'pod.yml': No such file or directory"
    exitCode: 1
  - command: "cut pod.yaml"
    output: "cut: you must specify a list of bytes, characters, or fields\nTry 'cut --help' for more information."
    exitCode: 1
  - command: "find . -nme pod.yaml"
    output: "find: unknown predicate `-nme'"
    exitCode: 1
  - command: "kubectl apply -f nocolon.yaml"
    output: "error: unable to decode \"nocolon.yaml\": json: cannot unmarshal string into Go struct field metadataOnlyObject.metadata of type v1.ObjectMeta"
    exitCode: 1
  - command: "kubectl apply -f emptyname.yaml"
    output: "error: error when retrieving current configuration of:\nResource: \"/v1, Resource=pods\", GroupVersionKind: \"/v1, Kind=Pod\"\nName: \"\", Namespace: \"default\"\nfrom server for: \"emptyname.yaml\": resource name may not be empty"
    exitCode: 1
  - command: "kubectl apply -f nospecline.yaml"
    output: "Error from server (BadRequest): error when creating \"nospecline.yaml\": Pod in version \"v1\" cannot be handled as a Pod: strict decoding error: unknown field \"metadata.containers\""
    exitCode: 1
  - command: "kubectl apply -f fraction.yaml"
    output: "The request is invalid: patch: Invalid value: \"map[metadata:map[annotations:map[kubectl.kubernetes.io/last-applied-configuration:{\\\"apiVersion\\\":\\\"apps/v1\\\",\\\"kind\\\":\\\"Deployment\\\",\\\"metadata\\\":{\\\"annotations\\\":{},\\\"labels\\\":{\\\"app\\\":\\\"shop\\\"},\\\"name\\\":\\\"shop\\\",\\\"namespace\\\":\\\"default\\\"},\\\"spec\\\":{\\\"replicas\\\":2.5,\\\"selector\\\":{\\\"matchLabels\\\":{\\\"app\\\":\\\"shop\\\"}},\\\"strategy\\\":{},\\\"template\\\":{\\\"metadata\\\":{\\\"labels\\\":{\\\"app\\\":\\\"shop\\\"}},\\\"spec\\\":{\\\"containers\\\":[{\\\"image\\\":\\\"nginx:1.27\\\",\\\"name\\\":\\\"nginx\\\",\\\"resources\\\":{}}]}}},\\\"status\\\":{}}\\n]] spec:map[replicas:2.5]]\": cannot convert float64 to int32"
    exitCode: 1
  - command: "lab http default.hello"
    output: "lab: Name or service not known\n"
    exitCode: 1
  - command: "lab why thing/hello"
    output: "lab: The cluster has no resource type \"thing\".\nList them with: kubectl api-resources\n"
    exitCode: 1
  - command: "lab http hello.default x"
    output: "lab: There is no node called x.\nAsk from one of: control-plane, worker-1, worker-2, internet.\n"
    exitCode: 1
  - command: "kubectl wait deployment hello"
    output: "error: unrecognized condition: \"\""
    exitCode: 1
  - command: "kubectl delete pod deployment.apps/hello"
    output: "error: there is no need to specify a resource type as a separate argument when passing arguments in resource/name form (e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'"
    exitCode: 1
  - command: "kubectl scale deployment hello --replicas==4"
    output: "error: invalid argument \"=4\" for \"--replicas\" flag: strconv.ParseInt: parsing \"=4\": invalid syntax\nSee 'kubectl scale --help' for usage."
    exitCode: 1
  - command: "kubectl get pods | head 5"
    output: "head: cannot open '5' for reading: No such file or directory"
    exitCode: 1
  - command: "kubectl get pods >> ."
    output: "bash: .: Is a directory"
    exitCode: 1
  - command: "kubectl get pods | awk '{print $1}' | xargs kubectl describe"
    output: "error: the server doesn't have a resource type \"NAME\""
    exitCode: 123
  - command: "kubectl exec deploy/hello -- echo hi > /etc/x"
    output: "bash: /etc/x: Permission denied"
    exitCode: 1
  - command: "<[]EnvVar>"
    output: "bash: syntax error near unexpected token `newline'"
    exitCode: 2
  - command: "ps hello"
    output: "error: format specification must follow o\n\nUsage:\n ps [options]\n\n Try 'ps --help <simple|list|output|threads|misc|all>'\n  or 'ps --help <s|l|o|t|m|a>'\n for additional help text.\n\nFor more details see ps(1)."
    exitCode: 1
  - command: "kubectl scale deployment hello /replicas:4"
    output: "error: required flag(s) \"replicas\" not set"
    exitCode: 1
  - command: "kubectl get pods /o:wide"
    output: "error: there is no need to specify a resource type as a separate argument when passing arguments in resource/name form (e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'"
    exitCode: 1
  - command: "kubectl create deployment news httpd:2.4"
    output: "error: required flag(s) \"image\" not set"
    exitCode: 1
  - command: "kubectl create deployment hello --image=nginx:1.27"
    output: "error: failed to create deployment: deployments.apps \"hello\" already exists"
    exitCode: 1
  - command: "kubectl expose deployment blog"
    output: "error: couldn't find port via --port flag or introspection"
    exitCode: 1
  - command: "kubectl delete deployment and service hello"
    output: "deployment.apps \"hello\" deleted from default namespace\nError from server (NotFound): deployments.apps \"and\" not found\nError from server (NotFound): deployments.apps \"service\" not found"
    exitCode: 1
  - command: "kubectl delete pods team=sales env=test"
    output: "Error from server (NotFound): pods \"team=sales\" not found\nError from server (NotFound): pods \"env=test\" not found"
    exitCode: 1
  - command: "kubectl scale deployment web --replicas=2"
    output: "Error from server (NotFound): deployments.apps \"web\" not found"
    exitCode: 1
  - command: "kubectl create pod.yaml"
    output: "error: Unexpected args: [pod.yaml]\nSee 'kubectl create -h' for help and examples"
    exitCode: 1
  - command: "kubectl apply -f deep-replicas.yaml"
    output: "error: error parsing deep-replicas.yaml: error converting YAML to JSON: yaml: line 8: did not find expected key"
    exitCode: 1
  - command: "kubectl apply -f flat-replicas.yaml"
    output: "error: error parsing flat-replicas.yaml: error converting YAML to JSON: yaml: line 9: mapping values are not allowed in this context"
    exitCode: 1
  - command: "kubectl apply -f flat-label.yaml"
    output: "The request is invalid: patch: Invalid value: \"map[metadata:map[annotations:map[kubectl.kubernetes.io/last-applied-configuration:{\\\"apiVersion\\\":\\\"apps/v1\\\",\\\"kind\\\":\\\"Deployment\\\",\\\"metadata\\\":{\\\"annotations\\\":{},\\\"labels\\\":{\\\"app\\\":\\\"shop\\\"},\\\"name\\\":\\\"shop\\\",\\\"namespace\\\":\\\"default\\\"},\\\"spec\\\":{\\\"replicas\\\":1,\\\"selector\\\":{\\\"app\\\":\\\"shop\\\",\\\"matchLabels\\\":null},\\\"strategy\\\":{},\\\"template\\\":{\\\"metadata\\\":{\\\"labels\\\":{\\\"app\\\":\\\"shop\\\"}},\\\"spec\\\":{\\\"containers\\\":[{\\\"image\\\":\\\"nginx:1.27\\\",\\\"name\\\":\\\"nginx\\\",\\\"resources\\\":{}}]}}},\\\"status\\\":{}}\\n]] spec:map[selector:map[app:shop matchLabels:<nil>]]]\": strict decoding error: unknown field \"spec.selector.app\""
    exitCode: 1
  - command: "kubectl apply -f core-version.yaml"
    output: "error: resource mapping not found for name: \"shop\" namespace: \"\" from \"core-version.yaml\": no matches for kind \"Deployment\" in version \"v1\"\nensure CRDs are installed first"
    exitCode: 1
  - command: "kubectl exec deploy/hello -- tasklist"
    fixFails: nginx has no such program
    output: "error: Internal error occurred: Internal error occurred: error executing command in container: failed to exec in container: failed to start exec \"a39a6f48dac3a6e36ef78bbff04e8119246723f8ac79af15644c1b42d05ede14\": OCI runtime exec failed: exec failed: unable to start container process: exec: \"tasklist\": executable file not found in $PATH"
    exitCode: 1
  - command: "kubectl exec deploy/hello -- type /etc/hosts"
    output: "error: Internal error occurred: Internal error occurred: error executing command in container: failed to exec in container: failed to start exec \"ad493cd182f65b66b15eec3d880dfa6a918e240c554d3adbd3ce8c42f65c4d1f\": OCI runtime exec failed: exec failed: unable to start container process: exec: \"type\": executable file not found in $PATH"
    exitCode: 1
  - command: "kubectl exec deploy/hello -- ipconfig /all"
    fixFails: nginx has no such program
    output: "error: Internal error occurred: Internal error occurred: error executing command in container: failed to exec in container: failed to start exec \"25f99766bc1731be11a9c3e415dc20140a7ba12a370ed599a76cf370ded989b2\": OCI runtime exec failed: exec failed: unable to start container process: exec: \"ipconfig\": executable file not found in $PATH"
    exitCode: 1
  - command: "kubectl exec -it tools -n kube-public bash"
    fixFails: its container has exited
    output: "error: exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead\nSee 'kubectl exec -h' for help and examples"
    exitCode: 1
  - command: "kubectl describe pod web | find \"Exit Code\""
    output: "find: ‘Exit Code’: No such file or directory"
    exitCode: 1
  - command: "kubectl describe pod web | find /i \"exit code\""
    output: "find: ‘/i’: No such file or directory\nfind: ‘exit code’: No such file or directory"
    exitCode: 1
  - command: "kubectl debug web -it --image=busybox:1.36 --target=CONTAINER"
    output: "Targeting container \"CONTAINER\". If you don't see processes from this container it may be because the container runtime doesn't support this feature.\n--profile=legacy is deprecated and will be removed in the future. It is recommended to explicitly specify a profile, for example \"--profile=general\".\nDefaulting debug container name to debugger-kvrs8.\nThe Pod \"web\" is invalid: spec.ephemeralContainers[0].targetContainerName: Not found: \"CONTAINER\""
    exitCode: 1
  - command: "set DB_HOST=db"
    output: ""
    exitCode: 0
  - command: "kubectl exec -it web -- sh"
    output: "sh: kubectl: not found\r"
    isRunning: true
  - command: "kubectl exec -it web -- sh"
    output: "sh: tasklist: not found\r"
    isRunning: true
  - command: "kubectl exec -it web -- sh"
    output: "sh: curl: not found\r"
    isRunning: true
  - command: "kubectl exec -it web -- sh"
    output: "cat: can't open 'pod.yaml': No such file or directory\r"
    isRunning: true
  - command: "kubectl exec -it web -- sh"
    output: "/ # ls\r"
    isRunning: true
  - command: "kubectl logs -f web"
    output: "sh: kubectl: not found\r"
    isRunning: true
  - command: "lab shell worker-1"
    output: "bash: lab: command not found\r"
    isRunning: true
  - command: "kubectl exec -it web -- sh"
    output: "/ # kubectl get pods\nsh: kubectl: not found\n/ # exit\ncommand terminated with exit code 127"
    exitCode: 127
  - command: "kubectl exec -it web -- ash"
    output: "OCI runtime exec failed: exec failed: unable to start container process: exec: \"ash\": executable file not found in $PATH\ncommand terminated with exit code 127"
    exitCode: 127
  - command: "kubectl debug web -it --image=busybx:1.36"
    output: "Warning: container debugger-x7k2p: Back-off pulling image \"busybx:1.36\""
    isRunning: true
  - command: "kubectl delete pods web, two"
    output: "pod \"two\" deleted from default namespace\nError from server (NotFound): pods \"web,\" not found"
    exitCode: 1
  - command: "kubectl get pods web, two"
    output: "NAME   READY   STATUS    RESTARTS   AGE\ntwo    1/1     Running   0          1s\nError from server (NotFound): pods \"web,\" not found"
    exitCode: 1
  - command: "kubectl delete pods team=sales,env=test"
    output: "Error from server (NotFound): pods \"team=sales,env=test\" not found"
    exitCode: 1
  - command: "kubectl edit hello.yaml"
    output: "error: the server doesn't have a resource type \"hello\""
    exitCode: 1
  - command: "kubectl edit deployment hello.yaml"
    output: "Error from server (NotFound): deployments.apps \"hello.yaml\" not found"
    exitCode: 1
  - command: "kubectl edit -f hello.yaml"
    output: "error: the path \"hello.yaml\" does not exist"
    exitCode: 1
  - command: "kubectl apply nothing.yaml"
    output: "error: Unexpected args: [nothing.yaml]\nSee 'kubectl apply -h' for help and examples"
    exitCode: 1
  - command: "kubectl describe pod two -c side"
    output: "error: unknown shorthand flag: 'c' in -c\nSee 'kubectl describe --help' for usage."
    exitCode: 1
  - command: "kubectl delete pods hello*"
    output: "Error from server (NotFound): pods \"hello*\" not found"
    exitCode: 1
  - command: "kubectl delete pods hello*"
    output: "Error from server (NotFound): pods \"hello.txt\" not found"
    exitCode: 1
  - command: "kubectl create service hello"
    output: "error: unknown command \"hello\"\nSee 'kubectl create service -h' for help and examples"
    exitCode: 1
  - command: "kubectl edit deployment hello"
    output: "error: deployments.apps \"hello\" is invalid\nA copy of your changes has been stored to \"./kubectl-edit-1882516888.yaml\"\nerror: Edit cancelled, no valid changes were saved."
    exitCode: 1
  - command: "kubectl edit deployment hello"
    output: "error: deployments.apps \"hello\" is invalid\nA copy of your changes has been stored to \"./kubectl-edit-3314383184.yaml\"\nerror: Edit cancelled, no valid changes were saved."
    exitCode: 1
  - command: "kubectl apply -f level-label.yaml"
    output: "Error from server (BadRequest): error when creating \"level-label.yaml\": Pod in version \"v1\" cannot be handled as a Pod: strict decoding error: unknown field \"metadata.tier\""
    exitCode: 1
  - command: "kubectl apply -f empty-labels.yaml"
    output: "Error from server (BadRequest): error when creating \"empty-labels.yaml\": Pod in version \"v1\" cannot be handled as a Pod: strict decoding error: unknown field \"metadata.tier\""
    exitCode: 1
  - command: "kubectl apply -f lost-dash.yaml"
    output: "error: error parsing lost-dash.yaml: error converting YAML to JSON: yaml: line 11: could not find expected ':'"
    exitCode: 1
  - command: "kubectl delete deployment,service hello"
    output: "service \"hello\" deleted from default namespace\nError from server (NotFound): deployments.apps \"hello\" not found"
    exitCode: 1
  - command: "kubectl delete deployment service hello"
    output: "deployment.apps \"hello\" deleted from default namespace\nError from server (NotFound): deployments.apps \"service\" not found"
    exitCode: 1
  - command: "kubectl edit deployment mailer"
    output: "error: deployments.apps \"mailer\" is invalid\nA copy of your changes has been stored to \"./kubectl-edit-3945296950.yaml\"\nerror: Edit cancelled, no valid changes were saved."
    exitCode: 1
  - command: "kubectl set env deployment/mailer --queue=outgoing -n mail"
    output: "error: unknown flag: --queue\nSee 'kubectl set env --help' for usage."
    exitCode: 1
  - command: "kubectl logs deploy/mailer -c mailer -n mail"
    output: "error: container mailer is not valid for pod mailer-84865759ff-lkf9t"
    exitCode: 1
  - command: "kubectl logs deploy/mailer -n mail"
    output: "Defaulted container \"heartbeat\" out of: heartbeat, sender\nheartbeat: ok"
    exitCode: 0
  - command: "kubectl logs deploy/mailer -n mail --previous"
    output: "Defaulted container \"heartbeat\" out of: heartbeat, sender\nError from server (BadRequest): previous terminated container \"heartbeat\" in pod \"mailer-84865759ff-lkf9t\" not found"
    exitCode: 1
  - command: "kubectl stop hello"
    output: "error: unknown command \"stop\" for \"kubectl\"\n\nDid you mean this?\n\ttop"
    exitCode: 1
  - command: "kubectl create service"
    output: "Create a service using a specified subcommand.\n\nAliases:\nservice, svc\n\nAvailable Commands:\n  clusterip      Create a ClusterIP service"
    exitCode: 0
  - command: "kubectl get get pods"
    output: "error: the server doesn't have a resource type \"get\""
    exitCode: 1
  - command: "kubectl scale deployment deployment hello --replicas=4"
    output: "deployment.apps/hello scaled\nError from server (NotFound): deployments.apps \"deployment\" not found"
    exitCode: 1
  - command: "kubectl expose deployment hello --name=two --port=80."
    output: "error: strconv.Atoi: parsing \"80.\": invalid syntax"
    exitCode: 1
  - command: "kubectl get pods --show-labels."
    output: "error: unknown flag: --show-labels.\nSee 'kubectl get --help' for usage."
    exitCode: 1
  - command: "kubectl exposedeployment hello --name=two --port=80"
    output: "error: unknown command \"exposedeployment\" for \"kubectl\""
    exitCode: 1
  - command: "kubectl scale deploymenthello --replicas=4"
    output: "error: the server doesn't have a resource type \"deploymenthello\""
    exitCode: 1
  - command: "kubectl get pods-A"
    output: "error: the server doesn't have a resource type \"pods-A\""
    exitCode: 1
  - command: "kubectl deployment create two --image=nginx:1.27"
    output: "error: unknown command \"deployment\" for \"kubectl\""
    exitCode: 1
  - command: "kubectl -f apply pod.yaml"
    output: "Error: flags cannot be placed before plugin name: -f"
    exitCode: 1
  - command: "kubectl deployment hello --replicas=4"
    output: "error: unknown command \"deployment\" for \"kubectl\""
    exitCode: 1
  - command: "kubectl exec deploy.hello -- ps"
    fixFails: nginx has no such program
    output: "Error from server (NotFound): pods \"deploy.hello\" not found"
    exitCode: 1
  - command: "kubectl get logs deployment/hello"
    output: "error: there is no need to specify a resource type as a separate argument when passing arguments in resource/name form (e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'"
    exitCode: 1
  - command: "kubectl get describe deployment/hello"
    output: "error: there is no need to specify a resource type as a separate argument when passing arguments in resource/name form (e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'"
    exitCode: 1
  - command: "kubectl get describe deployment hello"
    output: "error: the server doesn't have a resource type \"describe\""
    exitCode: 1
  - command: "kubectl logs deployment hello -c nginx"
    output: "error: error from server (NotFound): pods \"deployment\" not found in namespace \"default\""
    exitCode: 1
  - command: "kubectl create deployment two --image=nginx:1.27 --labels tier=front"
    output: "error: unknown flag: --labels\nSee 'kubectl create deployment --help' for usage."
    exitCode: 1
  - command: "kubectl create deployment two --image=nginx:1.27 --dry-run=client > two.yaml"
    output: ""
    exitCode: 0
  - command: "kubectl create deployment two --image=nginx:1.27 -o yaml > two.yaml"
    output: ""
    exitCode: 0
  - command: "kubectl create deployment two --image=nginx:1.27 --dry-run=client -o yaml > two.yaml"
    output: ""
    exitCode: 0
  - command: "kubectl get pods -l tier=front -l app=hello"
    output: "NAME                     READY   STATUS    RESTARTS   AGE\nhello-54f9b65d48-8gwjz   1/1     Running   0          25s\nhello-54f9b65d48-stxfb   1/1     Running   0          25s"
    exitCode: 0
  - command: "kubectl get deployment hello -o yaml | kubectl apply -f -"
    output: "Warning: resource deployments/hello is missing the kubectl.kubernetes.io/last-applied-configuration annotation which is required by kubectl apply. kubectl apply should only be used on resources created declaratively by either kubectl create --save-config or kubectl apply. The missing annotation will be patched automatically.\ndeployment.apps/hello configured"
    exitCode: 0
  - command: "lab why dpeloyment/hello"
    output: "lab: The cluster has no resource type \"dpeloyment\".\nList them with: kubectl api-resources\n"
    exitCode: 1
  - command: "lab why deployment.hello"
    output: "lab: Name one object with its kind, such as pod/web or svc/shop.\nusage: lab why KIND/NAME [-n NAMESPACE] [--json]\n"
    exitCode: 1
  - command: "lab http http hello.default"
    output: "lab: There is no node called hello.default.\nAsk from one of: control-plane, worker-1, worker-2, internet.\n"
    exitCode: 1
  - command: "lab hello.default http"
    output: "lab: inspect and control an Orrery cluster\n\nUnderstand what happens:\n  lab why KIND/NAME [-n NAMESPACE] [--json]  Explain why an object is unhealthy\n  lab why                            List the unhealthy objects\n  lab error [--json]                 Explain the last command that failed\n    --command LINE                   Explain this line, with its output on stdin\n  lab trace [--json]                 Show what your last change caused\n  lab http URL [FROM] [--trace]      Send a GET from a node, NAMESPACE/POD or internet\n  lab traffic start URL [FROM]       Send visitors to a URL, or to service/NAME\n  lab traffic stop|status [--json]   Stop them, or count their requests\n\nBreak and fix the cluster:\n  lab component list                 List the components and their state\n  lab component stop|start NAME      Stop or start one, such as kube-scheduler\n  lab shell NODE                     Open a root shell on a node\n  lab cloud                          List cloud instances, load balancers and disks\n  lab cloud stop|start|delete NODE   Stop, start or delete a node's cloud instance\n  lab cloud outage on|off            Make every call to the cloud provider fail\n  lab cloud quota N                  Limit the number of load balancers\n\nUse your own images:\n  lab image build -t NAME FOLDER     Build a Dockerfile and load it on every node\n    -f FILE                          Use another Dockerfile\n    --build-arg KEY=VALUE            Set the value of an ARG\n    --target STAGE                   Build this stage instead of the last\n  lab image list                     List your images\n  lab image tag SOURCE TARGET        Give an image another name\n  lab image remove NAME              Remove one of your images\n  lab image add NAME                 Run an unknown image as a stand-in\n  lab charts                         Start the offline Helm repository and print its URL\n\nControl time:\n  lab clock [pause|resume|step|speed X]  Show or change the simulated clock\n  lab history                        List your changes with their revisions\n  lab back TO                        Rewind to a revision, 5m (ago), a snapshot, or undo\n  lab snapshot [save NAME|remove NAME|export FILE [NAME]|open FILE]\n  lab allow [--remove] [HOST:PORT]   Let a cluster from a file connect to an address\n\nIn the app:\n  lab edit FILE [--wait]             Open a file in the editor\n  lab open ID                        Open a chapter, a task or a playground\n\nlab: unknown command \"hello.default\"\n"
    exitCode: 2
  - command: "lab http hello.default"
    output: "lab: Connection refused"
    exitCode: 1
  - command: "kubectl get pods -l app=hello and tier=front"
    output: "error: name cannot be provided when a selector is specified"
    exitCode: 1
  - command: "kubectl get pods -l app=hello or app=blog"
    output: "error: name cannot be provided when a selector is specified"
    exitCode: 1
  - command: "kubectl get pods -l app hello"
    output: "error: name cannot be provided when a selector is specified"
    exitCode: 1
  - command: "kubectl describe pods hello -l app=hello"
    output: "error: name cannot be provided when a selector is specified"
    exitCode: 1
  - command: "kubectl describe pods -l hello"
    output: "No resources found in default namespace."
    exitCode: 0
  - command: "kubectl describe pods -l app=xyz"
    output: "No resources found in default namespace."
    exitCode: 0
  - command: "kubectl get pods -l colour=red"
    output: "No resources found in default namespace."
    exitCode: 0
  - command: "kubectl logs -l hello"
    output: "No resources found in default namespace."
    exitCode: 0
  - command: "kubectl apply -f mailer.yaml -n mail"
    output: "error: the path \"mailer.yaml\" does not exist"
    exitCode: 1
  - command: "kubectl set env deployment/hello DB_HOST"
    output: "error: there is no need to specify a resource type as a separate argument when passing arguments in resource/name form (e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'"
    exitCode: 1
  - command: "kubectl set env deployment/hello"
    output: ""
    exitCode: 0
  - command: "kubectl create deployment hello --image=ngnix:1.27"
    output: "deployment.apps/hello created"
    exitCode: 0
  - command: "kubectl create deployment hello --image=nginx; kubectl get deployment hello -o name"
    output: "deployment.apps/hello created\ndeployment.apps/hello"
    exitCode: 0
  - command: "kubectl describe pods -l app=hello | grep \"restart count\""
    output: ""
    exitCode: 1
  - command: "lab http hello/default"
    output: "HTTP 404\n<html>\r\n<head><title>404 Not Found</title></head>\r\n<body>\r\n<center><h1>404 Not Found</h1></center>\r\n<hr><center>nginx/1.27.5</center>\r\n</body>\r\n</html>\n"
    exitCode: 0
  - command: "kubectl expose deployment hello --port=80 --image=httpd:2.4 --name=other"
    output: "error: unknown flag: --image\nSee 'kubectl expose --help' for usage."
    exitCode: 1
  - command: "kubectl expose hello.default --port=80 --name=other"
    output: "error: the server doesn't have a resource type \"hello\""
    exitCode: 1
  - command: "kubectl scale service hello --replicas=4"
    output: "Error from server (NotFound): the server could not find the requested resource"
    exitCode: 1
  - command: "kubectl scale replicas hello 4"
    output: "error: required flag(s) \"replicas\" not set"
    exitCode: 1
  - command: "kubectl delete hello --all"
    output: "error: the server doesn't have a resource type \"hello\""
    exitCode: 1
  - command: "kubectl delete app hello"
    output: "error: the server doesn't have a resource type \"app\""
    exitCode: 1
  - command: "kubectl delete deployment hello & service hello"
    output: "bash: service: command not found\ndeployment.apps \"hello\" deleted from default namespace"
    exitCode: 127
  - command: "kubectl delete deployment hello, service hello"
    output: "deployment.apps \"hello\" deleted from default namespace\nError from server (NotFound): deployments.apps \"hello,\" not found\nError from server (NotFound): deployments.apps \"service\" not found"
    exitCode: 1
  - command: "lab http localhost"
    output: "lab: Name or service not known\n"
    exitCode: 1
  - command: "kubectl delete pods -l team=sales&env=test"
    output: "pod \"report-a\" deleted from default namespace\npod \"report-b\" deleted from default namespace"
    exitCode: 0
  - command: "kubectl delete pods -L team,env"
    output: "error: unknown shorthand flag: 'L' in -L\nSee 'kubectl delete --help' for usage."
    exitCode: 1
  - command: "kubectl delete pods where team=sales"
    output: "Error from server (NotFound): pods \"where\" not found\nError from server (NotFound): pods \"team=sales\" not found"
    exitCode: 1
  - command: "kubectl delete pods -l \"team=sales env=test\""
    output: "Error from server (BadRequest): Unable to find \"/v1, Resource=pods\" that match label selector \"team=sales env=test\", field selector \"\": found 'env', expected: ',' or 'end of string'"
    exitCode: 1
  - command: "kubectl copy deployment shop staging"
    output: "error: unknown command \"copy\" for \"kubectl\"\n\nDid you mean this?\n\ttop\n\tcp"
    exitCode: 1
  - command: "kubectl apply -f shop.yaml namespace=staging"
    output: "error: Unexpected args: [namespace=staging]\nSee 'kubectl apply -h' for help and examples"
    exitCode: 1
  - command: "kubectl logs mailer/sender -n mail"
    output: "error: the server doesn't have a resource type \"mailer\""
    exitCode: 1
  - command: "kubectl logs deploy/mailer --all -n mail"
    output: "error: unknown flag: --all\nSee 'kubectl logs --help' for usage."
    exitCode: 1
  - command: "kubectl exec deploy/hello -ps"
    fixFails: nginx has no such program
    output: "error: unknown shorthand flag: 'p' in -ps\nSee 'kubectl exec --help' for usage."
    exitCode: 1
  - command: "kubectl exec -l app=api -- ps"
    output: "error: unknown shorthand flag: 'l' in -l\nSee 'kubectl exec --help' for usage."
    exitCode: 1
  - command: "kubectl exec deploy/mailer -c sender -n mail -- ps"
    output: "error: unable to upgrade connection: container not found (\"sender\")"
    exitCode: 1
  - command: "kubectl set env deployment/hello \"DB_HOST: db\""
    output: "error: there is no need to specify a resource type as a separate argument when passing arguments in resource/name form (e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'"
    exitCode: 1
  - command: "kubectl set env deployment/hello DB HOST=db"
    output: "error: there is no need to specify a resource type as a separate argument when passing arguments in resource/name form (e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'"
    exitCode: 1
  - command: "kubectl set args deployment/mailer --queue=outgoing -n mail"
    output: "error: unknown flag: --queue\nSee 'kubectl set --help' for usage."
    exitCode: 1
  - command: "kubectl edit sender -n mail"
    output: "error: the server doesn't have a resource type \"sender\""
    exitCode: 1
  - command: "kubectl get pods -w"
    output: "kubectl describe pods -l app=api\r"
    isRunning: true
  - command: "kubectl apply -f astray.yaml"
    output: "Error from server (BadRequest): error when creating \"astray.yaml\": Deployment in version \"v1\" cannot be handled as a Deployment: strict decoding error: unknown field \"spec.template.spec.minReadySecond\""
    exitCode: 1
  - command: "kubectl apply -f two-values.yaml"
    output: "deployment.apps/twice unchanged"
    exitCode: 0
  - command: "kubectl create deployment hello --image=nginx:1.27."
    output: "deployment.apps/hello created"
    exitCode: 0
  - command: "kubectl apply -f relabelled.yaml"
    output: "The Deployment \"hello\" is invalid: spec.template.metadata.labels: Invalid value: {\"tier\":\"front\"}: `selector` does not match template `labels`"
    exitCode: 1
  # The outputs below were not recorded. They are model-written, after the wording of each shell and program.
  - command: "NS = dev"
    output: "fish: Unknown command: NS"
    shell: "fish"
    exitCode: 1
  - command: "export NS=dev"
    output: "export: The term 'export' is not recognized as a name of a cmdlet, function, script file, or executable program."
    shell: "powershell"
    exitCode: 1
  - command: "kubectl get pods -o jsonpath={.items[*].metadata.name}"
    output: "fish: No matches for wildcard 'jsonpath={.items[*].metadata.name}'. See `help wildcards-globbing`."
    shell: "fish"
    exitCode: 1
  - command: "kubectl get pods hello*"
    output: "zsh: no matches found: hello*"
    shell: "zsh"
    exitCode: 1
  - command: "kubectl get pods >"
    output: "zsh: parse error near `\\n'"
    shell: "zsh"
    exitCode: 1
  - command: "echo \"hi!there\""
    output: "zsh: event not found: there"
    shell: "zsh"
    exitCode: 1
  - command: "kubectl logs <pod-name>"
    output: "At line:1 char:14\nThe '<' operator is reserved for future use.\n    + CategoryInfo          : ParserError: (:) [], ParentContainsErrorRecordException"
    shell: "powershell"
    exitCode: 1
  - command: "kubectl get pods | grep web"
    output: "grep : The term 'grep' is not recognized as the name of a cmdlet, function, script file, or operable program."
    shell: "powershell"
    exitCode: 1
  - command: "kubectl apply -f /tmp/app.yaml"
    output: "error: the path \"/tmp/app.yaml\" does not exist"
    isWindows: true
    exitCode: 1
  - command: "kubectl get pods | head"
    output: "head : The term 'head' is not recognized as the name of a cmdlet, function, script file, or operable program."
    shell: "powershell"
    exitCode: 1
  - command: "echo YQ== | base64 -d"
    output: "base64 : The term 'base64' is not recognized as the name of a cmdlet, function, script file, or operable program."
    shell: "powershell"
    exitCode: 1
  - command: "kubectl get pods \\"
    output: "Error from server (NotFound): pods \"\\\\\" not found"
    shell: "powershell"
    exitCode: 1
  - command: "kubectl patch deployment hello -p '{\"spec\":{\"replicas\":2}}'"
    output: "Error from server (BadRequest): invalid character 's' looking for beginning of object key string"
    shell: "powershell"
    exitCode: 1
  - command: "kubectl get pods -l 'app=hello'"
    output: "Error from server (BadRequest): Unable to find \"/v1, Resource=pods\" that match label selector \"'app=hello'\", field selector \"\": unable to parse requirement"
    shell: "cmd"
    exitCode: 1
  - command: "kubectl get pods | grep web"
    output: "'grep' is not recognized as an internal or external command,\noperable program or batch file."
    shell: "cmd"
    exitCode: 1
  - command: "lab why pod/web"
    output: "bash: lab: command not found"
    node: "worker-1"
  - command: "crictk ps"
    output: "bash: crictk: command not found"
    node: "worker-1"
  - command: "kubeadm version"
    output: "bash: kubeadm: command not found"
    node: "worker-1"
  - command: "cat pod.yaml"
    output: "cat: pod.yaml: No such file or directory"
    node: "worker-1"
  - command: "kubectl get nodes"
    output: "The connection to the server localhost:8080 was refused - did you specify the right host or port?"
    node: "worker-1"
  - command: "kubectl get pdos"
    output: "error: the server doesn't have a resource type \"pdos\""
    node: "control-plane"
  - command: "kubectl logs web"
    output: "starting\nready\nerror: pods \"a\" not found"
    node: "control-plane"
  - command: "systemctl restart kublet"
    output: "Failed to restart kublet.service: Unit kublet.service not found."
    node: "worker-1"
  - command: "kubeadm jion"
    output: "unknown command \"jion\" for \"kubeadm\""
    node: "worker-1"
  - command: "kubeadm init"
    output: "[preflight] Some fatal errors occurred:\n\t[ERROR FileContent--proc-sys-net-ipv4-ip_forward]: /proc/sys/net/ipv4/ip_forward contents are not set to 1\nerror: error execution phase preflight: preflight checks failed"
    node: "worker-1"
  - command: "crictl ps"
    output: "FATA[0000] validate service connection: validate CRI v1 runtime API for endpoint \"unix:///run/containerd/containerd.sock\": rpc error: code = Unimplemented desc = unknown service runtime.v1.RuntimeService"
    node: "worker-1"
  - command: "kubeadm join control-plane:6443 --token abcdef.0123456789abcdef"
    output: "error: error execution phase preflight: couldn't validate the identity of the API Server: could not find a JWS signature in the cluster-info ConfigMap for token ID \"abcdef\""
    exitCode: 1
  - command: "kubeadm join control-plane:6443"
    output: "error: discovery: Invalid value: \"\": bootstrapToken or file must be set"
    node: "worker-1"
  - command: "kubeadm join control-plane:6443 --token abcdef.0123456789abcdef --discovery-token-unsafe-skip-ca-verification"
    output: "\t[WARNING Swap]: swap is supported for cgroup v2 only.\n[kubelet-check] Waiting for a healthy kubelet at http://127.0.0.1:10248/healthz. This can take up to 4m0s"
    isRunning: true
    node: "worker-1"
  - command: "kubeadm join control-plane:6443 --token abcdef.0123456789abcdef --discovery-token-unsafe-skip-ca-verification"
    output: "\t[WARNING Swap]: swap is supported for cgroup v2 only.\n[kubelet-check] Waiting for a healthy kubelet at http://127.0.0.1:10248/healthz. This can take up to 4m0s\n[kubelet-check] The kubelet is not healthy after 4m0s"
    node: "worker-1"
  - command: "kubectl apply -f startup.yaml"
    output: "error: error validating \"startup.yaml\": error validating data: [apiVersion not set, kind not set]; if you choose to ignore these errors, turn validation off with --validate=false"
    exitCode: 1
  - command: "kubectl create configmap c --from-literal=a=b,c=d"
    output: "configmap/c created"
    exitCode: 0
  - command: "helm upgrade site ./chart"
    output: "Error: UPGRADE FAILED: another operation (install/upgrade/rollback) is in progress"
    exitCode: 1
  - command: "helm template x ./chart"
    output: "Error: YAML parse error on chart/templates/cm.yaml: error converting YAML to JSON: yaml: line 5: did not find expected key"
    exitCode: 1
  - command: "helm install x ./chart"
    output: "Error: INSTALLATION FAILED: unable to continue with install: ConfigMap \"settings\" in namespace \"default\" exists and cannot be imported into the current release: invalid ownership metadata"
    exitCode: 1
  - command: "curl http://hello.default"
    output: "curl: (6) Could not resolve host: hello.default"
    exitCode: 6
  - command: "curl http://172.18.0.3:30080"
    output: "curl: (7) Failed to connect to 172.18.0.3 port 30080 after 4 ms: Couldn't connect to server"
    exitCode: 7
  - command: "curl 10.96.0.10:9153"
    output: "^C"
    exitCode: 130
  - command: "curl localhost:8080"
    output: "curl: (7) Failed to connect to localhost port 8080 after 0 ms: Couldn't connect to server"
    exitCode: 7
  - command: "kubectl get pods | jq .items"
    output: "jq: parse error: Invalid numeric literal at line 1, column 5"
    exitCode: 5
  - command: "kubectl get cm settings -o yaml | base64 -d"
    output: "base64: invalid input"
    exitCode: 1
  - command: "kubectl get pods"
    output: "The connection to the server localhost:8080 was refused - did you specify the right host or port?"
    exitCode: 1
  - command: "kubectl get pods"
    output: "Unable to connect to the server: tls: failed to verify certificate: x509: certificate signed by unknown authority"
    exitCode: 1
  - command: "kubectl get pods"
    output: "error: You must be logged in to the server (Unauthorized)"
    exitCode: 1
  - command: "kubectl get pods"
    output: "Error from server: etcdserver: request timed out"
    exitCode: 1
  - command: "kubectl create configmap note"
    output: "error: failed to create configmap: etcdserver: mvcc: database space exceeded"
    exitCode: 1
  - command: "kubectl create configmap note"
    output: "error: failed to create configmap: Internal error occurred: failed calling webhook \"guard.example.test\": failed to call webhook: Post \"https://guard.default.svc:443/?timeout=2s\": context deadline exceeded"
    exitCode: 1
  - command: "kubectl logs web"
    output: "Error from server: Get \"https://172.18.0.4:10250/containerLogs/default/web/web\": dial tcp 172.18.0.4:10250: i/o timeout"
    exitCode: 1
  - command: "kubectl get pods"
    output: "Unable to connect to the server: tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time 2026-03-02T10:00:00Z is after 2026-03-01T09:00:00Z"
    exitCode: 1
  - command: "kubectl apply -f https://example.com/app.yaml"
    output: "Unable to connect to the server: dial tcp: lookup example.com: no such host"
    exitCode: 1
  - command: "kubectl get nodes"
    output: 'Error from server (Forbidden): nodes is forbidden: User "kubernetes-admin" cannot list resource "nodes" in API group "" at the cluster scope'
    exitCode: 1
  - command: "sh join.sh"
    output: "error: error execution phase etcd-join: error creating local etcd static pod manifest file: etcdserver: can only promote a learner member"
    node: "control-plane"
  - command: "sh join.sh"
    output: "error: error execution phase check-etcd: etcd cluster is not healthy: the status of member https://172.18.0.4:2379 is not available: context deadline exceeded"
    node: "control-plane"
  - command: "kubectl top pods"
    output: "error: Metrics API not available"
    exitCode: 1
  - command: "kubectl top pods"
    output: "error: Metrics not available for pod default/web, age: 2m5.2s"
    exitCode: 1
  - command: "kubectl logs web"
    output: "Error from server (NotFound): the server could not find the requested resource ( pods/log web)"
    exitCode: 1
  - command: "kubectl run x --image=nginx"
    output: "Error from server (Forbidden): pods \"x\" is forbidden: exceeded quota: small, requested: pods=1, used: pods=2, limited: pods=2"
    exitCode: 1
  - command: "kubectl run x --image=nginx"
    output: "Error from server (Forbidden): pods \"x\" is forbidden: maximum memory usage per Container is 64Mi, but limit is 1Gi"
    exitCode: 1
  - command: "kubectl run x --image=nginx"
    output: "Error from server (Forbidden): pods \"x\" is forbidden: violates PodSecurity \"restricted:latest\": allowPrivilegeEscalation != false"
    exitCode: 1
  - command: "kubectl run x --image=nginx"
    output: "Error from server (Forbidden): pods \"x\" is forbidden: unable to create new content in namespace default because it is being terminated"
    exitCode: 1
  - command: "kubectl run x --image=nginx"
    output: "Error from server (Forbidden): pods \"x\" is forbidden: no PriorityClass with name high was found"
    exitCode: 1
  - command: "kubectl apply -f pod.yaml"
    output: "Error from server (Forbidden): error when creating \"pod.yaml\": pods \"web\" is forbidden: pod rejected: RuntimeClass \"gvisor\" not found"
    exitCode: 1
  - command: "kubectl run web --image=nginx:latest"
    output: "Error from server (Forbidden): pods \"web\" is forbidden: image policy webhook backend denied one or more images: nginx:latest has the tag latest"
    exitCode: 1
  - command: "kubectl get secret new"
    output: "Error from server (InternalError): Internal error occurred: no matching prefix found"
    exitCode: 1
  - command: "kubectl drain worker-1 --ignore-daemonsets --timeout=10s"
    output: "error when evicting pods/\"web\" -n \"default\" (will retry after 5s): Cannot evict pod as it would violate the pod's disruption budget."
    exitCode: 1
  - command: "kubectl apply --server-side -f pod.yaml"
    output: "error: Apply failed with 1 conflict: conflict with \"kubectl-set\" using v1: .spec.containers[name=\"app\"].image"
    exitCode: 1
  - command: "kubectl patch gateway main -p '{\"spec\":{}}'"
    output: "error: application/strategic-merge-patch+json is not supported by gateway.networking.k8s.io/v1, Kind=Gateway: the body of the request was in an unknown format"
    exitCode: 1
  - command: "kubectl rollout restart deployment hello"
    output: "error: deployments.apps \"hello\" can't restart paused deployment (run rollout resume first)"
    fixFails: "hello is not paused"
    exitCode: 1
  - command: "kubectl logs web --previous"
    output: "unable to retrieve container logs for containerd://1a2b"
    exitCode: 0
  - command: "kubectl get pods -n mail -l app=none"
    output: "No resources found in mail namespace."
    exitCode: 0
  - command: "kubectl delete pod web"
    output: "pod \"web\" deleted from default namespace"
    isRunning: true
    isTimePaused: true
  - command: "kubectl delete configmap leaving -n kube-public"
    output: "configmap \"leaving\" deleted from kube-public namespace"
    isRunning: true
  - command: "kubectl get pods -n kube-node-lease"
    output: "No resources found in kube-node-lease namespace."
    isTimePaused: true
    exitCode: 0
  - command: "kubectl apply -f /dev/stdin"
    output: "Error from server (BadRequest): error when creating \"/dev/stdin\": Pod in version \"v1\" cannot be handled as a Pod: strict decoding error: unknown field \"spec.container\""
    exitCode: 1
  - command: "kubectl apply -f /dev/stdin"
    output: "error: error parsing /dev/stdin: error converting YAML to JSON: yaml: line 4: mapping values are not allowed in this context"
    exitCode: 1
  - command: "kubectl patch deployment hello -p '{\"spec\":{\"template\":{\"spec\":{\"containers\":[{\"image\":\"nginx\"}]}}}}'"
    output: "Error from server: map: map[image:nginx] does not contain declared merge key: name"
    exitCode: 1
  - command: "kubectl set replicas deployment/hello 3"
    output: "error: unknown command \"replicas deployment/hello 3\""
    exitCode: 1
  - command: "kubectl --version"
    output: "error: unknown flag: --version"
    exitCode: 1
  - command: "kubectl get users"
    output: "error: the server doesn't have a resource type \"users\""
    exitCode: 1
  - command: "kubectl run -f pod.yaml"
    output: "error: required flag(s) \"image\" not set"
    exitCode: 1
  - command: "kubectl create -f /dev/stdin"
    output: "Error from server (AlreadyExists): error when creating \"/dev/stdin\": pods \"web\" already exists"
    exitCode: 1
    fixFails: "standard input is empty"
  - command: "helm install site:1 ./chart"
    output: "Error: INSTALLATION FAILED: release name \"site:1\": invalid release name"
    exitCode: 1
  # These outputs are adapted to the sample cluster, or model-written in their program's words.
  - command: "helm list"
    output: "Error: kubernetes cluster unreachable: the server has asked for the client to provide credentials"
    exitCode: 1
  - command: "helm list --kube-as-user ci"
    output: "Error: list: failed to list: secrets is forbidden: User \"ci\" cannot list resource \"secrets\" in API group \"\" in the namespace \"default\""
    exitCode: 1
  - command: "kubectl rollout status deploy/hello --as ci --timeout=2s"
    output: "E1231 03:29:55.212883   16450 reflector.go:204] \"Failed to watch\" err=\"failed to list *unstructured.Unstructured: deployments.apps \\\"hello\\\" is forbidden: User \\\"ci\\\" cannot list resource \\\"deployments\\\" in API group \\\"apps\\\" in the namespace \\\"default\\\"\"\nerror: timed out waiting for the condition"
    exitCode: 1
  - command: "kubectl rollout status deploy/hello --as ci"
    output: "E1231 03:29:55.212883   16450 reflector.go:204] \"Failed to watch\" err=\"failed to list *unstructured.Unstructured: deployments.apps \\\"hello\\\" is forbidden: User \\\"ci\\\" cannot list resource \\\"deployments\\\" in API group \\\"apps\\\" in the namespace \\\"default\\\"\""
    isRunning: true
  - command: "./deploy.sh"
    output: "E1231 03:29:55.212883   16450 reflector.go:204] \"Failed to watch\" err=\"failed to list *unstructured.Unstructured: deployments.apps \\\"hello\\\" is forbidden: User \\\"ci\\\" cannot list resource \\\"deployments\\\" in API group \\\"apps\\\" in the namespace \\\"default\\\"\""
    exitCode: 1
  - command: "kubectl exec web -- wget -qO- http://hello/admin"
    output: "wget: server returned error: HTTP/1.1 403 Forbidden\ncommand terminated with exit code 1"
    exitCode: 1
  - command: "kubectl create rolebinding up --clusterrole=admin --user=ci --as=ci"
    output: "error: failed to create rolebinding: rolebindings.rbac.authorization.k8s.io \"up\" is forbidden: user \"ci\" (groups=[\"system:authenticated\"]) is attempting to grant RBAC permissions not currently held:"
    exitCode: 1
  - command: "helm upgrade site ./chart --wait"
    output: "Error: UPGRADE FAILED: resource Pod/default/badimage not ready. status: InProgress, message: Available: 0/1\ncontext deadline exceeded"
    exitCode: 1
  - command: "helm upgrade site ./chart --rollback-on-failure"
    output: "Error: UPGRADE FAILED: release site failed, and has been rolled back due to rollback-on-failure being set: resource Pod/default/badimage not ready. status: InProgress, message: Available: 0/1\ncontext deadline exceeded"
    exitCode: 1
  - command: "helm install x ./chart -n kube-public"
    output: "Error: INSTALLATION FAILED: failed pre-install: resource Job/kube-public/migrate not ready. status: Failed, message: Job Failed. failed: 1/1"
    exitCode: 1
  - command: "helm install x ./chart --wait=legacy"
    output: "Error: INSTALLATION FAILED: failed pre-install: job seed failed: BackoffLimitExceeded"
    exitCode: 1
  - command: "kubectl wait --for=condition=complete job/migrate -n kube-public"
    output: "error: timed out waiting for the condition on jobs/migrate"
    exitCode: 1
  - command: "kubectl wait --for=condition=Ready deploy/hello"
    output: "error: timed out waiting for the condition on deployments/hello"
    exitCode: 1
  - command: "kubectl wait --for=condition=Ready pod -l app=helo"
    output: "error: no matching resources found"
    exitCode: 1
  - command: "helm install x ./chart -n shops"
    output: "Error: INSTALLATION FAILED: create: failed to create: namespaces \"shops\" not found"
    exitCode: 1
  - command: "helm install x ./chart -n shop"
    output: "Error: INSTALLATION FAILED: unable to continue with install: Namespace \"shop\" in namespace \"\" exists and cannot be imported into the current release: invalid ownership metadata; annotation validation error: key \"meta.helm.sh/release-name\" must equal \"x\": current value is \"docs\""
    exitCode: 1
  - command: "helm upgrade site ./chart"
    output: "Error: UPGRADE FAILED: Deployment.apps \"hello\" is invalid: spec.selector: Invalid value: {\"matchLabels\":{\"app\":\"hello-0.2.0\"}}: field is immutable"
    exitCode: 1
  - command: "kubectl remove namespace shop"
    output: "error: unknown command \"remove\" for \"kubectl\""
    exitCode: 1
  - command: "kubectl apply -k overlay"
    output: "error: no resource matches strategic merge patch \"Deployment.v1.apps/gone.[noNs]\": no matches for Id Deployment.v1.apps/gone.[noNs]; failed to find unique target for patch Deployment.v1.apps/gone.[noNs]"
    exitCode: 1
  - command: "kubectl kustomize overlay"
    output: "error: must specify a target for JSON patch [path: \"p.yaml\"]"
    exitCode: 1
  - command: "kubectl port-forward web 8080:8000"
    output: "\"Unhandled Error\" err=\"an error occurred forwarding 8080 -> 8000: error forwarding port 8000 to pod 1483fef8, uid : failed to connect to localhost:8000 inside namespace \\\"1483fef8\\\", IPv4: dial tcp4 127.0.0.1:8000: connect: connection refused\"\nerror: lost connection to pod"
    exitCode: 1
  - command: "lab http service/hello"
    output: "lab: http://hello.default from worker-1: curl: (7) Failed to connect to 10.96.0.20 port 80 after 0 ms: Couldn't connect to server"
    exitCode: 1
  - command: "lab http 10.244.1.5:8000"
    output: "lab: Connection refused"
    exitCode: 1
  - command: "kubectl logs web"
    output: "error: You must be logged in to the server (the server has asked for the client to provide credentials ( pods/log web))"
    exitCode: 1
  - command: "kubectl exec web -- ls"
    output: "error: unable to upgrade connection: Forbidden (user=system:anonymous, verb=create, resource=nodes, subresource=proxy)"
    exitCode: 1
  - command: "kubectl create ns blue"
    output: "Error from server (InternalError): Internal error occurred: failed calling webhook \"guard.example.com\": failed to call webhook: the server has asked for the client to provide credentials"
    exitCode: 1
  - command: "kubectl create ns red"
    output: "Error from server: admission webhook \"guard.example.com\" denied the request: no owner"
    exitCode: 1
  - command: "kubectl exec web -- curl http://cart"
    output: "curl: (6) Could not resolve host: cart\ncommand terminated with exit code 1"
    exitCode: 1
  - command: "kubectl exec web -- curl http://hello"
    output: "curl: (7) Failed to connect to hello port 80 after 1 ms: Could not connect to server\ncommand terminated with exit code 1"
    exitCode: 1
  - command: "kubectl get --raw /api/v1/namespaces/default/services/hello:80/proxy/"
    output: "Error from server (ServiceUnavailable): no endpoints available for service \"hello\""
    exitCode: 1
  - command: "kubectl wait pod/badimage --for=condition=Ready"
    output: "^C"
    exitCode: 130
  - command: "kubectl rollout status deployment/hello"
    output: "^C"
    exitCode: 130
  - command: "flux reconcile kustomization site"
    output: "✗ kustomizations.kustomize.toolkit.fluxcd.io \"site\" not found"
    exitCode: 1
  - command: "kubectl apply -f overlay/flux/sync.yaml"
    output: "error: resource mapping not found for name: \"site\": no matches for kind \"Kustomization\" in version \"kustomize.toolkit.fluxcd.io/v1\"\nensure CRDs are installed first"
    exitCode: 1
  - command: "kubectl apply -f overlay/flux/mixed.yaml"
    output: "error: resource mapping not found for name: \"site\": no matches for kind \"Kustomization\" in version \"kustomize.config.k8s.io/v1beta1\"\nensure CRDs are installed first"
    exitCode: 1
  - command: "kubectl create -f overlay/flux/sync.yaml"
    output: "The Kustomization \"site\" is invalid: spec.interval: Invalid value: \"integer\": spec.interval in body must be of type string: \"integer\""
    exitCode: 1
  - command: "kubectl apply -k overlay/base"
    output: "error: resource mapping not found for name: \"site\": no matches for kind \"Deployment\" in version \"extensions/v1beta1\"\nensure CRDs are installed first"
    exitCode: 1
  - command: "kubectl create -k overlay/base"
    output: "error: resource mapping not found for name: \"site\": no matches for kind \"Service\" in version \"serving.knative.dev/v1\"\nensure CRDs are installed first"
    exitCode: 1
  - command: "kubectl apply -k overlay/test"
    output: "The Deployment \"test-hello\" is invalid: spec.template.spec.containers[0].image: Required value"
    exitCode: 1
  - command: "kubectl patch deployment hello -p '{\"spec\":{\"template\":{\"spec\":{\"containers\":[{\"name\":\"web\"}]}}}}'"
    output: "The Deployment \"hello\" is invalid: spec.template.spec.containers[0].image: Required value"
    exitCode: 1
  - command: "lab pipeline overlay/ci.yaml"
    output: "[step 1/1] kubectl rollout status deployment/cart\nerror: timed out waiting for the condition\n[onFailure 1/1] kubectl rollout undo deployment/cart\ndeployment.apps/cart rolled back\nThe pipeline failed at step 1. The commands under onFailure succeeded."
    exitCode: 1
  - command: "git commit -m Release"
    output: "Changes not staged for commit:\n\tmodified:   shop.yaml\n\nno changes added to commit (use \"git add\" and/or \"git commit -a\")"
    exitCode: 1
  - command: "git commit -am Add"
    output: "Untracked files:\n\tshop.yaml\n\nnothing added to commit but untracked files present (use \"git add\" to track)"
    exitCode: 1
  - command: "git commit -am Again"
    output: "On branch main\nnothing to commit, working tree clean"
    exitCode: 1
  - command: "git push"
    output: "error: src refspec refs/heads/main does not match any\nerror: failed to push some refs to 'shop.git'"
    exitCode: 1
  - command: "git push origin main"
    output: " ! [rejected]        main -> main (non-fast-forward)\nerror: failed to push some refs to 'shop.git'"
    exitCode: 1
  - command: "git push origin"
    output: "fatal: The current branch plums has no upstream branch.\nTo push the current branch and set the remote as upstream, use\n\n    git push --set-upstream origin plums"
    exitCode: 1
  - command: "git push --all"
    output: "Everything up-to-date"
    exitCode: 0
  - command: "git commit -m Add the shop"
    output: "error: pathspec 'the' did not match any file(s) known to git"
    exitCode: 1
  - command: "git commit -m First"
    output: "Author identity unknown\n\n*** Please tell me who you are."
    exitCode: 128
  - command: "git status"
    output: "fatal: not a git repository (or any of the parent directories): .git"
    exitCode: 128
  - command: "git push main"
    output: "fatal: 'main' does not appear to be a git repository"
    exitCode: 128
  - command: "lab http hello"
    output: "lab: you are still on worker-1. Type exit first, because lab http runs on your own computer."
    node: worker-1
  - command: "cat notes.md"
    output: "cat: notes.md: No such file or directory"
    node: worker-1
  - command: "kubectl logs pod/web"
    output: "unable to retrieve container logs for containerd://1483fef8"
    exitCode: 0
  - command: "kubectl describe pod hello"
    output: "Name:  hello-1\nQoS Class:  BestEffort"
    exitCode: 0
  - command: "kubectl -n shop describe rs"
    output: "Name:  a\n\nName:  b"
    exitCode: 0
  - command: "kubectl describe pods | tail -2"
    output: "QoS Class:  BestEffort\nNode-Selectors:  <none>"
    exitCode: 0
  - command: "kubectl describe pod hello | grep -A5 Events"
    output: ""
    exitCode: 1
  - command: "kubectl exec web -- kill 1"
    output: "error: Internal error occurred: OCI runtime exec failed: exec failed: unable to start container process: exec: \"kill\": executable file not found in $PATH: unknown"
    exitCode: 1
  - command: "kubectl apply -f overlay/copies"
    output: "configmap/size created\nconfigmap/size configured"
    exitCode: 0
