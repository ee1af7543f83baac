# expect 10:21: elastic-ip 'b' would displace 'a' from the primary private IP when both groups run on one node; a member of a pool can have only one Elastic IP: give each a group of its own, and keep the groups apart with '{type: colocation, group: A, with: B, score: -INFINITY}'
# expect 12:40: no node is called 'web', and a constraint cannot name a pool or its members; a name under 'nodes', or in place of 'node' a rule such as 'pool == web' or 'zone == eu-west-1a'

cluster: c
pools:
  web: {auto-scaling-group: web}
groups:
  one: {resources: {a: {type: elastic-ip, allocation: eipalloc-1}}}
  # Both may run on one member.
  two: {resources: {b: {type: elastic-ip, allocation: eipalloc-2}}}
constraints:
  - {type: location, group: one, node: web, score: 10}
