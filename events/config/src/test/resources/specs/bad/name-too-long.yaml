# expect 2:10: 'cluster' of the spec cannot be 'xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx…'; letters, digits and '-', at most 63
cluster: xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx
nodes: {a: {}}
groups:
  front:
    resources:
      s: {type: process, command: [serve]}
