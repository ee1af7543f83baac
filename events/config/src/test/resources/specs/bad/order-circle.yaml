# expect 19:5: order forms a cycle: back → front → back; remove one of these constraints
# expect 20:5: order within group 'side'; the resources of a group run together, in the order in which it lists them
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
  - {type: order, first: front, then: back}
  - {type: order, first: t, then: s, mandatory: false}
  - {type: order, first: side, then: side}
