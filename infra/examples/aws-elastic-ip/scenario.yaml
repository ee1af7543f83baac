# The first crash restarts the service. The second moves the address, which is verified against the
# cloud, not the controller. Then the active node is lost, and the address moves back.
# Finally an operator moves it to node-b, where it stays for inspection.
spec: cluster.yaml

steps:
  - expect: {group: web, node: node-a, state: active, within: 60s}
  - expect: {address: address, node: node-a}

  - kill: {node: node-a, resource: httpd}
  - expect: {resource: httpd, node: node-a, fail-count: 1, within: 10s}
  - expect: {gap: address, under: 15s}

  - kill: {node: node-a, resource: httpd}
  - expect: {group: web, node: node-b, state: active, within: 60s}
  - expect: {address: address, node: node-b}
  - expect: {alert: "web", contains: "node-b"}
  - expect: {gap: address, under: 60s}

  - run: "cleanup web node-a"
  - expect: {resource: httpd, node: node-a, fail-count: 0, within: 10s}

  - stop-node: {node: node-b}
  - expect: {group: web, node: node-a, state: active, within: 60s}
  - expect: {address: address, node: node-a}
  - expect: {gap: address, under: 60s}

  - start-node: {node: node-b}
  - expect: {resource: httpd, node: node-b, state: stopped, within: 60s}
  - run: "move web node-b"
  - expect: {group: web, node: node-b, state: active, within: 60s}
  - expect: {address: address, node: node-b}
