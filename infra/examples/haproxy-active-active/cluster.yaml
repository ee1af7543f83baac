# Active-active across two Availability Zones. Each node serves one Elastic IP. If a node
# fails, the other node serves both.
cluster: two-addresses
link: {}

nodes:
  node-a: {instance: i-0aaa, interface: eni-0aaa} # 10.0.1.10 and 10.0.1.11
  node-b: {instance: i-0bbb, interface: eni-0bbb} # 10.0.2.10 and 10.0.2.11

groups:
  left:
    resources:
      first: {type: elastic-ip, allocation: eipalloc-0ccc}
      haproxy: &haproxy
        type: systemd
        unit: haproxy
        runs: everywhere
        monitor: {haproxy: {}, interval: 1s}
        start-timeout: 20s
        stop-timeout: 500ms
        migration-threshold: 1
  right:
    resources:
      second:
        type: elastic-ip
        allocation: eipalloc-0ddd
        # Each Elastic IP needs its own private IP, so give each node a secondary one.
        private-ip: {node-a: 10.0.1.11, node-b: 10.0.2.11}
      # Both groups use the same resource name, so they share one service.
      haproxy: *haproxy

# These scores exceed the stickiness, so each address fails back to its preferred node after
# that node recovers.
constraints:
  - {type: location, group: left, node: node-a, score: 1000}
  - {type: location, group: right, node: node-b, score: 1000}
