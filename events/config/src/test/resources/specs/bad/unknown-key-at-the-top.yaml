# expect 11:1: unknown key 'allerts' in the spec; did you mean 'alerts'? (allowed: cluster, heartbeat, link, self-fencing, fence, limits, symmetric-cluster, stop-all-resources, defaults, nodes, pools, groups, constraints, probes, alerts)
# expect 12:1: unknown key 'symmetricCluster' in the spec; did you mean 'symmetric-cluster'? (allowed: cluster, heartbeat, link, self-fencing, fence, limits, symmetric-cluster, stop-all-resources, defaults, nodes, pools, groups, constraints, probes, alerts)
cluster: web
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
groups:
  front:
    resources:
      s: {type: process, command: [serve]}
allerts: {topic: arn:aws:sns:x}
symmetricCluster: true
