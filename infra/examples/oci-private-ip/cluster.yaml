# Two OCI instances in two availability domains and one regional subnet, and a secondary private IP
# that is assigned to the VNIC of one of them.
# Ported from Pacemaker with a patched IPaddr2 agent. Brackets show the original configuration.
# The OCIDs are placeholders: put your own here.
cluster: vip-failover-test

heartbeat: {interval: 500ms, timeout: 5s}

# The move limit holds a group after this many moves in the window. The limit is raised because
# scenario.yaml moves the address four times in a minute. Like the original, it fails back at once.
limits: {max-moves: 5, window: 1h, failback-delay: 0s}
defaults: {failure-timeout: 0s, when-all-fail: stop}

nodes:
  node1:
    instance: ocid1.instance.oc1.ap-tokyo-1.node1
    interface: ocid1.vnic.oc1.ap-tokyo-1.node1          # [node1vnic]
  node2:
    instance: ocid1.instance.oc1.ap-tokyo-1.node2
    interface: ocid1.vnic.oc1.ap-tokyo-1.node2          # [node2vnic]

groups:
  vip:
    resource-stickiness: 0          # the original default
    migration-threshold: 1
    resources:
      # [ocf:heartbeat:IPaddr2 ip=10.0.0.200 cidr_netmask=24 op monitor interval=10s]
      Cluster_VIP: {type: private-ip, address: 10.0.0.200, prefix: 24}
      # The author suggests this addition: monitor the server, not only its node.
      http:
        type: systemd
        unit: httpd
        port: 80
        runs: everywhere
        stop-timeout: 3s
        monitor: {http: "http://127.0.0.1/", interval: 5s, timeout: 5s, fall: 1}

constraints:
  # The original failed back to node1 implicitly. Here that is explicit.
  - {type: location, group: vip, node: node1, score: 50}
