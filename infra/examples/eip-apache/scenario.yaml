# The original author's manual tests, with the expected results.
# Run: ./handoff lab --scenario infra/examples/eip-apache/scenario.yaml
# status.txt records the output of 'status' and 'explain'.
spec: cluster.yaml
off: [srv-lb02]

steps:
  # srv-lb01 starts first, so it becomes active.
  - expect: {group: GP_LB, node: srv-lb01, state: active, within: 60s}
  - expect: {address: res-eip, node: srv-lb01}
  - start-node: {node: srv-lb02}
  - expect: {resource: res-httpd, node: srv-lb02, state: stopped, within: 60s}
  - status: "the cluster is up"

  # (1) Stop httpd on srv-lb01: it restarts in place.
  - kill: {node: srv-lb01, resource: res-httpd}
  - expect: {resource: res-httpd, node: srv-lb01, fail-count: 1, within: 30s}
  - expect: {resource: res-httpd, node: srv-lb01, state: running, within: 60s}
  - expect: {gap: res-eip, under: 20s}
  - expect: {group: GP_LB, node: srv-lb01}
  - status: "(1) httpd has died once"

  # (2) Stop it again: at the threshold, EIP and httpd move, and mail is sent. The EIP move
  # originally took 10 to 20 seconds.
  - kill: {node: srv-lb01, resource: res-httpd}
  - expect: {group: GP_LB, node: srv-lb02, state: active, within: 60s}
  - expect: {address: res-eip, node: srv-lb02}
  - expect: {alert: "GP_LB", contains: "srv-lb01 -> srv-lb02"}
  - expect: {gap: res-eip, under: 20s}

  # (3) Show the fail-counts.
  - status: "(3) httpd has died twice"
  - explain: GP_LB

  # (4) Clear the fail-count on srv-lb01, and move back.
  - run: "cleanup res-httpd srv-lb01"
  - expect: {resource: res-httpd, node: srv-lb01, fail-count: 0, within: 30s}
  - expect: {still: 1s, group: GP_LB, node: srv-lb02}
  - run: "move GP_LB srv-lb01"
  - expect: {group: GP_LB, node: srv-lb01, state: active, within: 60s}
  - expect: {address: res-eip, node: srv-lb01}
  - expect: {gap: res-eip, under: 20s}
  - status: "(4) moved back to srv-lb01"
  - run: "clear GP_LB"

  # (5) A ban keeps the group away from srv-lb01, although nothing has failed there.
  - run: "ban GP_LB srv-lb01"
  - expect: {group: GP_LB, node: srv-lb02, state: active, within: 60s}
  - status: "(5) srv-lb01 is banned"
  - explain: GP_LB
  # Without the ban it may go back.
  - run: "clear GP_LB"
  - run: "standby srv-lb02"
  - expect: {group: GP_LB, node: srv-lb01, state: active, within: 60s}
  - run: "online srv-lb02"
  - status: "(5) the ban is gone"

  # (6) Destroy the cluster: nothing is left.
  - run: "destroy --addresses release --yes"
  - expect: {cluster: gone, within: 60s}
  - expect: {nowhere: res-eip}
  - expect: {nowhere: res-httpd}
  - mail: destroyed
  - status: "(6) destroyed"
