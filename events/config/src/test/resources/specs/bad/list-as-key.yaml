# expect 10:3: the spec has a list as a key; keys must be strings
cluster: web
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
groups:
  front:
    resources:
      s: {type: process, command: [serve]}
? [a, b]
: c
