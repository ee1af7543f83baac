# The original author's manual tests, with the expected results.
# Run: ./handoff lab --scenario infra/examples/vip-haproxy/scenario.yaml
# status.txt records the output of 'status'.
spec: cluster.yaml
off: [haproxy2]

steps:
  # (1) Only haproxy1 has reported. In the original, [wait_for_all: 1] made it wait indefinitely.
  # Here one controller decides, so a missing node is harmless. The controller waits for it
  # no longer than one timeout, so that it cannot keep the other from serving.
  - expect: {group: proxyGroup, node: haproxy1, state: active, within: 60s}
  - expect: {address: vIP_10, node: haproxy1}
  - status: "(1) haproxy2 has never reported"
  - start-node: {node: haproxy2}
  - expect: {resource: haproxyd, node: haproxy2, state: stopped, within: 60s}
  - expect: {still: 1s, group: proxyGroup, node: haproxy1}
  - status: "(1) haproxy2 has come"

  # (2) Reboot haproxy1: VIP and haproxy go to haproxy2, and stay there.
  - shut-down-node: {node: haproxy1}
  - expect: {group: proxyGroup, node: haproxy2, state: active, within: 60s}
  - expect: {address: vIP_10, node: haproxy2}
  - expect: {gap: vIP_10, under: 20s}
  - start-node: {node: haproxy1}
  - expect: {resource: haproxyd, node: haproxy1, state: stopped, within: 60s}
  - status: "(2) haproxy1 was rebooted"

  # (3) Kill haproxy: failover at the first failure.
  - kill: {node: haproxy2, resource: haproxyd}
  - expect: {group: proxyGroup, node: haproxy1, state: active, within: 60s}
  - expect: {address: vIP_10, node: haproxy1}
  - expect: {resource: haproxyd, node: haproxy2, fail-count: 1, within: 30s}
  - expect: {gap: vIP_10, under: 20s}
  - status: "(3) haproxy has died on haproxy2"
  - run: "cleanup haproxyd haproxy2"

  # (4) The heartbeat network breaks while both nodes are up. First they only cannot see each
  # other, which changes nothing.
  - cut: {node: haproxy1, from: peers}
  - cut: {node: haproxy2, from: peers}
  - expect: {still: 5s, group: proxyGroup, node: haproxy1}
  - status: "(4) they do not see each other"
  - join: {node: haproxy1, from: peers}
  - join: {node: haproxy2, from: peers}
  # Then the active one is cut off altogether: it stops by itself, and only after that the other
  # one serves. They never overlap.
  - cut: {node: haproxy1, from: store}
  - expect: {group: proxyGroup, node: haproxy2, state: active, within: 60s}
  - expect: {address: vIP_10, node: haproxy2}
  - expect: {alert: "haproxy1", contains: "unreachable"}
  - expect: {never-two: haproxyd}
  - status: "(4) haproxy1 is cut off"
  - join: {node: haproxy1, from: store}
  - expect: {resource: haproxyd, node: haproxy1, state: stopped, within: 60s}
  - expect: {still: 2s, group: proxyGroup, node: haproxy2}
  - expect: {never-two: haproxyd}
  - status: "(4) haproxy1 is heard again"

  # (5) Traffic floods the data network until no client reaches haproxy2. Beats use a separate
  # path, so the node still counts as alive, and nothing is moved.
  - cut: {node: haproxy2, from: clients}
  - expect: {still: 6s, group: proxyGroup, node: haproxy2}
  - expect: {resource: haproxyd, node: haproxy2, fail-count: 0, within: 30s}
  - status: "(5) the data network is flooded"
  - join: {node: haproxy2, from: clients}
  - expect: {gap: vIP_10, under: 20s}
  - expect: {never-two: haproxyd}
