import type { TrafficTarget } from '../../contracts/explain/traffic.ts';
import { OWN_ORDER, type SampleApp } from '../../contracts/ipc/index.ts';
import { SWITCH_ON_CHAPTER } from '../../shared/goals/goals.ts';

export interface Sample extends SampleApp {
  /** Objects for the default namespace. The learner gets them as `ID.yaml`. */
  readonly manifest?: string;
  /** It starts as this chapter does, with its set-up and its files. */
  readonly chapter?: string;
  /** They are on from the start. */
  readonly visitors?: TrafficTarget;
}

const web: Sample = {
  id: 'web',
  title: 'Web server',
  description: 'A Deployment of three nginx Pods behind a Service.',
  needs: ['dns'],
  suggestions: [
    { title: 'See what is running', command: 'kubectl get all' },
    { title: 'Scale up', command: 'kubectl scale deployment web --replicas=6' },
    { title: 'Roll out another version', command: 'kubectl set image deployment/web nginx=nginx:1.28' },
    { title: 'Delete the Pods and watch them return', command: 'kubectl delete pods -l app=web' },
  ],
  manifest: `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 3
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
          ports:
            - containerPort: 80
          resources:
            requests:
              cpu: 100m
              memory: 64Mi
---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector:
    app: web
  ports:
    - port: 80
`,
};

const shop: Sample = {
  id: 'shop',
  title: 'Shop',
  description: 'An Ingress, a storefront with a ConfigMap, and Redis on a volume.',
  needs: ['dns', 'storage', 'gateway'],
  suggestions: [
    { title: 'See what is running', command: 'kubectl get ingress,services,pods,pvc' },
    { title: 'Change the page', command: 'kubectl edit configmap storefront' },
    { title: 'Store a value in Redis', command: 'kubectl exec cart-0 -- redis-cli set apples 3' },
    { title: 'Replace the Redis Pod', command: 'kubectl delete pod cart-0' },
  ],
  manifest: `apiVersion: v1
kind: ConfigMap
metadata:
  name: storefront
data:
  index.html: |
    <h1>The shop is open</h1>
    <p>This page comes from the ConfigMap named storefront.</p>
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: storefront
spec:
  replicas: 2
  selector:
    matchLabels:
      app: storefront
  template:
    metadata:
      labels:
        app: storefront
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
          volumeMounts:
            - name: pages
              mountPath: /usr/share/nginx/html
      volumes:
        - name: pages
          configMap:
            name: storefront
---
apiVersion: v1
kind: Service
metadata:
  name: storefront
spec:
  selector:
    app: storefront
  ports:
    - port: 80
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: shop
spec:
  rules:
    - host: shop.example
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: storefront
                port:
                  number: 80
---
apiVersion: v1
kind: Service
metadata:
  name: cart
spec:
  clusterIP: None
  selector:
    app: cart
  ports:
    - port: 6379
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: cart
spec:
  serviceName: cart
  selector:
    matchLabels:
      app: cart
  template:
    metadata:
      labels:
        app: cart
    spec:
      containers:
        - name: redis
          image: redis:7
          volumeMounts:
            - name: data
              mountPath: /data
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 1Gi
`,
};

const ownOrder: Sample = {
  ...OWN_ORDER,
  description: 'All eight components are off. Switch them on in any order.',
  needs: ['cloud'],
  switches: true,
  chapter: SWITCH_ON_CHAPTER,
  visitors: { to: 'service/hello', from: 'internet' },
  suggestions: [
    { title: 'Ask for the app', command: 'kubectl apply -f app.yaml' },
    { title: 'See how far it has got', command: 'kubectl get pods -o wide' },
    { title: 'Send a request from a node', command: 'lab http hello.default' },
    { title: 'Ask for more Pods', command: 'kubectl scale deployment hello --replicas=4' },
  ],
};

export const SAMPLES: readonly Sample[] = [web, shop, ownOrder];

export const findSample = (id: string | undefined): Sample | undefined => SAMPLES.find((sample) => sample.id === id);
