# expect 20:5: colocation forms a cycle: side → front → back → side; remove one of these constraints
# expect 21:5: colocation within group 'front'; the resources of a group run together, in the order in which it lists them
cluster: web
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
groups:
  front:
    resources:
      s: {type: process, command: [serve]}
  back:
    resources:
      t: {type: process, command: [relay]}
  side:
    resources:
      u: {type: process, command: [cache]}
constraints:
  - {type: colocation, group: front, with: back, score: INFINITY}
  - {type: colocation, group: back, with: u, score: 5}
  - {type: colocation, group: side, with: s, score: -5}
  - {type: colocation, group: front, with: s, score: 5}
