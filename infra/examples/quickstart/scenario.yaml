# Shows how Handoff handles three failures. Run: ./handoff lab --scenario FILE
# Every step acts on real processes, and every expectation is checked. A client polls the
# address and reports how long it had to wait.
spec: cluster.yaml

steps:
  # The cluster starts: one node serves, and the address points to it.
  - expect: {group: web, node: node-a, state: active, within: 30s}
  - expect: {address: address, node: node-a, within: 5s}

  # The web server crashes. It restarts in place.
  - kill: {node: node-a, resource: httpd}
  - expect: {resource: httpd, node: node-a, fail-count: 1, within: 5s}
  - expect: {gap: address, under: 5s}
  - expect: {group: web, node: node-a, state: active}

  # It crashes again and reaches migration-threshold: 2. The other node takes over.
  - kill: {node: node-a, resource: httpd}
  - expect: {group: web, node: node-b, state: active, within: 10s}
  - expect: {address: address, node: node-b}
  - expect: {alert: "web", contains: "node-a -> node-b"}
  - expect: {gap: address, under: 5s}

  # An operator clears the failures of node-a. Nothing moves back by itself.
  - run: "cleanup httpd node-a"
  - expect: {resource: httpd, node: node-a, fail-count: 0, within: 5s}
  - expect: {still: 2s, group: web, node: node-b}

  # The active node dies. The first node takes the address back.
  - stop-node: {node: node-b}
  - expect: {group: web, node: node-a, state: active, within: 15s}
  - expect: {address: address, node: node-a}
  - expect: {alert: "web", contains: "node-b -> node-a"}
  - expect: {gap: address, under: 8s}

  # The dead node returns as a standby.
  - start-node: {node: node-b}
  - expect: {still: 3s, group: web, node: node-a}
