# Imported from Pacemaker. Handoff's defaults apply to anything that is not written here.
# 'fill in' marks a placeholder, or something that was not carried over.
# Afterwards: handoff validate FILE
# Alerts go to the installation's topic. To use another one, add: alerts: {topic: …}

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
  ip-10-0-0-192:
    instance: i-FILL-IN-ip-10-0-0-192       # fill in: the machine of ip-10-0-0-192
    interface: eni-FILL-IN-ip-10-0-0-192    # fill in: where addresses go on ip-10-0-0-192
  ip-10-0-1-86:
    instance: i-FILL-IN-ip-10-0-1-86        # fill in: the machine of ip-10-0-1-86
    interface: eni-FILL-IN-ip-10-0-1-86     # fill in: where addresses go on ip-10-0-1-86

groups:
  associate-nat:
    resources:
      associate-nat:
        type: command
        start: [/etc/init.d/associate-nat, start]
        stop: [/etc/init.d/associate-nat, stop]
        monitor: {command: [/etc/init.d/associate-nat, status]}
