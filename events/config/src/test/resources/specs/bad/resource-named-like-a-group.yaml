# expect 9:7: resource 'back' has the same name as the group at 11:3; names must be unique in a cluster
cluster: web
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
groups:
  front:
    resources:
      back: {type: process, command: [serve]}
      front: {type: process, command: [relay]}
  back:
    resources:
      s: {type: process, command: [cache]}
