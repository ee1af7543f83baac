# Shows what the peer link does; see docs/explanation/peer-link.md.
# Run: ./handoff lab --scenario infra/examples/peer-link/scenario.yaml
spec: cluster.yaml

steps:
  - expect: {group: web, node: node-a, state: active, within: 60s}
  - expect: {link: up, node: node-a, within: 60s}

  # The link fails while both nodes reach the store. Nothing moves.
  - jam: {node: node-a}
  - expect: {link: down, node: node-a, within: 60s}
  - expect: {link: down, node: node-b, within: 60s}
  - expect: {still: 4s, group: web, node: node-a}
  - join: {node: node-a, from: peers}

  # A slow link is good enough.
  - delay: {node: node-a, by: 50ms}
  - expect: {link: up, node: node-a, within: 60s}
  - expect: {link: up, node: node-b, within: 60s}

  # The store fails for both nodes, for longer than self-fencing.after. The owner keeps serving.
  - cut: {node: node-a, from: store}
  - cut: {node: node-b, from: store}
  - wait: 8s
  - expect: {gap: address, under: 60s}

  # The web server crashes meanwhile. It restarts in place.
  - kill: {node: node-a, resource: httpd}
  - wait: 1s
  - expect: {gap: address, under: 60s}
  - expect: {address: address, node: node-a}

  # The peer dies too. The owner cannot tell that from being cut off, so it stops.
  - stop-node: {node: node-b}
  - expect: {nowhere: httpd, within: 60s}
  - wait: 1s

  # The store returns, and so does the service.
  - join: {node: node-a, from: store}
  - expect: {gap: address, under: 120s}
  - expect: {never-two: httpd}
