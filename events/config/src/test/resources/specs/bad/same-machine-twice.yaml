# expect 6:3: nodes 'a' and 'b' have the same 'instance'; each node must be a separate machine
# expect 6:3: nodes 'a' and 'b' have the same 'interface'; each node must be a separate machine
cluster: web
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-1, interface: eni-1}
groups:
  front:
    resources:
      s: {type: process, command: [serve]}
