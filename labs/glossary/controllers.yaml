ReplicaSet: An object that keeps a number of Pods from one template running. Deployments manage ReplicaSets for you.
owner reference: A field that names the object to which another belongs. By default, deleting the owner deletes what it owns.
EndpointSlice: A list of the addresses and ports behind a Service, each marked as ready or not.
reconciliation: One pass in which a controller moves the actual state toward the desired state.
Lease: A small object that its holder renews regularly to show that it is alive.
