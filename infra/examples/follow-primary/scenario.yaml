# Run: ./handoff lab --scenario infra/examples/follow-primary/scenario.yaml
spec: cluster.yaml

steps:
  - say: "node-a is the primary, and gets the address."
  - expect: {group: writer, node: node-a, state: active, within: 60s}

  - say: "The database switches over to node-b. The address follows."
  - elect: {group: writer, nodes: [node-b]}
  - expect: {group: writer, node: node-b, state: active, within: 30s}
  - expect: {alert: "writer", contains: "node-b is the primary"}

  - say: "During an election no node is the primary. The address stays."
  - elect: {group: writer}
  - expect: {group: writer, node: node-b, follows: not-primary, within: 30s}
  - expect: {still: 2s, group: writer, node: node-b}

  - say: "Both nodes claim to be the primary. The address stays, and after 15 s a person is paged."
  - elect: {group: writer, nodes: [node-b]}
  - expect: {group: writer, node: node-b, follows: primary, within: 30s}
  - elect: {group: writer, nodes: [node-a, node-b]}
  - expect: {alert: "writer", contains: "more than one primary", within: 60s}
  - expect: {group: writer, node: node-b}
