# Imported from Pacemaker. Handoff's defaults apply to anything that is not written here.
# 'fill in' marks a placeholder, or something that was not carried over.
# Afterwards: handoff validate FILE
# Alerts go to the installation's topic. To use another one, add: alerts: {topic: …}

cluster: imported                           # fill in: the name of the cluster
defaults:
  resource-stickiness: INFINITY
  migration-threshold: 3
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
  web:
    # fill in: location of web (cli-ban-web-on-node2): left by a manual move or ban; to keep it, run: handoff ban web node2
    # fill in: location of web (cli-prefer-web): left by a manual move or ban; to keep it, run: handoff move web node1
    resources:
      vip:
        type: private-ip
        address: 192.168.0.203
        prefix: 24
      httpd:
        # fill in: location of httpd (cli-prefer-httpd): left by a manual move or ban; to keep it, run: handoff move web node2
        type: ocf
        agent: heartbeat:apache
        parameters:
          configfile: /etc/httpd/conf/httpd.conf
          statusurl: http://127.0.0.1/server-status
        monitor: {http: "http://127.0.0.1/server-status", interval: 10s, timeout: 20s, fall: 1}

constraints:
  - {type: location, group: web, rule: "not defined default_ping_set or default_ping_set < 1000", score: -INFINITY}

probes:
  default_ping_set:
    type: ping
    hosts: ["192.168.0.1"]
    multiplier: 1000
    dampen: 5s
    interval: 10s
