# Shows how Handoff handles three failures. Run: ./handoff lab --scenario FILE
# Every step acts on real processes, and every expectation is checked. A client polls the
# address and reports how long it had to wait. The limits are generous, so that a busy laptop
# reports longer times instead of a failure.
spec: cluster.yaml

steps:
  - say: "Both nodes start. node-a gets the address and runs the web server."
  - expect: {group: web, node: node-a, state: active, within: 1m}
  - expect: {address: address, node: node-a, within: 1m}
  - expect: {alert: "web", contains: "first start", within: 1m}

  - say: "1. The web server crashes. Handoff restarts it in place."
  - kill: {node: node-a, resource: httpd}
  - expect: {resource: httpd, node: node-a, fail-count: 1, within: 1m}
  - expect: {gap: address, under: 1m}
  - expect: {group: web, node: node-a, state: active, within: 1m}

  - say: "2. It crashes again, and that is once too often. node-b takes over."
  - kill: {node: node-a, resource: httpd}
  - expect: {group: web, node: node-b, state: active, within: 1m}
  - expect: {address: address, node: node-b, within: 1m}
  - expect: {alert: "web", contains: "moved node-a -> node-b", within: 1m}
  - expect: {gap: address, under: 1m}

  - say: "You repair node-a and run 'handoff cleanup'. Nothing moves back by itself."
  - run: "cleanup httpd node-a"
  - expect: {resource: httpd, node: node-a, fail-count: 0, within: 1m}
  - expect: {still: 2s, group: web, node: node-b}

  - say: >-
      3. node-b loses power. node-a notices, and gets the address back.
      This cluster has no peer link, so detection takes its heartbeat timeout of 4 s
      instead of about 2 s, and then node-a has to start the web server.
  - stop-node: {node: node-b}
  - expect: {group: web, node: node-a, state: active, within: 1m}
  - expect: {address: address, node: node-a, within: 1m}
  - expect: {alert: "web", contains: "moved node-b -> node-a", within: 1m}
  - expect: {gap: address, under: 1m}

  - say: "node-b boots again as the backup."
  - start-node: {node: node-b}
  - expect: {still: 3s, group: web, node: node-a}
