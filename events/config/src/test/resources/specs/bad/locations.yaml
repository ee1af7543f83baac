# expect 16:5: a location with neither node nor rule; exactly one of node and rule
# expect 17:5: a location with both node and rule; exactly one of node and rule
# expect 18:5: location has no 'group'; 'group' is required
# expect 19:5: colocation has no 'with'; 'with' is required
# expect 20:5: order has no 'then'; 'then' is required
# expect 20:44: 'mandatory' of order cannot be 'maybe'; true or false
cluster: web
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
groups:
  front:
    resources:
      s: {type: process, command: [serve]}
constraints:
  - {type: location, group: front, score: 5}
  - {type: location, group: front, node: a, rule: defined x, score: 5}
  - {type: location, node: a, score: 5}
  - {type: colocation, group: front, score: 5}
  - {type: order, first: front, mandatory: maybe}
