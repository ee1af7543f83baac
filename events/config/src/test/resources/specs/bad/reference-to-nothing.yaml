# expect 20:29: no group or resource is called 'frnt'; did you mean 'front'? (allowed: front, back, side, s, t, u)
# expect 21:42: no node is called 'srv'; allowed: a, b
# expect 22:44: no group or resource is called 'backk'; did you mean 'back'? (allowed: front, back, side, s, t, u)
# expect 23:35: no group or resource is called 'nothing-like-it'; allowed: front, back, side, s, t, u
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
  - {type: location, group: frnt, node: a, score: 5}
  - {type: location, group: front, node: srv, score: 5}
  - {type: colocation, group: front, with: backk, score: 5}
  - {type: order, first: t, then: nothing-like-it}
