heartbeat: A regular signal by which a kubelet shows that its node is alive.
taint: A mark on a node that keeps away Pods that do not tolerate it.
toleration: A setting that lets a Pod run on a node despite a matching taint.
eviction: Ending a Pod to get it off its node, by a drain, a NoExecute taint or a kubelet that is short of resources. Of these, only a drain obeys disruption budgets.
