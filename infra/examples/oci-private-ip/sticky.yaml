# The cluster of cluster.yaml, except that the address stays where it is when node1 comes back.
cluster: vip-failover-test

heartbeat: {interval: 500ms, timeout: 5s}

# The move limit holds a group after this many moves in the window. The limit is raised because
# scenario.yaml moves the address four times in a minute.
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
    resource-stickiness: 100        # more than the 50 of node1: it stays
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
