const USUAL_PORT = '8080';

/** A Deployment and a Service for the image `app:v1`. The port has a name, so that its number stands in one place. */
export function ownAppManifest(dockerfile: string): string {
  const exposed = [...dockerfile.matchAll(/^[ \t]*EXPOSE[ \t]+(\d{1,5})\b/gim)].at(-1)?.[1];
  return `apiVersion: apps/v1
kind: Deployment
metadata:
  name: app
spec:
  replicas: 2
  selector:
    matchLabels:
      app: app
  template:
    metadata:
      labels:
        app: app
    spec:
      containers:
        - name: app
          image: app:v1
          ports:
            - name: http
              # Your app must listen on this port, at 0.0.0.0.
              containerPort: ${exposed ?? USUAL_PORT}
          readinessProbe:
            tcpSocket:
              port: http
            periodSeconds: 3
---
apiVersion: v1
kind: Service
metadata:
  name: app
spec:
  selector:
    app: app
  ports:
    - port: 80
      targetPort: http
`;
}
