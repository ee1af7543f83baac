# expect 12:7: resource 's' is declared twice, first at 9:7; names must be unique in a cluster, but groups can share a service that has 'runs: everywhere' in each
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
      s: {type: process, command: [serve]}
