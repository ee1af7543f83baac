# expect 2:10: 'cluster' of the spec is a number or boolean: 12; put it in quotes if it is meant as text
cluster: 12
nodes: {a: {}}
groups:
  front:
    resources:
      s: {type: process, command: [serve]}
