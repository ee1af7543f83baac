# expect 5:3: 'a' appears twice in nodes, first at 4:3; each key once
cluster: web
nodes:
  a: {instance: i-1}
  a: {instance: i-2}
groups:
  front:
    resources:
      s: {type: process, command: [serve]}
