# The original author's manual tests, with the expected results.
# Run: ./handoff lab --scenario infra/examples/vip-apache-ping/scenario.yaml
# status.txt records the output of 'status' and 'explain'.
spec: cluster.yaml
off: [node2]

steps:
  # node1 starts first, so it becomes active as soon as it reaches its gateway.
  - expect: {attribute: default_ping_set, node: node1, value: 1000, within: 60s}
  - expect: {group: web, node: node1, state: active, within: 60s}
  - expect: {address: vip, node: node1}
  - start-node: {node: node2}
  - expect: {attribute: default_ping_set, node: node2, value: 1000, within: 60s}
  - expect: {resource: httpd, node: node2, state: stopped, within: 60s}
  - status: "the cluster is up"

  # (1) kill -9 httpd on node1: it restarts in place. [fail-count=1 last-failure=...]
  - kill: {node: node1, resource: httpd}
  - expect: {resource: httpd, node: node1, fail-count: 1, within: 30s}
  - expect: {resource: httpd, node: node1, state: running, within: 60s}
  - expect: {gap: vip, under: 20s}
  - expect: {group: web, node: node1}
  - status: "(1) httpd has died once on node1"

  # (2) Twice more: the third failure moves the group to node2.
  - kill: {node: node1, resource: httpd}
  - expect: {resource: httpd, node: node1, fail-count: 2, within: 30s}
  - expect: {resource: httpd, node: node1, state: running, within: 60s}
  - kill: {node: node1, resource: httpd}
  - expect: {group: web, node: node2, state: active, within: 60s}
  - expect: {resource: httpd, node: node1, fail-count: 3, within: 30s}
  - expect: {address: vip, node: node2}
  - expect: {alert: "web", contains: "node1 -> node2"}
  - expect: {gap: vip, under: 20s}
  - status: "(2) httpd has died three times on node1"

  # (3) Three times on node2: both machines are at their threshold. The VIP stays on node2, httpd is
  # stopped, and an alert is sent.
  - kill: {node: node2, resource: httpd}
  - expect: {resource: httpd, node: node2, fail-count: 1, within: 30s}
  - expect: {resource: httpd, node: node2, state: running, within: 60s}
  - kill: {node: node2, resource: httpd}
  - expect: {resource: httpd, node: node2, fail-count: 2, within: 30s}
  - expect: {resource: httpd, node: node2, state: running, within: 60s}
  - kill: {node: node2, resource: httpd}
  - expect: {group: web, node: node2, state: partial, within: 60s}
  - expect: {resource: httpd, node: node2, fail-count: 3, within: 30s}
  - expect: {address: vip, node: node2}
  - expect: {alert: "httpd stopped", contains: "handoff cleanup"}
  - mail: httpd stopped
  - status: "(3) both machines are at their threshold"
  - explain: web

  # (4) Clean up node2: httpd starts there.
  - run: "cleanup httpd node2"
  - expect: {group: web, node: node2, state: active, within: 60s}
  - expect: {resource: httpd, node: node2, state: running, within: 60s}
  - status: "(4) node2 is forgiven"

  # (5) The group cannot fail over to node1 until node1 is cleaned up too.
  - explain: web
  - run: "cleanup web node1"
  - expect: {resource: httpd, node: node1, fail-count: 0, within: 30s}
  - status: "(5) node1 is forgiven, and may have it again"

  # (6) Move it to node1. Stickiness is INFINITY, so the original needed 'force', which left
  # a permanent ban on node2. Here a move overrides stickiness, expires
  # after an hour, and bans nothing: after three failures on node1 the group goes to node2.
  - run: "move web node1"
  - expect: {group: web, node: node1, state: active, within: 60s}
  - status: "(6) moved to node1"
  # During the probation of 10 s, the first failure would roll the move back.
  - expect: {still: 12s, group: web, node: node1}
  - kill: {node: node1, resource: httpd}
  - expect: {resource: httpd, node: node1, fail-count: 1, within: 30s}
  - expect: {resource: httpd, node: node1, state: running, within: 60s}
  - kill: {node: node1, resource: httpd}
  - expect: {resource: httpd, node: node1, fail-count: 2, within: 30s}
  - expect: {resource: httpd, node: node1, state: running, within: 60s}
  - kill: {node: node1, resource: httpd}
  - expect: {group: web, node: node2, state: active, within: 60s}
  - status: "(6) three failures on node1: no trap"

  # An operator can still ban node2 permanently. Then 'status',
  # 'explain' and the mail all name the ban, and the command that ends it.
  - run: "cleanup web"
  - run: "clear web"
  - expect: {resource: httpd, node: node1, fail-count: 0, within: 30s}
  - run: "move web node1"
  - expect: {group: web, node: node1, state: active, within: 60s}
  - expect: {still: 12s, group: web, node: node1}
  - run: "ban web node2 --lifetime forever"
  - kill: {node: node1, resource: httpd}
  - expect: {resource: httpd, node: node1, fail-count: 1, within: 30s}
  - expect: {resource: httpd, node: node1, state: running, within: 60s}
  - kill: {node: node1, resource: httpd}
  - expect: {resource: httpd, node: node1, fail-count: 2, within: 30s}
  - expect: {resource: httpd, node: node1, state: running, within: 60s}
  - kill: {node: node1, resource: httpd}
  - expect: {group: web, node: node1, state: partial, within: 60s}
  - expect: {alert: "httpd stopped", contains: "handoff clear web node2"}
  - mail: httpd stopped
  - status: "(6) the trap: node2 is well, and banned"
  - explain: web

  # (7) Remove the constraint: it goes to node2.
  - run: "clear web node2"
  - expect: {group: web, node: node2, state: active, within: 60s}
  - expect: {address: vip, node: node2}
  - status: "(7) the ban is gone"
  - run: "cleanup web node1"

  # (8) Standby and online.
  - run: "standby node2"
  - expect: {group: web, node: node1, state: active, within: 60s}
  - status: "(8) node2 is on standby"
  - run: "online node2"
  - expect: {still: 1s, group: web, node: node1}
  - status: "(8) node2 is online"

  # (9) Unplug the gateway from the active machine: its ping falls to 0, the rule moves the group.
  - cut: {node: node1, from: gateway}
  - expect: {group: web, node: node2, state: active, within: 60s}
  - expect: {address: vip, node: node2}
  - expect: {gap: vip, under: 20s}
  - status: "(9) node1 has lost its gateway"
  - explain: web
  - join: {node: node1, from: gateway}
  - expect: {attribute: default_ping_set, node: node1, value: 1000, within: 60s}
  - expect: {group: web, node: node2}
  - status: "(9) node1 has its gateway again"

  # (10) Erase the configuration. [standby both nodes, crm configure erase, online both nodes]
  - run: "destroy --addresses release --yes"
  - expect: {cluster: gone, within: 60s}
  - expect: {nowhere: vip}
  - expect: {nowhere: httpd}
  - mail: destroyed
  - status: "(10) destroyed"
