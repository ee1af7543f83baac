# Two Apache machines and a virtual IP, and a ping of the gateway that decides who may serve.
# Ported from Pacemaker. Brackets show the original configuration.
# The instance and interface ids are placeholders: put your own here.
cluster: vip-apache-ping

# A dead beacon is treated like a power loss: the other node takes over.
heartbeat: {interval: 500ms, timeout: 5s}

# The move limit holds a group after this many moves in the window. The limit is raised because
# scenario.yaml moves the address seven times in two minutes.
limits: {max-moves: 10, window: 1h}

# [crm configure rsc_defaults resource-stickiness="INFINITY" migration-threshold="3"]
defaults: {resource-stickiness: INFINITY, migration-threshold: 3, failure-timeout: 0s, when-all-fail: stop}

nodes:
  node1: {instance: i-0aaaaaaaaaaaaaaaa, interface: eni-0aaaaaaaaaaaaaaaa}
  node2: {instance: i-0bbbbbbbbbbbbbbbb, interface: eni-0bbbbbbbbbbbbbbbb}

# A second web server does no harm, so a failover does not wait for an owner that is cut off.
self-fencing: {do: ignore}

groups:
  # [group web vip httpd]
  web:
    resources:
      # [ocf:heartbeat:IPaddr2 ip="192.168.0.203" nic="ens33" cidr_netmask="24" op monitor
      # interval="10s"]
      vip: {type: private-ip, address: 192.168.0.203, prefix: 24}
      # [ocf:heartbeat:apache statusurl="http://127.0.0.1/server-status" op monitor interval="10s"]
      httpd:
        type: systemd
        unit: httpd
        port: 80
        stop-timeout: 3s
        monitor: {http: "http://127.0.0.1/server-status", interval: 10s, timeout: 10s, fall: 1}

# [primitive ping ocf:pacemaker:ping name="default_ping_set" host_list="192.168.0.1"
# multiplier="1000" dampen="5s" op monitor interval="10s", and a clone of it]
probes:
  default_ping_set: {type: ping, hosts: [192.168.0.1], multiplier: 1000, dampen: 5s, interval: 10s}

constraints:
  # [location web_location web rule -inf: not_defined default_ping_set or default_ping_set lt 1000]
  - type: location
    group: web
    rule: "not defined default_ping_set or default_ping_set < 1000"
    score: -INFINITY
