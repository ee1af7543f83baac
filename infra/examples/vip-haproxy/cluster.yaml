# Two HAProxy machines and a virtual IP.
# Ported from Corosync and Pacemaker. Brackets show the original configuration. The instance and
# interface ids are placeholders: put your own here.
cluster: vip-haproxy

heartbeat: {interval: 500ms, timeout: 6s}

# [a guard resource VIPcheck, which pinged the virtual IP, waited 5s, and refused to take one that
# still answered, because a broken heartbeat network made both machines masters]
# Here one controller decides for both, and a machine that cannot reach it for three seconds stops
# haproxy and removes the address before the controller moves it. The sum of after, stop-timeout
# and 10 % for clock drift must fit into the timeout. 'handoff validate' checks that.
self-fencing: {after: 3s, do: stop}

# [rsc_defaults resource-stickiness="INFINITY" migration-threshold="1"]
defaults: {resource-stickiness: INFINITY, migration-threshold: 1, failure-timeout: 0s, when-all-fail: stop}

nodes:
  haproxy1: {instance: i-0aaaaaaaaaaaaaaaa, interface: eni-0aaaaaaaaaaaaaaaa}
  haproxy2: {instance: i-0bbbbbbbbbbbbbbbb, interface: eni-0bbbbbbbbbbbbbbbb}

groups:
  # [group proxyGroup ckVIP vIP_10 haproxyd]
  proxyGroup:
    resources:
      # [ocf:heartbeat:IPaddr2 ip="192.168.10.80" cidr_netmask="24" op monitor interval="5s"]
      vIP_10: {type: private-ip, address: 192.168.10.80, prefix: 24}
      # [ocf:heartbeat:haproxy meta migration-threshold=1 op monitor interval="5s"]
      haproxyd:
        type: systemd
        unit: haproxy
        port: 80
        stop-timeout: 1s
        monitor: {interval: 5s, timeout: 3s}
