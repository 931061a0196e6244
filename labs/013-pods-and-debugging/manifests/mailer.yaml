apiVersion: apps/v1
kind: Deployment
metadata: { name: mailer, namespace: default }
spec:
  selector:
    matchLabels: { app: mailer }
  template:
    metadata:
      labels: { app: mailer }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: heartbeat
          image: busybox:1.36
          command: [sh, -c, 'echo "heartbeat: ok"; exec sleep 365d']
        - name: sender
          image: busybox:1.36
          command:
            - sh
            - -c
            - |
              if [ "$1" != "--queue=outgoing" ]; then
                echo "sender: bad argument $1; expected --queue=outgoing" >&2
                exit 2
              fi
              echo "sender: waiting for mail"
              exec sleep 365d
            - sender
          args: [--queue=outbox]
