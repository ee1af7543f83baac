# Imported from Pacemaker. Handoff's defaults apply to anything that is not written here.
# 'fill in' marks a placeholder, or something that was not carried over.
# Afterwards: handoff validate FILE
# Alerts go to the installation's topic. To use another one, add: alerts: {topic: …}

cluster: vip-failover-test
defaults:
  resource-stickiness: 0
  migration-threshold: INFINITY
  failure-timeout: 0s
  when-all-fail: stop

# A node that is cut off keeps running its services. If they write shared data, write 'fence: stop' instead.
self-fencing: {do: ignore}

# The beacons exchange heartbeats directly, for faster failover and fewer cloud writes.
link: {}

nodes:
  node1:
    instance: i-FILL-IN-node1               # fill in: the machine of node1
    interface: eni-FILL-IN-node1            # fill in: where addresses go on node1
  node2:
    instance: i-FILL-IN-node2               # fill in: the machine of node2
    interface: eni-FILL-IN-node2            # fill in: where addresses go on node2

groups:
  Cluster_VIP:
    resources:
      Cluster_VIP:
        type: private-ip
        address: 10.0.0.200
        prefix: 24
