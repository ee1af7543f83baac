# expect 1:1: the aliases expand the file to more than 1 MB; fewer aliases, and none within its own anchor
cluster: web
nodes: &n
  a: *n
groups:
  front:
    resources:
      s: {type: process, command: [serve]}
