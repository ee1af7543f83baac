# The original author's manual tests, with the expected results.
# Run: ./handoff lab --scenario infra/examples/oci-private-ip/scenario.yaml
# status.txt records the output of 'status'.
spec: cluster.yaml
off: [node2]

steps:
  # node1 starts first, so it becomes active.
  - expect: {group: vip, node: node1, state: active, within: 60s}
  - expect: {address: Cluster_VIP, node: node1}
  - start-node: {node: node2}
  - expect: {resource: http, node: node2, state: running, within: 60s}
  - status: "the cluster is up"

  # (1) Shut node1 down: 10.0.0.200 moves to node2's VNIC. The original took just over 10 seconds.
  - shut-down-node: {node: node1}
  - expect: {group: vip, node: node2, state: active, within: 10s}
  - expect: {address: Cluster_VIP, node: node2}
  - expect: {gap: Cluster_VIP, under: 20s}
  - status: "(1) node1 was shut down"

  # (2) node1 returns: it fails back.
  - start-node: {node: node1}
  - expect: {group: vip, node: node1, state: active, within: 60s}
  - expect: {address: Cluster_VIP, node: node1}
  - expect: {resource: http, node: node1, state: running, within: 60s}
  - status: "(2) node1 is back, and so is the address"
  # A failure during the probation of 10 s would count as a failed failback.
  - expect: {still: 13s, group: vip, node: node1}

  # (3) With stickiness it stays. This time node1 does not shut down cleanly.
  - run: "apply sticky.yaml"
  - stop-node: {node: node1}
  - expect: {group: vip, node: node2, state: active, within: 60s}
  - expect: {address: Cluster_VIP, node: node2}
  - status: "(3) node1 has lost its power"
  - start-node: {node: node1}
  - expect: {resource: http, node: node1, state: running, within: 60s}
  - expect: {still: 2s, group: vip, node: node2}
  - status: "(3) node1 is back, the address stays"

  # (4) The server on node2 returns errors while the node stays up: the address moves too.
  - fail: {node: node2, resource: http, with: 500}
  - expect: {group: vip, node: node1, state: active, within: 60s}
  - expect: {address: Cluster_VIP, node: node1}
  - expect: {alert: "vip", contains: "http failed"}
  - expect: {resource: http, node: node2, state: starting, within: 60s}
  - status: "(4) the server on node2 fails"
  # Fix it and clear its failures.
  - heal: {node: node2, resource: http}
  - expect: {resource: http, node: node2, state: running, within: 60s}
  - run: "cleanup vip node2"
  - expect: {resource: http, node: node2, fail-count: 0, within: 30s}
  - expect: {still: 1s, group: vip, node: node1}
  - status: "(4) the server on node2 answers again"
