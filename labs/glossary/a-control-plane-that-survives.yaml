control plane endpoint: The one address at which clients reach all API servers, usually that of a load balancer.
certificate key: The key with which kubeadm encrypts the cluster's CAs for a control plane node that joins.
stacked etcd: A layout in which each control plane node also runs a member of etcd.
