# expect 10:33: 'resource-stickiness' of defaults cannot be 'infinity'; a whole number from -1000000 to 1000000, INFINITY or -INFINITY
# expect 10:64: 'migration-threshold' of defaults cannot be '-1'; a whole number from 0 to 1000000 or INFINITY
# expect 14:26: 'migration-threshold' of group 'front' cannot be '-INFINITY'; a whole number from 0 to 1000000 or INFINITY
# expect 15:26: 'resource-stickiness' of group 'front' cannot be '1000001'; a whole number from -1000000 to 1000000, INFINITY or -INFINITY
# expect 16:15: 'priority' of group 'front' cannot be '99999999999999999999'; a whole number from -1000000 to 1000000
# expect 20:52: 'score' of location cannot be '1.5'; a whole number from -1000000 to 1000000, INFINITY or -INFINITY
# expect 21:52: 'score' of location cannot be '100' (the quotes make it text: remove them); a whole number from -1000000 to 1000000, INFINITY or -INFINITY
# expect 22:5: location has no 'score'; 'score' is required
cluster: web
defaults: {resource-stickiness: infinity, migration-threshold: -1}
nodes: {a: {}}
groups:
  front:
    migration-threshold: -INFINITY
    resource-stickiness: 1000001
    priority: 99999999999999999999
    resources:
      s: {type: process, command: [serve]}
constraints:
  - {type: location, group: front, node: a, score: 1.5}
  - {type: location, group: front, node: a, score: "100"}
  - {type: location, group: front, node: a}
