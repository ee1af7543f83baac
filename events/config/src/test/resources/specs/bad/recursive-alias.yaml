# expect 4:3: unknown key 'a' in node 'a'; allowed: instance, interface, attributes
cluster: web
nodes: &n
  a: *n
groups:
  front:
    resources:
      s: {type: process, command: [serve]}
