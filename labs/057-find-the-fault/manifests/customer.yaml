# Places three orders while the shop still works. A new Service takes a moment to answer.
apiVersion: v1
kind: Pod
metadata: { name: customer, namespace: shop, labels: { app: customer } }
spec:
  restartPolicy: Never
  terminationGracePeriodSeconds: 1
  containers:
    - name: customer
      image: busybox:1.36
      command:
        - sh
        - -c
        - |
          for fruit in apples pears quinces; do
            until wget -qO- -T 5 "http://orders/?buy=$fruit"; do sleep 1; done
          done
