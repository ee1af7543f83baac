# Imported from Pacemaker. Handoff's defaults apply to anything that is not written here.
# 'fill in' marks a placeholder, or something that was not carried over.
# Afterwards: handoff validate FILE
# Alerts go to the installation's topic. To use another one, add: alerts: {topic: …}

# fill in: ckVIP (ocf:heartbeat:VIPcheck): a guard against two owners: the controller alone names the owner
cluster: imported                           # fill in: the name of the cluster
defaults:
  resource-stickiness: INFINITY
  migration-threshold: 1
  failure-timeout: 0s
  when-all-fail: stop

# A node that is cut off keeps running its services. If they write shared data, write 'fence: stop' instead.
self-fencing: {do: ignore}

# The beacons exchange heartbeats directly, for faster failover and fewer cloud writes.
link: {}

nodes:
  haproxy1:
    instance: i-FILL-IN-haproxy1            # fill in: the machine of haproxy1
    interface: eni-FILL-IN-haproxy1         # fill in: where addresses go on haproxy1
  haproxy2:
    instance: i-FILL-IN-haproxy2            # fill in: the machine of haproxy2
    interface: eni-FILL-IN-haproxy2         # fill in: where addresses go on haproxy2

groups:
  proxyGroup:
    resources:
      vIP_10:
        # fill in: vIP_10 depends on ckVIP, which was left out: check that it can run without it
        type: private-ip
        address: 192.168.10.80
        prefix: 24
      haproxyd:
        # fill in: haproxyd depends on ckVIP, which was left out: check that it can run without it
        type: ocf
        agent: heartbeat:haproxy
        monitor: {interval: 5s, timeout: 20s}
