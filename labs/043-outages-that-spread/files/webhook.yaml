apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: pod-rules
webhooks:
  - name: pods.policy.example
    failurePolicy: Fail
    rules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [CREATE]
        resources: [pods]
    clientConfig:
      service: { name: guard, namespace: policy }
    admissionReviewVersions: [v1]
    sideEffects: None
    timeoutSeconds: 2
