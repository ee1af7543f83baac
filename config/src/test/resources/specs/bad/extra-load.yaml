# expect 10:5: an extra-load must say where it counts; exactly one of with, everywhere and one-of
# expect 11:5: no resource is called 'front'; one of the spec
# expect 12:5: no node is called 'b'; a node of the spec
cluster: web
nodes:
  a: {instance: i-1, interface: eni-1}
groups:
  front: {resources: {s: {type: process, command: [serve]}}}
constraints:
  - {type: extra-load, before: front}
  - {type: extra-load, before: front, everywhere: [front]}
  - {type: extra-load, before: front, one-of: {b: 0}}
