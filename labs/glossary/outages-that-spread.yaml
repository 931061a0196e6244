admission webhook: A server that the API server asks about a write before it stores it.
failure policy: Whether the API server refuses or admits a write when an admission webhook does not answer.
