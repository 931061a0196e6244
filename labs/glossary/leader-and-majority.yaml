quorum: The majority of etcd members, which must agree before a write counts.
