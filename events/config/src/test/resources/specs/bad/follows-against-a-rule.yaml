# expect 13:5: group 'writer' follows a check, and this constraint could keep it away from the primary; remove the constraint, or make its condition part of the check; a location of -INFINITY may exclude a node that is never the primary
# expect 14:5: group 'writer' follows a check, and this constraint could keep it away from the primary; remove the constraint, or make its condition part of the check; a location of -INFINITY may exclude a node that is never the primary
cluster: db
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
groups:
  writer:
    follows: {http: "http://127.0.0.1:8008/primary"}
    resources:
      address: {type: private-ip, address: 10.0.0.50, prefix: 24}
constraints:
  - {type: location, group: writer, rule: "gateway = 0", score: -INFINITY}
  - {type: location, group: writer, node: a, score: INFINITY}
probes:
  gateway: {type: ping, hosts: [10.0.0.1]}
