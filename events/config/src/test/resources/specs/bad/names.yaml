# expect 10:10: 'cluster' of the spec cannot be 'my cluster'; letters, digits and '-', at most 63
# expect 12:3: the name of a node cannot be '-a'; letters, digits, '-', '_' and '.', at most 63
# expect 12:21: a name in 'attributes' of node '-a' cannot be '2nd'; letters, digits, '_', '.' and '-', at most 63
# expect 13:3: the name of a node cannot be 'b c'; letters, digits, '-', '_' and '.', at most 63
# expect 15:3: the name of a group cannot be 'front/1'; letters, digits, '-' and '_', at most 63
# expect 17:7: the name of a resource cannot be 'über'; letters, digits, '-' and '_', at most 63
# expect 17:61: a name in 'environment' of process 'über' cannot be 'A-B'; letters, digits and '_', not beginning with a digit
# expect 19:3: the name of a probe cannot be 'a b'; letters, digits, '_', '.' and '-', at most 63
# expect 19:31: an element of 'hosts' of probe 'a b' cannot be '-f'; the name or address of a host
cluster: my cluster
nodes:
  -a: {attributes: {2nd: x}}
  "b c": {}
groups:
  "front/1":
    resources:
      über: {type: process, command: [serve], environment: {A-B: x}}
probes:
  "a b": {type: ping, hosts: ["-f"]}
