# The original author's manual tests, with the expected results.
# Run: ./handoff lab --scenario infra/examples/route-vip/scenario.yaml
# status.txt records the output of 'status'.
spec: cluster.yaml
off: [ip-10-0-1-86]

steps:
  # ip-10-0-0-192 starts first, so it becomes active.
  - expect: {group: associate, node: ip-10-0-0-192, state: active, within: 60s}
  - expect: {address: vip, node: ip-10-0-0-192}
  - start-node: {node: ip-10-0-1-86}
  - expect: {resource: nginx, node: ip-10-0-1-86, state: running, within: 60s}
  - status: "the cluster is up"

  # (1) Stop the cluster software on the active node [service corosync stop]: the route's target
  # changes, and 192.168.1.1 keeps answering; pings now come from the other zone.
  - shut-down-node: {node: ip-10-0-0-192}
  - expect: {group: associate, node: ip-10-0-1-86, state: active, within: 60s}
  - expect: {address: vip, node: ip-10-0-1-86}
  - expect: {gap: vip, under: 20s}
  - status: "(1) the active node was shut down"
  - start-node: {node: ip-10-0-0-192}
  - expect: {resource: nginx, node: ip-10-0-0-192, state: running, within: 60s}
  - expect: {still: 2s, group: associate, node: ip-10-0-1-86}

  # (2) Switch back by hand.
  - run: "move associate ip-10-0-0-192"
  - expect: {group: associate, node: ip-10-0-0-192, state: active, within: 60s}
  - expect: {address: vip, node: ip-10-0-0-192}
  - expect: {gap: vip, under: 20s}
  - status: "(2) switched back by hand"
