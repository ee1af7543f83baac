# Imported from Pacemaker. Handoff's defaults apply to anything that is not written here.
# 'fill in' marks a placeholder, or something that was not carried over.
# Afterwards: handoff validate FILE
# Alerts go to the installation's topic. To use another one, add: alerts: {topic: …}

cluster: clustername
defaults:
  resource-stickiness: 200
  migration-threshold: 2
  failure-timeout: 0s
  when-all-fail: stop

# A node that is cut off keeps running its services. If they write shared data, write 'fence: stop' instead.
self-fencing: {do: ignore}

# The beacons exchange heartbeats directly, for faster failover and fewer cloud writes.
link: {}

nodes:
  srv-lb01:
    instance: i-FILL-IN-srv-lb01            # fill in: the machine of srv-lb01
    interface: eni-FILL-IN-srv-lb01         # fill in: where addresses go on srv-lb01
  srv-lb02:
    instance: i-FILL-IN-srv-lb02            # fill in: the machine of srv-lb02
    interface: eni-FILL-IN-srv-lb02         # fill in: where addresses go on srv-lb02

groups:
  GP_LB:
    # fill in: location of GP_LB (cli-ban-GP_LB-on-srv-lb01): left by a manual move or ban; to keep it, run: handoff ban GP_LB srv-lb01
    resources:
      res-eip:
        type: elastic-ip
        allocation: eipalloc-FILL-IN-res-eip  # fill in: the allocation of 203.0.113.7
      res-httpd:
        type: systemd
        unit: httpd
        monitor: {interval: 5s, timeout: 3s}
